"""What a student does first with the installed program $PAXOSCOPE_PROGRAM."""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path

PROGRAM = os.environ["PAXOSCOPE_PROGRAM"]
SOURCE = Path(__file__).resolve().parents[3]
LAB = SOURCE / "tests/tester/go/lab"


def fetch(url):
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as response:
        return response.read()


class FirstStepsTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = os.environ | {"RAFT_BUG": "commits-without-majority", "BROWSER": "true"}

    def output(self, code, *arguments):
        result = subprocess.run(
            [PROGRAM, *arguments], cwd=self.directory, env=self.environment, capture_output=True, text=True
        )
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        return result.stdout + result.stderr

    def assert_serves(self, trace, *arguments):
        command = [PROGRAM, *arguments]
        with subprocess.Popen(command, cwd=self.directory, env=self.environment, stdout=subprocess.PIPE) as server:
            try:
                printed = (re.search(r"at (http.*/)(\?token=\w+)#", line.decode()) for line in server.stdout)
                url, query = next(filter(None, printed)).groups()
                self.assertIn(b"Paxoscope", fetch(url))
                self.assertEqual(fetch(url + "opened/0" + query), trace.read_bytes())
            finally:
                server.terminate()

    def test_help_and_an_unknown_flag(self):
        self.assertIn("check-history", self.output(0, "--help"))
        self.assertIn("--replay", self.output(0, "test", "--help"))
        self.assertIn("--no-such-flag", self.output(2, "run", "--no-such-flag"))
        self.assertIn("directory", self.output(2, "run", "."))

    def test_a_planted_bug_is_named_and_its_trace_is_served(self):
        report = self.output(1, "test", LAB, "--no-shrink")
        self.assertRegex(report, r"FAILED: seed \d+, .* \(commit-majority\)")
        (trace,) = self.directory.glob("*.jsonl")
        self.output(1, "check-trace", trace)
        self.assert_serves(trace, "open", trace, "--port", "0", "--no-browser")
        self.assert_serves(trace, "test", "--replay", trace.with_suffix(".toml"), "--open")

    def test_a_node_runs_in_real_time_with_restarts(self):
        del self.environment["RAFT_BUG"]
        node = (sys.executable, "-B", SOURCE / "tests/tester/maelstrom/programs/raft.py")
        flags = ("--real-time", "--restarts", "--seeds", "2", "--servers", "3", "--json")
        summary = json.loads(self.output(0, "test", *flags, "--", *node))
        self.assertLess(summary["inconclusive"], summary["seeds"])

    def test_the_checkers_run(self):
        self.assertEqual(json.loads(self.output(0, "fuzz", "--seeds", "20", "--json"))["violations"], 0)
        (self.directory / "stale.edn").write_text(
            "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}\n"
            "{:process 1 :type :invoke :f :read :value nil} {:process 1 :type :ok :f :read :value 2}\n"
        )
        self.output(1, "check-history", "stale.edn")
        self.assertIn("--assignment", self.output(2, "mark", ".", "--assignment", "no link"))

    def test_a_link_with_a_packed_scenario_opens(self):
        (self.directory / "own.toml").write_text((SOURCE / "scenarios/quorum-loss.toml").read_text() + "# edited\n")
        (link,) = re.findall(r"#v\S+", self.output(0, "run", "own.toml", "--print-link"))
        self.output(0, "run", "--link", link)

    def test_servers_are_there_or_their_absence_is_explained(self):
        if "Not in this build" not in self.output(0, "--help"):
            self.output(0, "certificates", "authority", "localhost")
            return
        for arguments in (["serve", "--id", "1"], ["cluster"], ["watch", "--help"], ["fuzz", "--target", "server"]):
            self.assertRegex(self.output(2, *arguments), "is not in this build.*Linux on x86-64")
