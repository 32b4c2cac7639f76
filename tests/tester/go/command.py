"""Runs `paxoscope test` for the tests in this directory."""

import atexit
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from common import DEEP, PROGRAM, Outcome, TesterTest, place_of  # noqa: E402, F401
from layouts import KV_APPENDS, KV_VERSIONS, LAB, write_files  # noqa: E402

# A wrapper for Go. The compiler and the linker use less processor time on one thread and without garbage collection.
# Linking takes longer than most runs, and the bugs are chosen at run time, so a fixture is linked only once.
GO_WRAPPER = """#!/bin/sh
export GOMAXPROCS=1 GOGC=off GOMEMLIMIT=500MiB
[ "$1" = build ] && [ -n "$SHARES_BUILD" ] || exec "$REAL_GO" "$@"
for word; do
  [ "$previous" != -o ] || output=$word
  previous=$word
done
[ ! -f "$0.$SHARES_BUILD" ] || exec install "$0.$SHARES_BUILD" "$output"
"$REAL_GO" "$@" && cat <"$output" >"$0.$$" && mv "$0.$$" "$0.$SHARES_BUILD"
"""


def write_go_wrapper():
    """Returns its directory, which lasts as long as this process."""
    directory = write_files(Path(tempfile.mkdtemp()), {"go": GO_WRAPPER})
    atexit.register(shutil.rmtree, directory)
    (directory / "go").chmod(0o755)
    return directory


WRAPPER_DIRECTORY = write_go_wrapper()


def planted_line(bug):
    """Returns the place of the line that ends with the bug's name, such as "bugs.go:12"."""
    return place_of(f" // {bug}", (LAB / "src/raft1").glob("*.go"))


def tree_state(directory):
    """Changes if anything in the directory is created, changed or removed, even briefly."""
    return {path: path.lstat().st_mtime_ns for path in [directory, *directory.rglob("*")]}


class DeferredResult:
    """Records what a test reports, so that the reports of concurrent tests do not mix."""

    failfast = False

    def __init__(self):
        self.calls = []

    def __getattr__(self, method):
        return lambda *arguments: self.calls.append((method, arguments))


class ConcurrentSuite(unittest.TestSuite):
    def run(self, result, debug=False):
        def record(test):
            deferred = DeferredResult()
            test.run(deferred)
            return deferred.calls

        with ThreadPoolExecutor(2) as pool:
            for calls in pool.map(record, self):
                for method, arguments in calls:
                    getattr(result, method)(*arguments)
        return result


def load_tests(loader, suites, pattern):
    """A module that imports this function runs two tests at a time."""
    return ConcurrentSuite(test for suite in suites for test in suite)


def processes_with(text):
    """Returns the ID and the command line of each process that has this text in its command line."""
    listing = subprocess.run(["ps", "-A", "-ww", "-o", "pid=,args="], capture_output=True, text=True, check=True).stdout
    return {int(line.split()[0]): line for line in listing.splitlines() if text in line}


class CommandTest(TesterTest):
    go_variable = "PAXOSCOPE_GO_BIN"
    poll_s = 0.1

    def new_lab(self, files):
        """Writes a repository with these files below src/."""
        return write_files(self.new_directory() / "src", files).parent

    def environment(self):
        path = os.pathsep.join(filter(None, [os.environ.get(self.go_variable), os.environ["PATH"]]))
        go = shutil.which("go", path=path) or "false"
        return os.environ | {"PATH": f"{WRAPPER_DIRECTORY}{os.pathsep}{path}", "REAL_GO": go, "GOPROXY": "off"}

    def start(self, directory, *flags, bug="", **variables):
        """Returns the process, and the directory in which it keeps its temporary files."""
        temporary = self.new_directory()
        environment = self.environment() | {"TMPDIR": str(temporary), "RAFT_BUG": bug}
        environment["SHARES_BUILD"] = directory.name if directory in (LAB, KV_APPENDS, KV_VERSIONS) else ""
        command = [PROGRAM, "test", directory, "--out", self.new_directory(), *map(str, flags)]
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
        return subprocess.Popen(command, cwd=self.scratch, env=environment | variables, **pipes), temporary

    def run_plain(self, directory, *flags, **variables):
        process, temporary = self.start(directory, *flags, **variables)
        with process:
            output, errors = process.communicate()
        self.assertEqual(list(temporary.iterdir()), [], "temporary files were left")
        return Outcome(process.returncode, output, errors)

    def run_json(self, directory, *flags, **variables):
        return self.run_plain(directory, "--json", "--no-shrink", "--no-survey", "--jobs", 1, *flags, **variables)

    def first_failure(self, directory, *flags, **variables):
        outcome = self.run_json(directory, *flags, **variables)
        self.assertEqual(outcome.code, 1, outcome.output + outcome.errors)
        return outcome.failures[0]

    def refusal(self, directory, **variables):
        """Returns the error for a solution that cannot be tested."""
        outcome = self.run_plain(directory, "--seeds", 1, **variables)
        self.assertEqual(outcome.code, 2, outcome.output + outcome.errors)
        return outcome.errors
