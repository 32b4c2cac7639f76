"""Runs `paxoscope test` on the nodes in programs/."""

import json
import os
import platform
import subprocess
import sys
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path

PROGRAMS = Path(__file__).resolve().parent / "programs"
PROGRAM = Path(os.environ.get("PAXOSCOPE_PROGRAM", PROGRAMS.parents[3] / "build/native/paxoscope")).resolve()
PYTHON_NODE = [sys.executable, "-B", "-S", PROGRAMS / "store.py"]
PATIENCE_S = 600  # A guard against a hang. No verdict depends on it.
DEEP = os.environ.get("PAXOSCOPE_DEEP") == "1"

deep = unittest.skipUnless(DEEP, "part of the deep run")


@dataclass
class Run:
    code: int
    failures: list
    summary: dict
    events: list

    def prints(self, word):
        """Returns the server and the rest of the line for each print that begins with the word."""
        lines = [(event["s"], event["text"].partition(" ")) for event in self.events if event["k"] == "print"]
        return [(server, rest) for server, (first, _, rest) in lines if first == word]

    @property
    def answered(self):
        return sum(event["k"] == "answer" and event["result"] == "ok" for event in self.events)


@unittest.skipUnless((sys.platform, platform.machine()) == ("linux", "x86_64"), "virtual time needs Linux on x86-64")
class RuntimeTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.scratch = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        path = os.pathsep.join(filter(None, [os.environ.get("PAXOSCOPE_GO_BIN"), os.environ["PATH"]]))
        cls.environment = os.environ | {"PATH": path, "GOPROXY": "off", "GOTOOLCHAIN": "local", "CGO_ENABLED": "0"}

    @classmethod
    def start(cls, node, *flags, directory=None, **options):
        out = tempfile.mkdtemp(dir=cls.scratch)
        command = [PROGRAM, "test", "--json", "--no-shrink", "--servers", 3, "--out", out, *flags, "--", *node]
        options = {"cwd": directory or PROGRAMS, "env": cls.environment} | options
        return subprocess.Popen(list(map(str, command)), stdout=subprocess.PIPE, text=True, **options)

    @staticmethod
    def finish(process):
        with process:
            *failures, summary = map(json.loads, process.stdout)
        trace = (failures[0] if failures else summary).get("trace")
        lines = Path(trace).read_text().splitlines()[1:] if trace else []
        return Run(process.returncode, failures, summary, list(map(json.loads, lines)))

    def build(self, *command, directory=PROGRAMS):
        subprocess.run(command, cwd=directory, env=self.environment, stdin=subprocess.DEVNULL, check=True)

    def assert_works_in_real_time(self, run):
        self.assertEqual((run.summary["exact"], run.failures), (False, []))
        self.assertTrue(run.answered > 0 or run.summary["inconclusive"] == 1, run.summary)

    def assert_repeats(self, node, **options):
        """Runs one seed twice at the same time, and returns the run."""
        processes = [self.start(node, "--seed", 1, **options) for _ in range(2)]
        first, second = [self.finish(process) for process in processes]
        self.assertTrue(first.summary["exact"], first.summary["inexact_reason"])
        self.assertEqual(first.events, second.events)
        self.assertEqual(first.summary["fingerprint"], second.summary["fingerprint"])

        # Every node ticks each 200 to 300 ms by its own clock, and the first ticks all differ.
        ticks = [[rest for server, rest in first.prints("tick") if server == number] for number in (1, 2, 3)]
        self.assertEqual(len({lines[0] for lines in ticks}), 3)
        for lines in ticks:
            times = [int(line.split()[0]) for line in lines]
            self.assertGreater(len(times), 10)
            for earlier, later in zip(times, times[1:], strict=False):
                self.assertTrue(199 <= later - earlier <= 330, times)
        return first
