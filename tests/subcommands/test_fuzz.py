"""`paxoscope fuzz`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")


class FuzzTest(unittest.TestCase):
    def test_a_failure_is_printed_and_saved_before_it_is_shrunk(self):
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        command = [PROGRAM, "fuzz", "--protocol", "omnipaxos", "--without", "F5.sync", "--out", directory]
        printed = []
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as fuzzer:
            for line in fuzzer.stdout:
                printed.append(line)
                if "shrinking it" in line:
                    fuzzer.kill()
                    break
        self.assertRegex(printed[0], r"^seed \d+: cancelled-never at ")
        self.assertIn("saved as", printed[-1])
        replay = subprocess.run([PROGRAM, "run", *directory.glob("*.toml")], capture_output=True, text=True)
        self.assertIn("cancelled-never", replay.stdout)

    def test_the_last_line_names_the_saved_file(self):
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        command = [PROGRAM, "fuzz", "--protocol", "raft", "--without", "R1.once", "--out", directory]
        printed = subprocess.run(command, capture_output=True, text=True).stdout
        self.assertTrue(printed.endswith(f" {next(directory.glob('*.toml'))}\n"), printed)


if __name__ == "__main__":
    unittest.main()
