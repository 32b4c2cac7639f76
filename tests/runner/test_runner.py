"""The runner must choose the right suites, and must never report a failure as a success."""

import contextlib
import io
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import builds
import scheduler
import tools
from main import UsageError, omissions, select
from process import ROOT
from report import Report
from suite import Stage, Suite
from suites import SUITES

PRESETS = '{"version": 6, "configurePresets": [{"name": "native", "generator": "Ninja", "binaryDir": "build/native"}]}'


def chosen(*arguments):
    return [suite.name for suite in select(list(arguments)).suites]


def printing(name, text, status=0, **fields):
    """Returns a suite whose script prints `text` and exits with `status`."""
    return Suite(name, "", lambda run: run.script("sh", "-c", f"echo '{text}'; exit {status}"), **fields)


class SelectionTest(unittest.TestCase):
    def test_a_named_suite_builds_only_what_it_needs(self):
        selection = select(["protocols"])
        self.assertEqual(builds.plan(selection.suites, deep=False), {"native": ["test-protocols"]})
        self.assertFalse(selection.skip_unchanged)

    def test_ci_runs_everything_but_the_deep_suites(self):
        usual = [suite.name for suite in SUITES if suite.stage is not Stage.DEEP]
        self.assertEqual(chosen("--all", "--lint", "--sanitize"), usual)
        self.assertEqual(len(chosen("--deep")), len(SUITES))

    def test_the_plain_run_does_not_build_the_published_site(self):
        self.assertEqual(list(builds.plan(select([]).suites, deep=False)), ["native", "web"])

    def test_the_protocols_are_built_first_and_more_processors_get_larger_steps(self):
        few, many = (builds.steps(select([]).suites, deep=False, jobs=jobs) for jobs in (2, 16))
        for steps in (few, many):
            self.assertEqual(steps[0].targets, ["test-protocols"])
            built = [target for step in steps if step.preset == "native" for target in step.targets]
            self.assertCountEqual(built, builds.plan(select([]).suites, deep=False)["native"])
        self.assertLess(len(many), len(few))

    def test_the_summary_names_every_other_suite_with_a_flag_that_runs_it(self):
        named = chosen()
        for line in omissions(select([]).suites):
            flag, names = re.fullmatch(r"Not run \(use tests/run.sh (\S+)\): (.*)", line).groups()
            self.assertLessEqual(set(names.split()), set(chosen(flag)))
            named += names.split()
        self.assertCountEqual(named, [suite.name for suite in SUITES])

    def test_real_time_includes_the_long_suites(self):
        self.assertLessEqual({"browser", "nodes", "native"}, set(chosen("--real-time")))

    def test_a_misspelled_name_is_refused(self):
        with self.assertRaisesRegex(UsageError, "no suite 'browsr'. Did you mean browser"):
            select(["browsr"])

    def test_each_suite_has_its_own_name_and_known_tools(self):
        self.assertEqual(len({suite.name for suite in SUITES}), len(SUITES))
        needed = {tool.removesuffix(tools.OPTIONAL) for suite in SUITES for tool in suite.needed_tools(deep=True)}
        self.assertLessEqual(needed, set(tools.TOOLS))


class RunTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.object(tools, "install", lambda _, environment: environment))

    def run_suites(self, *suites, skip_unchanged=False, deep=False, **variables):
        """Returns whether the run succeeded, and its last line."""
        report, options = Report(), scheduler.Options(deep, skip_unchanged, 2, self.directory / "build")
        with contextlib.redirect_stdout(io.StringIO()) as output:
            scheduler.Scheduler(options, os.environ | variables, report).run(list(suites))
            succeeded = report.finish()
        self.output = output.getvalue()
        return succeeded, self.output.splitlines()[-1]

    def test_adds_up_the_cases(self):
        suites = printing("a", "2 passed, 0 failed"), printing("b", "500 passed, 0 failed", repeats="seeds")
        self.assertEqual(self.run_suites(*suites), (True, "3 passed, 0 failed, 0 skipped"))

    def test_each_kind_of_failure_fails_the_run(self):
        for suite in (
            printing("reported", "0 passed, 1 failed"),
            printing("crashed", "", status=139),
            printing("silent", ""),
            Suite("raises", "", lambda run: 1 / 0),
            Suite("empty", "", lambda run: None),
        ):
            with self.subTest(suite.name):
                outcome = self.run_suites(suite, printing("good", "1 passed, 0 failed"))
                self.assertEqual(outcome, (False, "1 passed, 1 failed, 0 skipped"))

    def use_project(self, text):
        """Makes the runner build this CMake project instead of ours."""
        (self.directory / "CMakePresets.json").write_text(PRESETS)
        (self.directory / "CMakeLists.txt").write_text(f"""
            cmake_minimum_required(VERSION 3.25)
            project(small NONE)
            set(header_expected_dir .)
            include("{ROOT}/core/cmake/Packages.cmake")
            {text}""")

    def test_a_failed_build_fails_the_run_once_and_skips_only_what_needs_it(self):
        self.use_project("""
            add_custom_command(OUTPUT library COMMAND false)
            add_custom_target(test-protocols DEPENDS library)
            add_custom_target(test-ui DEPENDS test-protocols)
            add_custom_target(broken COMMAND false)
            add_custom_target(good COMMAND true)""")
        targets = ("test-protocols", "test-ui", "broken", "good")
        outcome = self.run_suites(*(printing(name, "1 passed, 0 failed", targets=f"native/{name}") for name in targets))
        self.assertEqual(outcome, (False, "1 passed, 2 failed, 3 skipped"))

    def test_a_failed_configuration_fails_the_run_once(self):
        self.use_project("message(FATAL_ERROR)")
        outcome = self.run_suites(printing("a", "1 passed, 0 failed", targets="native/test-protocols native/other"))
        self.assertEqual(outcome, (False, "0 passed, 1 failed, 1 skipped"))

    def test_a_part_that_is_left_out_is_skipped_with_what_to_install(self):
        self.use_project('paxoscope_leave_out("it needs libabsent" absent)\n add_custom_target(good)')
        outcome = self.run_suites(
            printing("needs", "1 passed, 0 failed", targets="native/good native/absent"),
            printing("likes", "2 passed, 0 failed", targets="native/good", optional_targets="native/absent"),
        )
        self.assertEqual(outcome, (True, "2 passed, 0 failed, 2 skipped"))
        self.assertRegex(self.output, r"(?m)^needs +skipped: absent is left out, because it needs libabsent$")

    def test_a_suite_runs_while_later_programs_are_built(self):
        ran, wait = self.directory / "ran", self.directory / "wait.sh"
        wait.write_text(f"for _ in $(seq 3000); do test -e '{ran}' && exit; sleep 0.1; done; false")
        self.use_project(f'add_custom_target(test-protocols)\nadd_custom_target(test-ui COMMAND sh "{wait}")')
        first = Suite("first", "", lambda run: run.expect_exit(0, "touch", ran), "native/test-protocols")
        outcome = self.run_suites(printing("later", "1 passed, 0 failed", targets="native/test-ui"), first)
        self.assertEqual(outcome, (True, "2 passed, 0 failed, 0 skipped"))

    def test_a_missing_tool_fails_a_suite_only_if_it_is_required(self):
        with mock.patch.object(tools, "missing_command", return_value="a command"):
            outcome = self.run_suites(printing("a", "", tools="redis"), printing("b", "", tools="xvfb"))
        self.assertEqual(outcome, (False, "0 passed, 1 failed, 1 skipped"))

    def test_skips_only_what_has_passed(self):
        suites = printing("good", "2 passed, 0 failed"), printing("bad", "0 passed, 1 failed")
        self.run_suites(*suites)
        self.assertEqual(self.run_suites(*suites, skip_unchanged=True), (False, "0 passed, 1 failed, 2 skipped"))

    def assert_runs_again(self, suite, change, **options):
        """The suite must be skipped until `change` is called, and run afterwards."""
        self.run_suites(suite, **options)
        self.assertEqual(self.run_suites(suite, skip_unchanged=True, **options)[1], "0 passed, 0 failed, 1 skipped")
        change()
        self.assertEqual(self.run_suites(suite, skip_unchanged=True, **options)[1], "1 passed, 0 failed, 0 skipped")

    def test_any_change_to_the_checkout_runs_a_suite_again(self):
        file, renamed = self.directory / "any/build/.input", self.directory / "renamed"
        file.parent.mkdir(parents=True)
        elsewhere = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.directory / "link").symlink_to(elsewhere)
        (elsewhere / "cycle").symlink_to(self.directory)
        for name, change in {
            "added": lambda: file.write_text("old"),
            "edited": lambda: file.write_text("new"),
            "made executable": lambda: file.chmod(0o755),
            "renamed": lambda: file.rename(renamed),
            "deleted": renamed.unlink,
            "added behind a link": (elsewhere / "input").touch,
            "broken link": lambda: file.symlink_to("nowhere"),
        }.items():
            with self.subTest(name):
                self.assert_runs_again(printing("a", "1 passed, 0 failed"), change)

    def test_an_edit_during_the_run_counts_even_if_it_is_undone(self):
        file = self.directory / "input"
        file.write_text("old")
        self.run_suites(Suite("a", "", lambda run: run.expect_exit(0, "sh", "-c", f"echo new >'{file}'")))
        file.write_text("old")
        outcome = self.run_suites(printing("a", "0 passed, 1 failed"), skip_unchanged=True)
        self.assertEqual(outcome, (False, "0 passed, 1 failed, 0 skipped"))

    def test_a_changed_program_or_a_new_tool_runs_a_suite_again(self):
        self.use_project("add_custom_target(program)")
        suite = printing("a", "1 passed, 0 failed", targets="native/program")
        self.assert_runs_again(suite, lambda: (self.directory / "build/native/program").write_text("rebuilt"))
        commands = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.assert_runs_again(suite, (commands / "tool").touch, PATH=f"{os.environ['PATH']}:{commands}")
        self.assert_runs_again(suite, (commands / "go").touch, PAXOSCOPE_GO_BIN=str(commands))

    def test_a_changed_part_of_a_target_runs_a_suite_again(self):
        self.use_project("add_custom_target(fuzzers)")
        suite = printing("a", "1 passed, 0 failed", targets="native/fuzzers")
        self.assert_runs_again(suite, lambda: (self.directory / "build/native/fuzz-toml").write_text("rebuilt"))

    def test_a_pass_with_other_settings_does_not_count(self):
        suite = printing("a", "1 passed, 0 failed")
        for settings in ({"ANY_VARIABLE": "1"}, {"deep": True}):
            with self.subTest(settings):
                self.run_suites(suite, **settings)
                self.assertEqual(self.run_suites(suite, skip_unchanged=True)[1], "1 passed, 0 failed, 0 skipped")

    def test_applying_the_mutants_is_one_test_case_and_not_called_a_mutation_test(self):
        self.run_suites(*select(["mutations"]).suites, PAXOSCOPE_TEST_PYTHON=sys.executable)
        passed, failed = re.search(r"(?m)^mutations +(\d+) passed +(\d+) failed", self.output).groups()
        self.assertEqual(int(passed) + int(failed), 1)
        self.assertIn("No mutant was built or run.", self.output)
        self.assertNotIn("Counted as one test case", self.output)


class UsageTest(unittest.TestCase):
    def call(self, *command):
        """Runs a script with an invalid package source, so that any attempt to install or build fails."""
        environment = os.environ | {"PAXOSCOPE_PACKAGES": "invalid"}
        return subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)

    def test_help_needs_no_tools(self):
        for script in ("tests/run.sh", "web/run.sh", "web/package.sh"):
            with self.subTest(script):
                result = self.call(script, "--help")
                self.assertEqual(result.returncode, 0)
                self.assertTrue(result.stdout.startswith(f"Usage: {script}"), result.stdout)

    def test_the_site_script_refuses_bad_arguments_before_it_builds(self):
        for argument in ("--biuld", "--host", "65536", "eighty", "--debug --publish"):
            with self.subTest(argument):
                result = self.call("web/run.sh", *argument.split())
                self.assertEqual(result.returncode, 2)
                self.assertIn("See web/run.sh --help.", result.stderr)
