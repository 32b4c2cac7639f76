"""The command line of tests/run.sh, which has the usage text."""

import difflib
import os
import signal
import sys
from dataclasses import dataclass

from process import ROOT
from report import Report
from scheduler import Options, Scheduler
from suite import Stage, Suite
from suites import SUITES

STAGE_FLAGS = {"--all": {Stage.FUNCTIONAL, Stage.LONG}, "--lint": {Stage.LINT}, "--sanitize": {Stage.SANITIZE}}
FLAGS = [*STAGE_FLAGS, "--deep", "--list", "--real-time"]


class UsageError(Exception):
    pass


@dataclass(frozen=True)
class Selection:
    suites: list[Suite]
    skip_unchanged: bool


def select(arguments: list[str]) -> Selection:
    """Returns the suites that the arguments name, together with the stages that they name."""
    names = [suite.name for suite in SUITES]
    for argument in arguments:
        if argument not in names + FLAGS:
            close = "".join(f" Did you mean {word}?" for word in difflib.get_close_matches(argument, names + FLAGS, 1))
            kind, advice = ("option", "--help") if argument.startswith("-") else ("suite", "--list")
            raise UsageError(f"there is no {kind} {argument!r}.{close} See tests/run.sh {advice}.")
    named = set(arguments) & set(names)
    stages = {stage for flag in arguments for stage in STAGE_FLAGS.get(flag, ())}
    if named and "--all" in arguments:  # With names, it only says that nothing is skipped.
        stages -= STAGE_FLAGS["--all"]
    if not named and not stages:
        usual = STAGE_FLAGS["--all"] if "--real-time" in arguments else {Stage.FUNCTIONAL}
        stages = set(Stage) if "--deep" in arguments else usual
    suites = [suite for suite in SUITES if suite.name in named or suite.stage in stages]
    if "--real-time" in arguments:
        suites = [suite for suite in suites if suite.real_time]
    if not suites:
        raise UsageError("none of these suites runs in real time.")
    return Selection(suites, skip_unchanged=not named and not {"--all", "--deep", "--real-time"} & set(arguments))


def omissions(chosen: list[Suite]) -> list[str]:
    """Returns lines that name the other suites and their commands, unless the user has picked only some suites."""
    others = [suite for suite in SUITES if suite not in chosen]
    if any(suite.stage is Stage.FUNCTIONAL for suite in others):
        return []
    lines = []
    for flag, stages in (STAGE_FLAGS | {"--deep": {Stage.DEEP}}).items():
        if names := [suite.name for suite in others if suite.stage in stages]:
            lines.append(f"Not run (use tests/run.sh {flag}): {' '.join(names)}")
    return lines


def job_count() -> int:
    processors = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    text = os.environ.get("PAXOSCOPE_JOBS") or str(processors)
    if not text.isdecimal() or int(text) == 0:
        raise UsageError(f"PAXOSCOPE_JOBS is {text!r}, but must be a positive number.")
    return int(text)


def list_suites() -> None:
    for stage in Stage:
        print(f"{stage.value}:")
        for suite in sorted((suite for suite in SUITES if suite.stage is stage), key=lambda suite: suite.name):
            print(f"  {suite.name:22}{suite.summary}")


def main(arguments: list[str]) -> int:
    try:
        selection, jobs = select(arguments), job_count()
    except UsageError as error:
        print(f"tests/run.sh: {error}", file=sys.stderr)
        return 2
    if "--list" in arguments:
        list_suites()
        return 0
    for number in (signal.SIGTERM, signal.SIGHUP):  # The suites have their own process groups, and would live on.
        signal.signal(number, signal.default_int_handler)
    # Property tests draw the same cases every time, and unittest's totals can be read without colour codes.
    environment = os.environ | {"RC_PARAMS": "seed=20261121", "PYTHON_COLORS": "0"}
    report = Report()
    options = Options("--deep" in arguments, selection.skip_unchanged, jobs, ROOT / "build")
    try:
        Scheduler(options, environment, report).run(selection.suites)
    except KeyboardInterrupt:
        return 130
    report.say(*omissions(selection.suites))
    return 0 if report.finish() else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
