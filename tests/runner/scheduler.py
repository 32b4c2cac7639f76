"""Installs tools, builds and runs suites at the same time, so that no processor is idle."""

import os
import time
import traceback
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import builds
import tools
from counting import SuiteRun
from fingerprints import Fingerprints
from process import HANG_LIMIT_S, ProcessGroups, Shell
from report import Report, Result
from suite import Stage, Suite

PROGRESS_INTERVAL_S = 30
# What only computes gives way to what waits for the clock, which would otherwise take longer for no gain.
BUILD_NICENESS, COMPUTE_NICENESS = 5, 10


@dataclass(frozen=True)
class Options:
    deep: bool
    skip_unchanged: bool
    jobs: int
    directory: Path  # It has the builds. It gets logs/, and in passed/ the fingerprints of the suites that have passed.


@dataclass(frozen=True)
class Task:
    """An installation, a build or a suite. A task whose prerequisite has failed does not run."""

    name: str
    run: Callable[[], bool]
    lane: str  # Each lane runs a limited number of tasks at a time, in the order of the list.
    prerequisites: frozenset[str] = frozenset()


class Scheduler:
    def __init__(self, options: Options, environment: dict[str, str], report: Report) -> None:
        self._options, self._environment, self._report = options, environment, report
        self._groups = ProcessGroups()
        self._fingerprints = Fingerprints(options.directory, environment)
        self._builds = {
            preset: builds.Build(options.directory / preset, options.deep, options.jobs)
            for preset in builds.PRESET_TOOLS
        }
        self._lane_sizes = {"install": 1, "build": 1, "compute": options.jobs, "real time": options.jobs + 2}
        for name in ("logs", "passed"):
            (options.directory / name).mkdir(parents=True, exist_ok=True)

    def run(self, suites: list[Suite]) -> None:
        waiting = self._tasks(suites)
        running: dict[Future[bool], tuple[Task, float]] = {}
        outcomes: dict[str, bool] = {}
        with ThreadPoolExecutor(len(waiting)) as pool:
            try:
                while waiting or running:
                    for task in list(waiting):
                        busy = sum(other.lane == task.lane for other, _ in running.values())
                        if not all(outcomes.get(name, True) for name in task.prerequisites):
                            outcomes[task.name] = False
                            self._report.not_run(Result(task.name, skipped=1), "what it needs could not be provided")
                        elif task.prerequisites <= outcomes.keys() and busy < self._lane_sizes[task.lane]:
                            running[pool.submit(task.run)] = task, time.monotonic()
                        else:
                            continue
                        waiting.remove(task)
                    done, _ = wait(running, PROGRESS_INTERVAL_S, FIRST_COMPLETED)
                    for future in done:
                        outcomes[running.pop(future)[0].name] = future.result()
                    if running and not done:
                        suites_left = len({task.name for task in waiting} & {suite.name for suite in suites})
                        self._report.progress([self._activity(*entry) for entry in running.values()], suites_left)
            finally:
                self._groups.stop_all()

    def _tasks(self, suites: list[Suite]) -> list[Task]:
        """The first build needs only its own tools, so it runs while the others are installed."""
        steps = builds.steps(suites, self._options.deep, self._options.jobs)
        needed = [builds.PRESET_TOOLS[step.preset] for step in steps]
        first = needed[0] if needed else []
        needed += [suite.needed_tools(self._is_deep(suite)) for suite in suites]
        others = list(dict.fromkeys(tool for names in needed for tool in names))
        first = first + [tool for tool in others if tool in tools.FOUND_BY_CMAKE]
        others = [tool for tool in others if tool not in first]
        tasks = [
            Task("build tools", partial(self._install, "build tools", first), "install"),
            Task("test tools", partial(self._install, "test tools", others), "install", frozenset({"build tools"})),
        ]
        for step in steps:
            installed = "build tools" if step.preset == steps[0].preset else "test tools"
            tasks.append(Task(step.name, partial(self._build, step), "build", frozenset({installed})))
        step_of = {(step.preset, target): step.name for step in steps for target in step.targets}
        for suite in suites:
            built = frozenset(step_of[pair] for pair in suite.needed_targets(self._options.deep))
            installed = "test tools" if suite.needed_tools(self._is_deep(suite)) else "build tools"
            lane = "real time" if suite.real_time else "compute"
            tasks.append(Task(suite.name, partial(self._run_suite, suite), lane, built | {installed}))
        return tasks

    def _is_deep(self, suite: Suite) -> bool:
        return self._options.deep or suite.stage is Stage.DEEP

    def _log(self, task_name: str) -> Path:
        return self._options.directory / "logs" / f"{task_name.replace(' ', '-')}.log"

    def _shell(self, task_name: str, niceness: int, deep: bool) -> Shell:
        # Several suites install the site, and its best compression takes a minute.
        size = {"PAXOSCOPE_DEEP": "1"} if deep else {"PAXOSCOPE_COMPRESSION": "quick"}
        return Shell(self._log(task_name), self._environment | size, self._groups, niceness, HANG_LIMIT_S[deep])

    def _activity(self, task: Task, start: float) -> str:
        steps = builds.steps_done(self._log(task.name).read_text(errors="replace")) if task.lane == "build" else ""
        return f"{task.name} ({steps or f'{time.monotonic() - start:.0f} s'})"

    def _install(self, name: str, tool_names: list[str]) -> bool:
        environment = tools.install(tool_names, self._environment)
        if environment is None:
            self._report.not_run(Result(name, failed=1), "they could not be installed")
            return False
        self._environment = environment
        return True

    def _build(self, step: builds.Step) -> bool:
        """Lets the step's suites start even after an error, because each checks its own targets."""
        name, start = step.name, time.monotonic()
        shell = self._shell(name, BUILD_NICENESS, self._options.deep)
        if self._builds[step.preset].make(shell, step.targets):
            self._report.built(name, time.monotonic() - start, shell.processor_s)
        else:
            self._report.finished(Result(name, failed=1), time.monotonic() - start, shell.processor_s, shell.log)
        return True

    def _has_targets(self, suite: Suite) -> bool:
        """Returns whether the suite can run, and reports what it or a part of it is skipped for."""
        for preset, target in suite.needed_targets(self._options.deep):
            if obstacle := self._builds[preset].obstacle(target):
                if f"{preset}/{target}" not in suite.optional_targets.split():
                    self._report.not_run(Result(suite.name, skipped=1), obstacle)
                    return False
                self._report.not_run(Result(f"part of {suite.name}", skipped=1), obstacle)
        return True

    def _run_suite(self, suite: Suite) -> bool:
        deep, start = self._is_deep(suite), time.monotonic()
        if suite.needs_root and os.geteuid() != 0:
            self._report.not_run(Result(suite.name, skipped=1), "it needs root privileges")
            return True
        if not self._has_targets(suite):
            return True
        for tool in suite.needed_tools(deep):
            if missing := tools.missing_command([tool], self._environment):
                required = tool in tools.REQUIRED
                result = Result(suite.name, failed=int(required), skipped=int(not required))
                self._report.not_run(result, f"{missing} was not found, and could not be installed")
                return not required

        record = self._options.directory / "passed" / suite.name
        fingerprint = self._fingerprints.of(suite, deep, self._environment)
        recorded, _, count = (record.read_text() if record.exists() else "").partition("\n")
        if self._options.skip_unchanged and recorded == fingerprint:
            result = Result(suite.name, skipped=int(count), repeats=suite.repetitions(deep))
            self._report.not_run(result, "it passed here before, and nothing has changed since")
            return True

        record.unlink(missing_ok=True)
        niceness = 0 if suite.real_time or suite.targets == builds.FIRST_TARGET else COMPUTE_NICENESS
        run = SuiteRun(suite.name, self._shell(suite.name, niceness, deep), deep)
        for preset, _ in suite.needed_targets(deep):
            if preset in builds.SITES:
                run.shell.environment["PAXOSCOPE_SITE"] = str(builds.SITES[preset])
        try:
            suite.action(run)
        except Exception:  # One broken suite must not hide the results of the others.
            run.check(False, traceback.format_exc())
        if run.passed + run.failed == 0:
            run.check(False, "the suite ran no test")
        if run.failed == 0:
            record.write_text(f"{fingerprint}\n{run.passed}\n")
        result = Result(suite.name, run.passed, run.failed, repeats=suite.repetitions(deep))
        self._report.finished(result, time.monotonic() - start, run.shell.processor_s, run.shell.log)
        return run.failed == 0
