"""Prints the progress and the results of a test run, and adds them up."""

import re
import resource
import time
from dataclasses import dataclass
from pathlib import Path

FAILURE = re.compile(r"^ *not ok |ERROR: |error: |^FAIL|^-- (exit|failed)")
MEASUREMENT = re.compile(r"^(?:.*MESSAGE: )?# (\| .*)", re.MULTILINE)
MAX_FAILURE_LINES = 120


@dataclass(frozen=True)
class Result:
    name: str
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    repeats: str = ""  # See Suite.repeats.


def failure_lines(log: str) -> list[str]:
    """Returns what Node, doctest, Ninja and our scripts say about failures, or else the end of the log."""
    lines = log.splitlines()
    starts = [number for number, line in enumerate(lines) if FAILURE.search(line)]
    numbers = sorted({near for start in starts for near in range(max(0, start - 3), min(len(lines), start + 21))})
    return [line[:400] for line in [lines[number] for number in numbers] or lines[-80:]][:MAX_FAILURE_LINES]


class Report:
    def __init__(self) -> None:
        self.results: list[Result] = []
        self._start = time.monotonic()

    def say(self, *lines: str) -> None:
        print("".join(f"{line}\n" for line in lines), end="", flush=True)

    def progress(self, activities: list[str], waiting: int) -> None:
        minutes, seconds = divmod(int(time.monotonic() - self._start), 60)
        self.say(f"  [{minutes}:{seconds:02}] {', '.join(activities)}; {waiting} more suites to run")

    def built(self, name: str, elapsed_s: float, processor_s: float) -> None:
        self.say(f"{name:24} {'done':25} {elapsed_s:5.0f} s, processor time {processor_s:5.0f} s")

    def finished(self, result: Result, elapsed_s: float, processor_s: float, log: Path) -> None:
        self.results.append(result)
        text = log.read_text(errors="replace")
        counts = f"{result.passed:6} passed {result.failed:4} failed"
        line = f"{result.name:24} {counts} {elapsed_s:5.0f} s, processor time {processor_s:5.0f} s"
        details = [f"-- from {log}:", *failure_lines(text)] if result.failed else []
        self.say(*MEASUREMENT.findall(text), line, *details)

    def not_run(self, result: Result, reason: str) -> None:
        self.results.append(result)
        self.say(f"{result.name:24} {'FAILED' if result.failed else 'skipped'}: {reason}")

    def finish(self) -> bool:
        """Prints the totals, of which the last line counts test cases. Returns whether the run succeeded."""
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        elapsed_s, processor_s = time.monotonic() - self._start, usage.ru_utime + usage.ru_stime
        self.say(f"Total time: {elapsed_s:.0f} s, processor time {processor_s:.0f} s")
        passed = failed = skipped = 0
        for result in self.results:
            counts = (result.passed, result.failed, result.skipped)
            if result.repeats:
                self.say("Counted as one test case, {}: {} good, {} bad, {} not run".format(result.repeats, *counts))
                counts = (0, 1, 0) if result.failed else (0, 0, 1) if result.skipped else (1, 0, 0)
            passed, failed, skipped = passed + counts[0], failed + counts[1], skipped + counts[2]
        if failed:
            self.say("Failed: " + " ".join(result.name for result in self.results if result.failed))
        self.say(f"{passed} passed, {failed} failed, {skipped} skipped")
        return failed == 0 and passed + skipped > 0
