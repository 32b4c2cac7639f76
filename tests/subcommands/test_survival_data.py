"""Whether the published public/survival.jsonl is up to date. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import os
import subprocess
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")


class SurvivalData(unittest.TestCase):
    def test_a_sample_of_its_rows_replays(self):
        lines = (SOURCE / "public/survival.jsonl").read_text().splitlines()
        # Clusters of three and five are the quickest: OmniPaxos after a loss of quorum, and two rows of "chained".
        for row in (1, 55, 57):
            command = [PROGRAM, "table", "--json", "--shard", f"{row}/{len(lines)}"]
            replayed = subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()
            self.assertEqual(replayed, lines[row - 1], "To update it: paxoscope table --json > public/survival.jsonl")


if __name__ == "__main__":
    unittest.main()
