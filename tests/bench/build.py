#!/usr/bin/env python3
"""Times the project's commands in a new checkout with an empty compiler cache.

The steps share that checkout, so each counts only what the earlier ones have not built. With two commits, each step
runs for one and then for the other. Run tests/run.sh once beforehand, so that installing packages is not counted.
"""

import argparse
import os
import resource
import shutil
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
EDITED_FILE = "ui/screens/lab/lab_screen.cpp"
EDIT = f'echo "int edit_$$() {{ return 0; }}" >>{EDITED_FILE}'
# The commit's own runner knows which targets and options its tests need.
NATIVE_BUILD = """
import os, pathlib, sys
import builds, main, process
shell = process.Shell(pathlib.Path("../native-build.log").resolve(), dict(os.environ))
targets = builds.plan(main.select(["--all"]).suites, False)["native"]
sys.exit(not builds.build(shell, "native", targets, False, main.job_count()))
"""
DEBUG_BUILD = "cmake --preset debug && cmake --build --preset debug"


@dataclass(frozen=True)
class Step:
    summary: str
    command: str
    preparation: str = "true"  # It is not timed.
    preset: str = "native"  # A commit without this preset lacks the step.


STEPS = {
    "site": Step("web/run.sh, until it serves", "web/run.sh --build"),
    "native": Step("The programs and the test programs", f"PYTHONPATH=tests/runner python3 -Bc '{NATIVE_BUILD}'"),
    "tests": Step("tests/run.sh", "tests/run.sh"),
    "ci": Step(".ci/run", ".ci/run"),
    "debug": Step("The desktop app, for editing", DEBUG_BUILD, preset="debug"),
    "edit": Step("The desktop app after an edit", "cmake --build --preset debug", f"{DEBUG_BUILD} && {EDIT}", "debug"),
    "web-debug": Step("The page, for editing", "web/run.sh --debug --build", preset="web-debug"),
    "web-edit": Step(
        "The page after an edit", "web/run.sh --debug --build", f"web/run.sh --debug --build && {EDIT}", "web-debug"
    ),
}


def processor_time() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Checkout:
    """A commit's files with their own compiler cache and log."""

    def __init__(self, commit: str, directory: Path) -> None:
        self._source, self._log = directory / "source", directory / "output.log"
        self._environment = os.environ | {"CCACHE_DIR": str(directory / "ccache")}
        self._source.mkdir(parents=True)
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", ROOT, self._source], check=True)
        self._run(f"git checkout --quiet {commit}")

    def measure(self, step: Step) -> tuple[float, float] | None:
        """Returns the processor time and the elapsed time in seconds, or None if the commit lacks the step."""
        if f'"name": "{step.preset}"' not in (self._source / "CMakePresets.json").read_text():
            return None
        self._run(step.preparation)
        processor_start, start = processor_time(), time.monotonic()
        self._run(step.command)
        return processor_time() - processor_start, time.monotonic() - start

    def _run(self, command: str) -> None:
        with self._log.open("a") as log:
            if subprocess.call(command, shell=True, cwd=self._source, env=self._environment, stdout=log, stderr=log):
                sys.exit(f"build.py: a step failed. See the logs in {self._log.parent}.")


def commit_id(name: str) -> str:
    command = ["git", "rev-parse", "--short", "--verify", "--end-of-options", f"{name}^{{commit}}"]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    if result.returncode:
        raise argparse.ArgumentTypeError(f"there is no commit {name!r}")
    return result.stdout.strip()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", nargs="?", default="HEAD", type=commit_id, help="default: HEAD")
    parser.add_argument("--against", type=commit_id, metavar="COMMIT", help="also time this commit, and print ratios")
    parser.add_argument("--steps", nargs="+", choices=STEPS, default=STEPS, help="default: all, which takes hours")
    arguments = parser.parse_args()

    commits = [commit for commit in (arguments.commit, arguments.against) if commit]
    scratch = Path(tempfile.mkdtemp(prefix="paxoscope-build-"))  # It stays after a failure, for its logs.
    checkouts = [Checkout(commit, scratch / str(number)) for number, commit in enumerate(commits)]
    print(f"{'Processor time (elapsed time)':36}", *(f"{commit:>20}" for commit in commits), flush=True)
    for step in (step for name, step in STEPS.items() if name in arguments.steps):
        times = [checkout.measure(step) for checkout in checkouts]
        cells = ["{:.0f} s ({:.0f} s)".format(*pair) if pair else "not available" for pair in times]
        if len(times) == 2 and all(times):
            cells.append(f"ratio {times[0][0] / times[1][0]:.2f}")
        print(f"{step.summary:36}", *(f"{cell:>20}" for cell in cells), flush=True)
    shutil.rmtree(scratch)


if __name__ == "__main__":
    main()
