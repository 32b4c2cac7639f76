"""The outputs of `paxoscope table --vary`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import csv
import json
import subprocess
import unittest

from real_servers import PROGRAM

TABLE = ["table", "chained", "--protocol", "omnipaxos", "--seeds", "2", "--vary"]


def run(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)


class VaryTest(unittest.TestCase):
    def test_csv_and_json_have_the_same_curve(self):
        values = "election_timeout=100ms,50ms"
        rows = list(csv.DictReader(run(*TABLE, values, "--csv").stdout.splitlines()))
        lines = [json.loads(line) for line in run(*TABLE, values, "--json").stdout.splitlines()]
        self.assertEqual([row["election_timeout_ms"] for row in rows], ["50", "100"])
        self.assertEqual([line["value"] for line in lines], [50_000, 100_000])
        for row, line in zip(rows, lines, strict=True):
            self.assertEqual(round(float(row["max_downtime_ms"]) * 1000), line["downtime_us"]["max"])
            self.assertEqual(run("run", "--link", line["link"]).returncode, 0)

    def test_a_value_that_does_not_fit_is_named(self):
        result = run(*TABLE, "election_timeout=50ms,60s")
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn("election_timeout=60s", result.stderr)


if __name__ == "__main__":
    unittest.main()
