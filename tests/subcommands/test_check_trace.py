"""`paxoscope check-trace`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import tempfile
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

    def test_a_tested_run_fails_with_the_verdict_of_its_test(self) -> None:
        result = check((SOURCE / "public/sample-failure.jsonl").read_text())
        self.assertEqual(result.returncode, 1)
        self.assertIn("VIOLATED Acknowledged entries stay (ack-kept)", result.stdout)
        self.assertNotIn("warning", result.stdout)

    def test_a_truncated_trace_is_checked_up_to_the_cut(self) -> None:
        result = check(DISAGREEMENT[:-5])
        self.assertEqual(result.returncode, 0)
        self.assertIn("warning: - is truncated at line 3", result.stdout)

    def test_a_tested_run_without_its_verdict_does_not_pass(self) -> None:
        result = check(DISAGREEMENT.replace('"protocol":"raft"', '"test":{}'))
        self.assertEqual(result.returncode, 2)
        self.assertIn("inconclusive: the trace ends before the test's verdict", result.stderr)

    def test_a_trace_in_which_nothing_is_understood_does_not_pass(self) -> None:
        result = check('{"trace":1}\n{"s":1,"k":"elected","in":7}\n{"s":2,"k":"elected","in":7}\n')
        self.assertEqual(result.returncode, 2)
        self.assertIn("inconclusive: every check was skipped", result.stderr)
        self.assertEqual(check('{"trace":1}\n{"s":1,"k":"state","leads":7,"host":"a"}\n').returncode, 0)

    def test_a_search_that_gives_up_does_not_pass(self) -> None:
        appends = [{"k": "ask", "op": op, "f": "append", "key": "x", "value": f"{op};"} for op in range(14)]
        answers = [{"k": "answer", "op": op} for op in range(14)]
        read = [{"k": "ask", "op": "r", "f": "get", "key": "x"}, {"k": "answer", "op": "r", "value": "never"}]
        lines = [{"trace": 1, "server": 1, "complete": True}, *appends, *answers, *read]
        result = check("".join(json.dumps(line) + "\n" for line in lines))
        self.assertEqual(result.returncode, 2)
        self.assertIn("inconclusive: the search for a linearization", result.stderr)

    def test_a_malformed_trace_is_invalid_input(self) -> None:
        result = check(DISAGREEMENT[:-5] + "\n")
        self.assertEqual(result.returncode, 2)
        self.assertIn("-:3: the line ends before its JSON object does", result.stderr)

    def test_a_trace_longer_than_a_recording_is_checked_to_its_end(self) -> None:
        header, first, second = DISAGREEMENT.splitlines(keepends=True)
        padding = '{"k":"note","text":"' + "." * (1 << 20) + '"}\n'
        with tempfile.NamedTemporaryFile("w") as trace:
            trace.writelines([header, first, *[padding] * 257, second])
            trace.flush()
            result = subprocess.run([PROGRAM, "check-trace", trace.name], capture_output=True, text=True)
        self.assertEqual(result.returncode, 1, result.stderr)
        self.assertIn(f"{trace.name}:260", result.stdout)
        many_lines = check(header + first + "\n" * 2_000_000 + second)
        self.assertEqual(many_lines.returncode, 1, many_lines.stderr)
        self.assertIn("-:2000003", many_lines.stdout)

    def test_an_etcd_trace_that_is_checked_only_in_part_does_not_pass(self) -> None:
        event = '{"event":{"name":"Ready","nid":"1","state":{"term":1}}}\n'
        result = check(event + "\n" * 2_000_000 + event)
        self.assertEqual(result.returncode, 2)
        self.assertIn("only their beginning was read: - up to line 2000000", result.stdout)
        self.assertIn("inconclusive", result.stderr)


if __name__ == "__main__":
    unittest.main()
