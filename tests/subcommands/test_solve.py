"""`paxoscope solve`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
LOGS = "S1: 1 1 2 2 2 2\nS2: 1 1 2\nS3: 1 1 2 4\nS4: 1 1 3 3\nS5: 1 1 2 4 4 down\n"


def paxoscope(*arguments, text=""):
    return subprocess.run([PROGRAM, *arguments], input=text, capture_output=True, encoding="utf-8", check=False)


def solve_file(content):
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory) / "exam.txt"
        file.write_bytes(content)
        return paxoscope("solve", "logs", file)


class Solve(unittest.TestCase):
    def test_each_kind_prints_its_questions_with_their_verdicts(self):
        for kind, text, line in (
            ("logs", LOGS, "Who can win an election? S3 or S4"),
            ("paxos", "(1, x), (2, y), (2, y) down", "What must the next proposer propose? y"),
            ("history", "P1: write(x,1) 0-2\nP2: read(x)=0 4-6", "Linearizable? No"),
            ("clocks", "P1: a b\nP2: c d\na -> d", "    P2: d: Lamport time 2, vector [1,2]"),
        ):
            with self.subTest(kind):
                result = paxoscope("solve", kind, "-", text=text)
                self.assertEqual(result.returncode, 0, result.stderr)
                self.assertIn(line, result.stdout.splitlines())

    def test_the_link_of_every_run_replays(self):
        solution = json.loads(paxoscope("solve", "logs", "-", "--json", text=LOGS).stdout)
        self.assertEqual([answer["verdict"] for answer in solution["answers"]], ["Yes", "S3 or S4", "Indexes 1 and 2"])
        for answer in solution["answers"]:
            with self.subTest(answer["topic"]):
                links = "".join(run["link"] + "\n" for run in answer["runs"])
                replayed = paxoscope("run", "--link", "-", "--json", text=links)
                self.assertEqual(replayed.returncode, 0, replayed.stdout)
                self.assertEqual(len(replayed.stdout.splitlines()), len(answer["runs"]))
                self.assertTrue(answer["runs"][0]["actions"])

    def test_the_protocol_changes_the_answers(self):
        text = paxoscope("solve", "logs", "-", "--protocol", "multipaxos", text="A: 1 - 1\nB: 1\nC: 1").stdout
        self.assertIn("  A: 1 - 1\n", text)
        self.assertIn("Who can win an election? Any server", text)

    def test_what_was_understood_and_skipped_is_printed(self):
        text = "A, B: 1 2\nWho can win?\n"
        lines = paxoscope("solve", "logs", "-", text=text).stdout.splitlines()
        self.assertEqual(lines[1:4], ["  A: 1 2", "  B: 1 2", "Skipped on line 2: Who can win?"])
        solution = json.loads(paxoscope("solve", "logs", "-", "--json", text=text).stdout)
        self.assertEqual(solution["plain"], ["A: 1 2", "B: 1 2"])
        self.assertEqual(solution["skipped"], [{"line": 2, "text": "Who can win?"}])
        self.assertEqual(solution["warning"], "")

    def test_skipped_text_that_states_a_fact_is_refused(self):
        questions = {
            "logs": "S1: 1 1 2\nS2: 1 1 2\nS3: 1",
            "paxos": "A1: (1, x)\nA2: empty",
            "history": "P1: W(x)1\nP2: R(x)0",
            "clocks": "P1: a b\nP2: c d",
        }
        for kind, fact in (
            ("logs", "There are five servers."),
            ("logs", "Logs of a five-node cluster"),
            ("logs", "The others are empty"),
            ("logs", "Nobody wants to vote."),
            ("logs", "Who can win if the leader is partitioned?"),
            ("logs", "Consider that nobody has voted."),
            ("logs", "Which entries are safe, given that S3 voted for S1?"),
            ("logs", "Who can win with 5 in the cluster?"),
            ("logs", "Two more empty"),
            ("paxos", "Consider seven acceptors."),
            ("history", "Both operations are finished"),
            ("clocks", "There are four processes."),
        ):
            with self.subTest(fact):
                result = paxoscope("solve", kind, "-", text=f"{fact}\n{questions[kind]}")
                self.assertEqual((result.returncode, result.stdout), (2, ""))
                self.assertIn(f":1: '{fact[:20]}", result.stderr)
                self.assertIn("may state a fact", result.stderr)
                self.assertEqual(paxoscope("solve", kind, "-", text=f"# {fact}\n{questions[kind]}").returncode, 0)
        for title in ("Raft logs", "Question 3 (10 points)", "Which two servers, if any, can win?", "Explain why."):
            self.assertEqual(paxoscope("solve", "logs", "-", text=f"{title}\n{questions['logs']}").stderr, "")

    def test_text_with_two_readings_is_refused_and_its_plain_form_is_read(self):
        for kind, text, shown, plain in (
            ("logs --protocol multipaxos", "A: 1:x\nB: 2:x", "'B: 1:x accepted 2'", "A: 1:x\nB: 1:x accepted 2"),
            ("logs --protocol vr", "A: 1 voted B\nB: 1", "check the protocol", "A: 1\nB: 1"),
            ("logs", "S1 (leader, term 3): 1", "'S1 (leader): 1 1 2 term 3'", "S1 (leader): 1 term 3"),
            ("logs", "S1: 1\nS2: 1\nS3: down", "'S3: empty down'", "S1: 1\nS2: 1\nS3: empty down"),
            ("logs", "S1: 1\nS2: 1\nS4: 1", "add 'S3:'", "S1: 1\nS2: 1\nS3:\nS4: 1"),
            ("logs", "A: 112\nB: 11", "'A: 1.112'", "A: 1.112\nB: 1.11"),
            ("logs", "A: 1 2 2\nB: (1,2)", "'1.2' for one", "A: 1 2 2\nB: 1.2"),
            ("logs", "A: 1 1\nB: 1\nLate: 1", "'Server Late: 1'", "A: 1 1\nB: 1\nServer Late: 1"),
            ("paxos", "Q -> K, L: prepare(1)", "'acceptors: K, L'", "acceptors: K, L\nQ -> K, L: prepare(1)"),
            (
                "paxos",
                "acceptors: K\nQ -> K: prepare(2)\nK -> Q: promise(2, 1, x)",
                "before each reply",
                "K: p1 a1x p2",
            ),
            ("history", "C1:\t|-Wx1-|\nC2:     |-Rx0-|", "width of a tab", "C1:\t|-Wx1-|\nC2:\t|-Rx0-|"),
            ("clocks", "A: a send(m)\nB: recv(m)", "'a=send'", "A: a=send(m)\nB: recv(m)"),
        ):
            with self.subTest(text):
                result = paxoscope("solve", *kind.split(), "-", text=text)
                self.assertEqual((result.returncode, result.stdout), (2, ""))
                self.assertIn(shown, result.stderr)
                self.assertEqual(paxoscope("solve", *kind.split(), "-", text=plain).stderr, "")

    def test_files_from_windows_are_read(self):
        expected = solve_file(LOGS.encode()).stdout
        self.assertEqual(solve_file(LOGS.replace("\n", "\r\n").encode("utf-8-sig")).stdout, expected)

    def test_bad_input_names_the_file_and_the_line(self):
        for result, message in (
            (solve_file(b"S1: 1\r\nS2: 1 x\r\n"), "exam.txt:2: 'x' is neither"),
            (solve_file("S1: 1\nS2: 1 \u2013".encode("cp1252")), "exam.txt:2: the text is not UTF-8"),
            (solve_file(b"S1: 1\n" * 2000), "exam.txt: the text is longer than"),
            (paxoscope("solve", "logs", "no-such-file"), "no-such-file: the file cannot be read"),
            (paxoscope("solve", "riddle", "-"), "use logs, paxos, history or clocks"),
            (paxoscope("solve", "paxos", "-", "--protocol", "raft"), "applies only to"),
        ):
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertIn(message, result.stderr)


if __name__ == "__main__":
    unittest.main()
