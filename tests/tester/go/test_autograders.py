"""A lab solution is graded part by part."""

import json
import shutil
from xml.etree import ElementTree

from command import CommandTest, load_tests  # noqa: F401
from common import PATIENCE_S
from gradescope import grade_as_in_guide, pack_program, write_program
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

    def test_a_time_budget_ends_a_build(self):
        go = write_program(self.scratch / "slow-go", f"#!/bin/sh\nsleep {PATIENCE_S}\n")
        outcome, problems, tests = self.grade(LAB, "--part", "log", "--time-budget", "1s", REAL_GO=str(go))
        self.assertEqual((outcome.code, problems), (2, [["unfinished"], ["unfinished"]]))
        self.assertIn("The time budget ran out", tests[0]["output"])

    def test_without_a_report_even_the_shortest_budget_gives_a_verdict(self):
        self.assertEqual(self.passes(LAB, "--time-budget", "1ms").summary["seeds"], 1)

    def test_the_gradescope_example(self):
        for directory in ("source/skeleton", "submission"):
            shutil.copytree(LAB, self.scratch / "autograder" / directory)
        # The download is the tests' own Go, which keeps its cache.
        environment = self.environment() | {"SHARES_BUILD": "1"}
        cache = f"export GOCACHE='{environment['GOCACHE']}'" if "GOCACHE" in environment else "unset GOCACHE"
        go = shutil.which("go", path=environment["PATH"])
        pack_program(self.scratch / "go.tar.gz", "go/bin/go", f'#!/bin/sh\n{cache}\nexec "{go}" "$@"\n')
        write_program(self.scratch / "bin/curl", f'#!/bin/sh\ncat "{self.scratch}/go.tar.gz"\n')
        self.assertEqual(grade_as_in_guide("For a lab solution", self.scratch, environment), [20, 30, 25, 25])
