"""What `paxoscope run` refuses in a file, but keeps in a link. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
# Release 0.6.0 wrote this link for the logs "A - 1 1" and "B - 1", and the action "propose A x=1 # first".
STORED_LINK = (
    "#v1/~/multipaxos?seed=1&at=67&s=eJwljD0KwzAMRnedQtBBSwsxnTOkZ-hmPJjECQanMpYMOX4sun0_j6dZS8IZ6Uuw9RY188_qe5pOIa"
    "iNlVcuMjZPZy-aa7xYKIBfSxdNLUDh4_8v-EKHjp5IH4tG-cHUECCqaZ1JN7Y41JUl4YLX7PCBe26iBDezFSsF"
)


def paxoscope(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, encoding="utf-8", check=False)


def run(body, *flags, protocols=("raft",), command="run"):
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory) / "s.toml"
        file.write_text(f"title = 'T'\nduration = '300ms'\nprotocols = {list(protocols)}\n{body}")
        return paxoscope(command, file, *flags)


def step(action, when="at = '1ms'"):
    return f"[[step]]\n{when}\ndo = '{action}'\n"


class ScenarioFiles(unittest.TestCase):
    def assert_refused(self, result, message):
        self.assertEqual((result.returncode, result.stdout), (2, ""))
        self.assertIn(message, result.stderr)

    def test_logs_with_two_readings_are_refused(self):
        for logs, message in (
            (["A - 1 1", "B - 1"], "write 'A: - 1 1' or 'A: 1 1'"),
            (["A: [1, 1] 3"], "'A: 1 1 term 3'"),
            (["A (down): 1"], "write 'down' at the end"),
            (["There are five servers.", "A: 1"], "may state a fact"),
            (["A: 1:x", "B: 1:y"], "Log Matching"),
            (["A: 1:x", "B: 2:x"], "'B: 1:x accepted 2'"),
        ):
            with self.subTest(logs):
                self.assert_refused(run(f"[cluster]\nlogs = {logs}", protocols=["multipaxos"]), message)

    def test_logs_as_they_are_saved_are_read(self):
        for logs in (["A: 2 1 1", "B: 2 1 1"], ["A: 1 1", "B: 1", "Late: 1"], ["The logs", "A: - 1", "B: 1"]):
            result = run(f"[cluster]\nlogs = {logs}", "--until", "1ms", protocols=["multipaxos"])
            self.assertEqual(result.returncode, 0, result.stderr)

    def test_a_command_does_not_swallow_the_rest_of_its_line(self):
        for command in ("x=1 # first", "tea // first", "x=1 twice", "x=1,y=2", "x = 1", "set x 1", "cas x 1 2 3"):
            with self.subTest(command):
                self.assert_refused(run(step(f"propose A {command}")), f"s.toml:6:6: the command '{command}'")
        explored = run("", "--goal", "violation", "--propose", "A x = 1", command="explore")
        self.assert_refused(explored, "--propose: the command 'x = 1'")
        self.assertEqual(run(step("propose A green tea"), protocols=["paxos"]).returncode, 0)

    def test_a_message_must_belong_to_one_of_the_protocols(self):
        for body in (
            step("crash A", "when = 'message Accept'"),
            step("crash A", "when = 'leader and not in flight Accept A>B'"),
            step("delay Accept 20ms"),
            step("withhold every Accept A>B"),
        ):
            with self.subTest(body):
                self.assert_refused(run(body), "has a message named 'Accept'; their messages are Heartbeat,")
        self.assertEqual(run(step("delay Accept 20ms"), protocols=["raft", "multipaxos"]).returncode, 0)

    def test_a_step_whose_time_has_passed_is_refused(self):
        self.assert_refused(run(step("crash A", "at = '9ms'") + step("crash B")), "s.toml:8:6: step 2 is at")

    def test_an_expectation_that_checks_nothing_is_refused(self):
        self.assert_refused(run("expect = 'all caught up'", protocols=["register"]), "checks nothing")

    def test_a_run_that_never_reaches_its_faults_fails(self):
        waiting = step("crash A", "when = 'decided 50'")
        result = run(waiting)
        self.assertEqual(result.returncode, 1)
        self.assertIn("NOT MET   the run ended before step 1 did 'crash A'", result.stdout)
        self.assertEqual(run(waiting, "--until", "100ms").returncode, 0)
        self.assertEqual(run("[[step]]\nwhen = 'decided 50'\nsay = 'Done'").returncode, 0)

    def test_a_link_keeps_its_run(self):
        result = paxoscope("run", "--link", STORED_LINK)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("67 events in 0.293 s", result.stdout)
        self.assertIn("decided:  A 4  B 4  C 4", result.stdout)
        self.assertIn("warning: the hyphen after A", result.stderr)


if __name__ == "__main__":
    unittest.main()
