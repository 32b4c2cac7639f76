"""Runs `paxoscope test` on Maelstrom nodes for the tests in this directory."""

import json
import os
import platform
import subprocess
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

PROGRAMS = Path(__file__).resolve().parent / "programs"
PROGRAM = Path(os.environ.get("PAXOSCOPE_PROGRAM", PROGRAMS.parents[3] / "build/native/paxoscope")).resolve()
DEEP = os.environ.get("PAXOSCOPE_DEEP") == "1"
PATIENCE_S = 600  # A guard against a hang. No verdict depends on it.

HAS_VIRTUAL_TIME = (platform.system(), platform.machine()) == ("Linux", "x86_64")
# The flags for each kind of time that this machine has.
REAL_TIME = ("--real-time",)
TIMES = [(), REAL_TIME] if HAS_VIRTUAL_TIME else [REAL_TIME]

# Without the site module, Python starts in half the time.
PYTHON = [sys.executable, "-B", "-S"]
RAFT = [*PYTHON, PROGRAMS / "raft.py"]
PRIMARY = [*PYTHON, PROGRAMS / "primary.py"]
MISFIT = [*PYTHON, PROGRAMS / "misfit.py"]
PRINTER = ["/bin/sh", PROGRAMS / "printer.sh"]
EXITS = ("and", "request", "exits")  # Makes the run fail, so that its trace is saved.

SHORT_CASE = """test_case_format = 2
seed = "1"
part = "store"
servers = 3
election_timeout_us = 200000
command_interval_us = 50000
max_commands = 20
"""


@dataclass
class Outcome:
    code: int
    output: str
    errors: str

    @property
    def summary(self):
        return json.loads(self.output.splitlines()[-1])

    @property
    def failures(self):
        return [json.loads(line) for line in self.output.splitlines()[:-1]]

    @property
    def trace(self):
        """The lines of the trace of the first failure, or of the seed that passed."""
        path = (self.failures[0] if self.failures else self.summary)["trace"]
        return [json.loads(line) for line in Path(path).read_text().splitlines()]

    @property
    def prints(self):
        return [line["text"] for line in self.trace if line.get("k") == "print"]


def planted_line(name):
    """Returns the place of the line that ends with this name in a comment, such as "raft.py:12"."""
    (place,) = (
        f"{path.name}:{number}"
        for path in PROGRAMS.glob("*.py")
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if line.endswith(f"  # {name}")
    )
    return place


def processes_of(temporary):
    """Returns the processes that have inherited this TMPDIR. A process that has ended has no environment."""
    if not Path("/proc/self/environ").exists():
        listing = subprocess.run(["ps", "-A", "-E", "-ww"], capture_output=True, text=True, check=True).stdout
        return [line for line in listing.splitlines() if f"TMPDIR={temporary}" in line]
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if f"TMPDIR={temporary}\0".encode() in (process / "environ").read_bytes():
                found.append((process / "cmdline").read_bytes())
        except OSError:
            continue  # It has ended, or belongs to somebody else.
    return found


class NodeTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def new_directory(self):
        return Path(tempfile.mkdtemp(dir=self.scratch))

    def new_script(self, text, name="run.sh"):
        path = self.new_directory() / name
        path.write_text(text)
        path.chmod(0o755)
        return path

    def wait_until(self, condition, what):
        deadline = time.monotonic() + PATIENCE_S
        while not condition():
            self.assertLess(time.monotonic(), deadline, what)
            time.sleep(0.02)

    def start(self, command, *flags, directory=None, **variables):
        """Returns the process, and the directory in which it keeps its temporary files."""
        temporary = self.new_directory()
        arguments = [PROGRAM, "test", "--out", self.new_directory(), *flags, *(["--", *command] if command else [])]
        process = subprocess.Popen(
            list(map(str, arguments)),
            cwd=directory or self.new_directory(),
            env=os.environ | {"TMPDIR": str(temporary)} | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            process_group=0,
        )
        return process, temporary

    def finish(self, process, temporary):
        """Waits for the command, and checks that it leaves no process and no file."""
        with process:
            try:
                output, errors = process.communicate(timeout=PATIENCE_S)
            finally:
                process.kill()
        self.wait_until(lambda: not processes_of(temporary), "a process has outlived the command")
        self.assertEqual(list(temporary.iterdir()), [], "temporary files were left")
        return Outcome(process.returncode, output, errors)

    def run_plain(self, command, *flags, **variables):
        return self.finish(*self.start(command, *flags, **variables))

    def run_json(self, command, *flags, **variables):
        outcome = self.run_plain(command, "--json", "--no-shrink", *flags, **variables)
        self.assertIn(outcome.code, (0, 1), outcome.errors)
        self.assertEqual(outcome.summary["exact"], HAS_VIRTUAL_TIME and "--real-time" not in flags, outcome.output)
        return outcome

    def passes(self, command, *flags, **variables):
        outcome = self.run_json(command, *flags, **variables)
        self.assertEqual(outcome.code, 0, outcome.output + outcome.errors)
        return outcome

    def short_case(self, command, directory=None, length_us=500_000):
        """Returns the flags for one brief run without faults, which needs no measurement of the election timeout."""
        path = self.new_directory() / "case.toml"
        path.write_text(
            f"program = {json.dumps(str(directory or self.new_directory()))}\n"
            f"command = {json.dumps(list(map(str, command)), ensure_ascii=False)}\n"
            f"faults_until_us = {length_us}\n{SHORT_CASE}"
        )
        return ["--replay", path]

    def long_case(self, command, directory=None):
        """Returns the flags for a run that is meant to end early. On a busy machine, a short one could end first."""
        return self.short_case(command, directory, length_us=PATIENCE_S * 1_000_000)

    def play(self, command, *flags, directory=None, **variables):
        return self.run_json([], *self.short_case(command, directory), *flags, **variables)

    def play_until_failure(self, command, *flags, directory=None, **variables):
        outcome = self.run_json([], *self.long_case(command, directory), *flags, **variables)
        self.assertEqual(outcome.code, 1, outcome.output + outcome.errors)
        return outcome

    def failure(self, command, *flags, **variables):
        return self.play_until_failure(command, *flags, **variables).failures[0]

    def refusal(self, command, *flags, **variables):
        """Returns the one line of error for a program that cannot be tested."""
        outcome = self.run_plain(command, "--seeds", 1, *flags, **variables)
        self.assertEqual((outcome.code, outcome.errors.count("\n")), (2, 1), outcome.output + outcome.errors)
        return outcome.errors.removeprefix("paxoscope: ").strip()

    def for_each(self, cases, check, at_once=2):
        """Calls check(case) as a subtest for each case. Runs in real time mostly sleep, so many can overlap."""
        with ThreadPoolExecutor(at_once) as pool:
            for case, result in [(case, pool.submit(check, case)) for case in cases]:
                with self.subTest(case):
                    result.result()
