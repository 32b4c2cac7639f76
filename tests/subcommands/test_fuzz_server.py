"""`paxoscope fuzz --target server`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
SERVER = (
    '{ election_ms = 300, timeout_ms = TIMEOUT, reads = "quorum", number_writes = true, snapshot_bytes = 2000, '
    "retained_bytes = 500, peer_queue_bytes = 64000 },"
)
CASE = f"""server_case = 1
protocol = "raft-both"
seed = "5"
leases = false
warm_up = true
duration_us = 500000
servers = [{SERVER * 3}]
tasks = []
faults = []
requests = [{{ at_us = 0, action = "pipeline", client = 0, server = 1, detail = 0 }}]
"""


class FuzzServerTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)

    def run_program(self, arguments: str, code: int) -> str:
        result = subprocess.run([PROGRAM, *arguments.split()], cwd=self.directory, capture_output=True, text=True)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def fuzz(self, arguments: str, code: int = 0) -> str:
        return self.run_program(f"fuzz --target server {arguments}", code)

    def test_the_seeds_decide_the_result_and_the_threads_do_not(self) -> None:
        one, two, other = (
            json.loads(self.fuzz(f"--seeds 7 --json {more}")) for more in ("--jobs 1", "--jobs 2", "--first-seed 2")
        )
        self.assertEqual((one["seeds"], one["violations"], one["stalls"]), (7, 0, 0))
        self.assertEqual((one["hash"], one["paths"]), (two["hash"], two["paths"]))
        self.assertNotEqual(one["hash"], other["hash"])
        self.assertIn("register", one["protocols"])
        self.assertGreater(one["paths"]["outcome: operation-ok"], 100)
        self.assertEqual(list(self.directory.iterdir()), [])

    def test_the_summary_names_the_hash_the_speed_and_the_paths(self) -> None:
        output = self.fuzz("--protocol multipaxos --seeds 2")
        self.assertRegex(output, r"^2 seeds: 0 violations, 0 stalls; hash [0-9a-f]{16}\n.* \d+ seeds a minute\n")
        self.assertRegex(output, r"\n  operator: join +0\n")
        self.assertRegex(output, r"\nReached \d+ of \d+ paths\.\n$")

    def test_a_saved_case_replays_as_a_trace(self) -> None:
        (self.directory / "case.toml").write_text(CASE.replace("TIMEOUT", "1000"))
        result = json.loads(self.fuzz("--replay case.toml --out found --json"))
        self.assertEqual((result["kind"], result["trace"]), ("passed", "found/server-raft-both-5.jsonl"))
        self.assertIn("is the leader", (self.directory / result["log"]).read_text())
        lines = (self.directory / result["trace"]).read_text().splitlines()
        self.assertLessEqual({"ask", "answer", "send", "state", "passed"}, {json.loads(x).get("k") for x in lines})
        self.assertNotIn("warning", self.run_program(f"check-trace {result['trace']}", 0))

    def test_a_failure_is_the_verdict_of_its_trace(self) -> None:
        (self.directory / "case.toml").write_text(CASE.replace("TIMEOUT", "1"))  # No write is that quick.
        self.assertIn("seed 5 of raft-both: progress at ", self.fuzz("--replay case.toml", 1))
        self.assertIn("VIOLATED Progress (progress)", self.run_program("check-trace server-raft-both-5.jsonl", 1))

    def test_bad_input_is_refused_with_its_reason(self) -> None:
        (self.directory / "case.toml").write_text(CASE.replace("TIMEOUT", "1000"))
        (self.directory / "bad.toml").write_text(CASE.replace("TIMEOUT", "0"))
        for arguments, reason in {
            "--protocol paxos": "real servers cannot run 'paxos'; choose one of raft-both,",
            "--profile elections": "--profile cannot be combined with --target server",
            "--without R9.disk": "--without cannot be combined",
            "--textbook": "--textbook cannot be combined",
            "--optimization no_op=on": "--optimization cannot be combined",
            "--replay case.toml --seeds 2": "excludes",
            "--replay missing.toml": "cannot read missing.toml",
            "--replay .": "cannot read .",
            "--replay bad.toml": "bad.toml: line 7: timeout_ms must be an integer from 1 to 600000",
            f"--replay {SOURCE}/ruff.toml": "not a case that fuzz --target server saved",
            "--replay case.toml --out case.toml": "choose a writable directory with --out",
        }.items():
            with self.subTest(arguments):
                self.assertIn(reason, self.fuzz(arguments, 2))
        self.assertIn("--replay requires --target server", self.run_program("fuzz --replay case.toml", 2))
        self.assertIn("--target", self.run_program("fuzz --target disk", 2))


if __name__ == "__main__":
    unittest.main()
