"""What the tests of `paxoscope test` share, whichever kind of program they give it."""

import json
import os
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

PROGRAM = Path(os.environ.get("PAXOSCOPE_PROGRAM", Path(__file__).parents[2] / "build/native/paxoscope")).resolve()
DEEP = os.environ.get("PAXOSCOPE_DEEP") == "1"
PATIENCE_S = 600  # A guard against a hang. No verdict depends on it.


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


def place_of(ending, paths):
    """Returns the file's name and the number of the only line with this ending, such as "raft.py:12"."""
    (place,) = (
        f"{path.name}:{number}"
        for path in paths
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if line.endswith(ending)
    )
    return place


class TesterTest(unittest.TestCase):
    """A subclass supplies run_json()."""

    maxDiff = None
    poll_s = 0.02

    def setUp(self):
        self.scratch = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def new_directory(self):
        return Path(tempfile.mkdtemp(dir=self.scratch))

    def wait_until(self, condition, what):
        deadline = time.monotonic() + PATIENCE_S
        while not condition():
            self.assertLess(time.monotonic(), deadline, what)
            time.sleep(self.poll_s)

    def passes(self, program, *flags, **variables):
        outcome = self.run_json(program, *flags, **variables)
        self.assertEqual(outcome.code, 0, outcome.output + outcome.errors)
        return outcome

    def for_each(self, cases, check, at_once=2):
        """Calls check(case) as a subtest for each case. Runs in real time mostly sleep, so many can overlap."""
        with ThreadPoolExecutor(at_once) as pool:
            for case, result in [(case, pool.submit(check, case)) for case in cases]:
                with self.subTest(case):
                    result.result()
