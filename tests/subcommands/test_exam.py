"""`paxoscope exam`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import re
import tempfile
import unittest
from pathlib import Path

from test_solve import paxoscope


class ExamTest(unittest.TestCase):
    def write_sheet(self, *flags):
        """Returns what the command prints, and the sheet."""
        sheet = Path(self.enterContext(tempfile.TemporaryDirectory()), "exam.html")
        result = paxoscope("exam", "--count", "1", "--sheet", sheet, *flags)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout, sheet.read_text()

    def test_the_questions_are_the_papers_by_default(self):
        # With its optimizations, this seed's acceptor repeats a promise where the paper's rejects.
        question = json.loads(paxoscope("exam", "--kind", "4", "--seed", "9", "--count", "1", "--json").stdout)
        self.assertEqual(question["also_accepted"], [])
        self.assertIn("exam-textbook-17b-5-1", self.write_sheet("--kind", "17", "--seed", "5")[1])

    def test_sheets_get_a_random_seed_that_writes_them_again(self):
        written = [self.write_sheet("--kind", "9") for _ in range(3)]
        self.assertGreater(len({sheet for _, sheet in written}), 1)
        printed, sheet = written[0]
        (seed,) = re.findall(r"--seed (\d+)", printed)
        self.assertEqual(self.write_sheet("--kind", "9", "--seed", seed), ("", sheet))


if __name__ == "__main__":
    unittest.main()
