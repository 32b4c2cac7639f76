"""`paxoscope run --story`. Runs $PAXOSCOPE_PROGRAM, or build/native/paxoscope."""

import json
import os
import subprocess
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")


def run(scenario, *flags):
    command = [PROGRAM, "run", SOURCE / "scenarios" / f"{scenario}.toml", "--story", *flags]
    return subprocess.run(command, capture_output=True, text=True, check=False)


class Story(unittest.TestCase):
    def test_the_text_and_json_tell_the_same_steps(self):
        steps = json.loads(run("quorum-loss", "--json").stdout)["story"]
        text = run("quorum-loss").stdout
        for step in steps:
            self.assertIn(step["headline"], text)
            self.assertIn(step["reason"], text)
        self.assertEqual([step["at_rest"] for step in steps], [False] * (len(steps) - 1) + [True])
        self.assertLessEqual({None, "election", "leader-change"}, {step["subject"] for step in steps})

    def test_a_run_that_is_cut_short_is_not_at_rest(self):
        steps = json.loads(run("quorum-loss", "--json", "--until", "300ms").stdout)["story"]
        self.assertFalse(steps[-1]["at_rest"])
        self.assertLessEqual(steps[-1]["time_us"], 300_000)

    def test_the_story_stops_with_the_run_at_a_violation(self):
        result = json.loads(run("one-step-change", "--json", "--without", "R7.joint").stdout)
        self.assertEqual(result["story"][-1]["event"], result["violations"][0]["event"])

    def test_a_protocol_without_a_story_is_refused(self):
        refused = run("lab", "--protocol", "pbft")
        self.assertEqual(refused.returncode, 2)
        self.assertIn("has no story", refused.stderr)
