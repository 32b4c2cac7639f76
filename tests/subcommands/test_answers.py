"""`paxoscope run --answers`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
FIGURE_8 = "S1: 1 2 4, S2: 1 2, S3: 1 2, S4: 1, S5: 1 3"


def run(protocol, logs, *flags, more="", duration="1s", textbook="true"):
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory) / "exam.toml"
        file.write_text(
            f'title = "Exam"\nprotocols = ["{protocol}"]\nduration = "{duration}"\n{more}\n'
            f'[options]\ntextbook = {textbook}\n[cluster]\nservers = 5\nlogs = "{logs}"\n'
        )
        return subprocess.run([PROGRAM, "run", file, *flags], capture_output=True, text=True, check=False)


class Answers(unittest.TestCase):
    def test_typed_logs_are_answered_for_the_initial_state(self):
        text = run("raft", FIGURE_8, "--answers").stdout
        self.assertIn("Answers for the initial state", text)
        self.assertIn("S1 refuses: its last term is 4, and S5's is 3.", text)
        self.assertIn("Answers for event", run("raft", FIGURE_8, "--answers", "--until", "500ms").stdout)

    def test_json_has_the_answers_and_leaves_the_summary_unchanged(self):
        result = json.loads(run("raft", FIGURE_8, "--answers", "--json").stdout)
        answers = result.pop("answers")
        self.assertEqual(result, json.loads(run("raft", FIGURE_8, "--json").stdout))
        self.assertEqual(answers["can_win"], ["A", "B", "C", "E"])
        self.assertEqual(answers["safe_up_to"], 1)
        proofs = {proof["claim"]: proof["actions"] for proof in answers["proofs"]}
        self.assertEqual(proofs["E can win"][0], {"after_event": 0, "action": "fire E election"})

    def test_paxos_lists_its_values(self):
        answers = json.loads(run("paxos", "A: accepted 1 x, B: accepted 2 y", "--answers", "--json").stdout)["answers"]
        self.assertEqual((answers["chosen"], answers["can_be_chosen"], answers["any_value"]), (None, ["x", "y"], True))

    def test_a_protocol_without_answers_says_why(self):
        self.assertIn("elects no leader", run("register", "A:", "--answers", textbook="false").stdout)

    def test_a_false_claim_fails_the_run(self):
        for index, status in ((0, 1), (1, 0), (2, 1)):
            result = run("raft", FIGURE_8, more=f'expect = "safe up to {index}"', duration="1ms")
            self.assertEqual(result.returncode, status, result.stdout)


if __name__ == "__main__":
    unittest.main()
