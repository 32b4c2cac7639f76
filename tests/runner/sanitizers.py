"""Makes any sanitizer report fail a suite, whichever process writes it."""

import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

from counting import SuiteRun

# A process that is killed during its leak check leaves a file with other text.
FINDING = re.compile(r"(ERROR|WARNING|FATAL): [A-Za-z]+Sanitizer|runtime error:")


def launcher(preset: str) -> tuple[str, ...]:
    """ThreadSanitizer before GCC 14 cannot start where the kernel randomizes addresses widely."""
    works = preset == "tsan" and subprocess.run("setarch -R true", shell=True, capture_output=True).returncode == 0
    return ("setarch", "-R") if works else ()


def collect_reports(run: SuiteRun, action: Callable[[SuiteRun], None]) -> list[Path]:
    """Runs `action`, and returns the reports of its processes.

    The reports go to files, because the tests discard the output of the servers that they start, and kill them.
    """
    directory = run.shell.log.parent / f"reports-{run.name}"
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir()
    # Outside the deep run, AddressSanitizer watches freed memory for less time, and records fewer callers.
    economy = "" if run.deep else "quarantine_size_mb=32:malloc_context_size=6"
    defaults = {"ASAN_OPTIONS": economy, "UBSAN_OPTIONS": "print_stacktrace=1", "TSAN_OPTIONS": ""}
    original = run.shell.environment
    run.shell.environment = original | {
        variable: f"{options}:{original.get(variable, '')}:log_path={directory}/report"
        for variable, options in defaults.items()
    }
    action(run)
    run.shell.environment = original
    return [file for file in sorted(directory.iterdir()) if FINDING.search(file.read_text(errors="replace"))]


def sanitized(action: Callable[[SuiteRun], None]) -> Callable[[SuiteRun], None]:
    """Returns an action that runs `action`, and counts each sanitizer report as a failure."""

    def run_and_check(run: SuiteRun) -> None:
        for report in collect_reports(run, action):
            run.check(False, f"{report}\n{report.read_text(errors='replace')}")

    return run_and_check


def canary(preset: str, *mistakes: str) -> Callable[[SuiteRun], None]:
    """Returns an action that checks that each mistake fails a sanitized suite, although its exit status is ignored."""

    def make_mistakes(run: SuiteRun) -> None:
        for mistake in mistakes:
            command = (*launcher(preset), f"build/{preset}/sanitizer-canary", mistake)
            trial = SuiteRun(run.name, run.shell, run.deep)
            sanitized(lambda trial, command=command: trial.shell.run(*command))(trial)
            run.check(trial.failed > 0, f"the deliberate {mistake} went unnoticed")

    return make_mistakes
