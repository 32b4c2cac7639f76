"""Runs the test frameworks' commands, and reads the numbers of passed and failed cases from their output."""

import re
from dataclasses import dataclass
from pathlib import Path

from process import Shell


def last_number(pattern: str, output: str) -> int:
    """Returns the number that the last match of `pattern` captures, or 0 without a match."""
    return int((re.findall(pattern, output, re.MULTILINE) or [0])[-1])


@dataclass
class SuiteRun:
    """One run of a suite. Its methods run a command each, and add to the counts."""

    name: str
    shell: Shell
    deep: bool = False
    passed: int = 0
    failed: int = 0

    def count(self, status: int, passed: int, failed: int) -> None:
        """A command also fails if it reports no case at all, or if it crashes before it reports a failure."""
        self.passed += passed
        self.failed += failed or int(status != 0 or passed == 0)

    def check(self, holds: bool, failure: str) -> None:
        self.count(0, int(holds), int(not holds))
        if not holds:
            self.shell.write(f"-- failed: {failure}")

    def expect_exit(self, expected: int, *command: str | int | Path) -> None:
        status, _ = self.shell.run(*command)
        self.check(status == expected, f"exit status {status}, expected {expected}: {' '.join(map(str, command))}")

    def doctest(self, *command: str) -> None:
        status, output = self.shell.run(*command, "--no-colors", "--duration")
        summary = r"^\[doctest\] test cases:.*\| *(\d+) "
        self.count(status, last_number(summary + "passed", output), last_number(summary + "failed", output))

    def script(self, *command: str) -> None:
        """Runs a script whose last line is "N passed, N failed"."""
        status, output = self.shell.run(*command)
        passed = last_number(r"^(\d+) passed, \d+ failed\n\Z", output)
        self.count(status, passed, last_number(r"^\d+ passed, (\d+) failed\n\Z", output))

    def python_script(self, *arguments: str) -> None:
        self.script(self.shell.environment["PAXOSCOPE_TEST_PYTHON"], "-B", *arguments)

    def unittest(self, directory: str) -> None:
        command = ("-B", "-m", "unittest", "discover", "--verbose", "--start-directory", directory)
        status, output = self.shell.run(self.shell.environment["PAXOSCOPE_TEST_PYTHON"], *command)
        # A case is reported once for each failed subtest. A failed setUpClass is reported, but has not run.
        failed = len(set(re.findall(r"^(?:FAIL|ERROR): \S+ \((\S+)\)", output, re.MULTILINE)))
        self.count(status, max(0, last_number(r"^Ran (\d+) tests? in ", output) - failed), failed)

    def node_test(self, *arguments: str, launcher: tuple[str, ...] = ()) -> None:
        status, output = self.shell.run(*launcher, "node", "--test", "--test-reporter=tap", *arguments)
        totals = {word: last_number(rf"^# {word} (\d+)$", output) for word in ("pass", "fail", "cancelled")}
        self.count(status, totals["pass"], totals["fail"] + totals["cancelled"])
