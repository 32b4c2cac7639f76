"""How a node's command line is given, saved and replayed."""

import json
import sys

from command import HAS_VIRTUAL_TIME, PROGRAMS, RAFT, NodeTest


class CommandLineTest(NodeTest):
    def test_the_words_after_the_separator_reach_the_node_unchanged(self):
        words = ["--help", "[a,b]", "", "--", "fuzz", "two words"]
        record = self.scratch / "words"
        script = self.new_script(f"#!/bin/sh\nprintf '%s\\n' \"$@\" >{record}.$$\nmv {record}.$$ {record}\n")
        self.run_plain([script, *words], "--seeds", 1, "--no-shrink")
        self.assertEqual(record.read_text().splitlines(), words)

    def test_maelstrom_flags_are_aliases(self):
        script = self.new_script(f"#!/bin/sh\nexec {sys.executable} -B -S {PROGRAMS}/raft.py\n")
        flags = ("--bin", script.name, "--node-count", 4, "--seeds", 1, "--part", "log")
        outcome = self.run_json([], *flags, directory=script.parent, RAFT_BUG="commits-without-majority")
        self.assertEqual(outcome.failures[0]["servers"], 4)

    def test_a_saved_case_replays_from_another_directory(self):
        command = [*RAFT[:-1], "raft.py"]
        flags = ("--restarts", "--seeds", 3, "--servers", 3)
        found = self.run_json(command, *flags, directory=PROGRAMS, RAFT_BUG="commits-without-majority").failures[0]
        again = self.run_json([], "--replay", found["case"], RAFT_BUG="commits-without-majority").failures[0]
        self.assertEqual(again["check"], found["check"])
        if HAS_VIRTUAL_TIME:
            self.assertEqual((json.dumps(again["story"]), again["repeats"]), (json.dumps(found["story"]), True))
        fixed = self.run_plain(RAFT, "--replay", found["case"])
        self.assertEqual(fixed.code, 0, fixed.output + fixed.errors)
        self.assertIn("paxoscope test --restarts -- ", fixed.output)
        self.assertIn("a case for a Maelstrom node", self.run_plain([], "--replay", found["case"], self.scratch).errors)

    def test_contradictions_are_refused(self):
        self.assertIn("not both", self.refusal(RAFT, self.scratch))
        self.assertIn("not both", self.refusal(RAFT, "--bin", "node"))
        self.assertIn("paxoscope test -- python3 raft.py", self.refusal([], "--"))
        self.assertIn("only for Maelstrom nodes", self.refusal([], self.scratch, "--real-time"))
        self.assertIn("only for Maelstrom nodes", self.refusal([], self.scratch, "--restarts"))
        self.assertIn("election, log or store", self.refusal(RAFT, "--part", "all"))
        self.assertIn("store", self.refusal(RAFT, "--part", "snapshot"))
