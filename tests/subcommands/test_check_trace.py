"""`paxoscope check-trace`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
DISAGREEMENT = (
    '{"trace":1,"protocol":"raft"}\n'
    '{"s":1,"k":"state","entries":["x=1"],"decided":1,"title":"\\u001b[2Jcleared"}\n'
    '{"s":2,"k":"state","entries":["x=2"],"decided":1}\n'
)


def check(text: str, *options: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([PROGRAM, "check-trace", "-", *options], input=text, capture_output=True, text=True)


class CheckTraceTest(unittest.TestCase):
    def test_a_violation_names_the_invariant_and_its_events(self) -> None:
        result = check(DISAGREEMENT)
        self.assertEqual(result.returncode, 1)
        self.assertIn("VIOLATED Committed logs agree (decided-agree) at event 2", result.stdout)
        self.assertIn("event 1, -:2:", result.stdout)
        self.assertNotIn("\x1b", result.stdout)
        checks = {one["check"]: one for one in json.loads(check(DISAGREEMENT, "--json").stdout)["checks"]}
        self.assertEqual([one["location"] for one in checks["decided-agree"]["events"]], ["-:2", "-:3"])
        self.assertEqual(checks["one-leader"]["result"], "skipped")

    def test_a_truncated_trace_is_checked_up_to_the_cut(self) -> None:
        result = check(DISAGREEMENT[:-5])
        self.assertEqual(result.returncode, 0)
        self.assertIn("warning: - is truncated at line 3", result.stdout)

    def test_a_malformed_trace_is_invalid_input(self) -> None:
        result = check(DISAGREEMENT[:-5] + "\n")
        self.assertEqual(result.returncode, 2)
        self.assertIn("-:3: the line ends before its JSON object does", result.stderr)


if __name__ == "__main__":
    unittest.main()
