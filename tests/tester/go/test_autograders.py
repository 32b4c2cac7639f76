"""A lab solution is graded part by part."""

import json
from xml.etree import ElementTree

from command import CommandTest, load_tests  # noqa: F401
from layouts import LAB, lab_files


class AutograderTest(CommandTest):
    def grade(self, directory, *flags, **variables):
        junit, results = self.scratch / "junit.xml", self.scratch / "results.json"
        outcome = self.run_json(directory, "--junit", junit, "--gradescope", results, *flags, **variables)
        problems = [[problem.get("type") for problem in case.findall("*[@type]")]
                    for case in ElementTree.parse(junit).iter("testcase")]
        return outcome, problems, json.loads(results.read_text())["tests"]

    def test_only_the_parts_with_the_bug_fail(self):
        outcome, problems, tests = self.grade(LAB, "--seeds", 10, "--points", "3C=25", bug="keeps-first-snapshot")
        self.assertEqual(outcome.code, 1)
        self.assertEqual(problems, [[], [], [], ["snapshots-agree"]])
        scores = {test["name"]: test["score"] for test in tests}
        self.assertEqual(scores, {"election": 1, "log": 1, "persist": 25, "snapshot": 0})
        summaries = [line for line in map(json.loads, outcome.output.splitlines()) if "seeds" in line]
        self.assertEqual([summary["graded_case"] for summary in summaries], list(scores))

    def test_a_build_failure_fails_every_case_with_the_compiler_messages(self):
        lab = self.new_lab(lab_files(2025) | {"raft1/typo.go": "package raft\n\nvar broken = undefinedName\n"})
        outcome, problems, tests = self.grade(lab, "--part", "log")
        self.assertEqual((outcome.code, problems), (2, [["build"], ["build"]]))
        self.assertIn("undefinedName", tests[1]["output"])
