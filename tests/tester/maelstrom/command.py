"""Runs `paxoscope test` on Maelstrom nodes for the tests in this directory."""

import json
import os
import platform
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))

from common import DEEP, PATIENCE_S, PROGRAM, Outcome, TesterTest, place_of  # noqa: E402, F401

PROGRAMS = Path(__file__).resolve().parent / "programs"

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


def planted_line(name):
    """Returns the place of the line that ends with this name in a comment, such as "raft.py:12"."""
    return place_of(f"  # {name}", PROGRAMS.glob("*.py"))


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


class NodeTest(TesterTest):
    def new_script(self, text, name="run.sh"):
        path = self.new_directory() / name
        path.write_text(text)
        path.chmod(0o755)
        return path

    def start(self, command, *flags, directory=None, stderr=subprocess.PIPE, **variables):
        """Returns the process, and the directory in which it keeps its temporary files."""
        temporary = self.new_directory()
        arguments = [PROGRAM, "test", "--out", self.new_directory(), *flags, *(["--", *command] if command else [])]
        process = subprocess.Popen(
            list(map(str, arguments)),
            cwd=directory or self.new_directory(),
            env=os.environ | {"TMPDIR": str(temporary)} | variables,
            stdout=subprocess.PIPE,
            stderr=stderr,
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
        outcome = self.run_plain(command, "--json", "--no-shrink", "--no-survey", *flags, **variables)
        self.assertIn(outcome.code, (0, 1), outcome.errors)
        self.assertEqual(outcome.summary["exact"], HAS_VIRTUAL_TIME and "--real-time" not in flags, outcome.output)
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
