"""A program that misbehaves ends with one clear sentence. However the command ends, it leaves nothing behind.

NodeTest.finish() looks for processes and files after every run.
"""

import itertools
import os
import shlex
import signal
import sys
import unittest

from command import DEEP, EXITS, HAS_VIRTUAL_TIME, MISFIT, PROGRAMS, REAL_TIME, TIMES, NodeTest, planted_line

# For each habit of n0, the kind of failure and a part of its sentence.
ENDINGS = {
    ("writes", "became leader\n"): ("output", 'to standard output that is not a message: "became leader"'),
    ("writes_long_line", "1"): ("limit", "a line on standard output may have at most 4 MB"),
    ("writes_long_line", "2"): ("limit", "a line on standard error may have at most 4 MB"),
    ("floods",): ("limit", "the limit is 1,000,000 lines"),
    ("sleeps",): ("output", "has not read its standard input for 10 s"),
    ("says", "giving up", *EXITS): ("crash", 'exit status 3, after printing "giving up"'),
    ("is_killed",): ("crash", "segmentation fault (signal 11)"),
    ("raises",): ("crash", f"IndexError: list index out of range ({planted_line('raises')})"),
    ("raises_in_thread",): ("crash", f"with base 10: 'x' ({planted_line('raises_in_thread')})"),
} | ({("hoards",): ("limit", "the limit is 1 GB")} if DEEP else {})


class HygieneTest(NodeTest):
    def wrapped(self, command):
        """Returns a script that starts the command as its child."""
        return [self.new_script(f"#!/bin/sh\n{shlex.join(map(str, command))}\nexit $?\n")]

    def looping_command(self, sign):
        """Returns a wrapper for a node that starts a child, creates `sign` and enters an endless loop."""
        return self.wrapped([*MISFIT, "request", "has_child", f"{sign}.child", "and", "request", "loops", sign])

    def test_each_ending_gets_its_sentence(self):
        def check(case):
            habit, time = case
            kind, words = ENDINGS[habit]
            failure = self.failure([*MISFIT, "request", *habit], *time)
            self.assertEqual((failure["kind"], failure["server"]), (kind, "n0"), failure["text"])
            self.assertIn(words, failure["text"])

        self.for_each(itertools.product(ENDINGS, TIMES), check, at_once=12)

    def test_a_loop_is_found_behind_a_wrapper_script(self):
        def check(time):
            failure = self.failure(self.looping_command(self.new_directory() / "sign"), *time)
            self.assertEqual((failure["kind"], failure["server"]), ("hang", "n0"))
            self.assertIn("of processor time", failure["text"])

        # The command keeps to virtual time only if it has found the loop in real time too.
        self.for_each(TIMES if DEEP else TIMES[:1], check)

    def test_a_child_in_another_session_is_killed_too(self):
        def check(time):
            sign = self.new_directory() / "sign"
            outcome = self.play(self.wrapped([*MISFIT, "start", "has_child", sign, "in-own-session"]), *time)
            self.assertEqual(outcome.code, 0)
            self.assertTrue(sign.exists())

        self.for_each(TIMES, check)

    def test_a_signal_ends_a_looping_node_and_its_children(self):
        def check(case):
            number, time = case
            sign = self.new_directory() / "sign"
            process, temporary = self.start([], *self.long_case(self.looping_command(sign)), *time)
            try:
                self.wait_until(lambda: sign.exists() or process.poll() is not None, "the node did not begin to loop")
            finally:
                os.killpg(process.pid, number)  # A terminal sends Ctrl-C to the whole group.
            outcome = self.finish(process, temporary)
            if number == signal.SIGKILL:
                self.assertEqual(outcome.code, -signal.SIGKILL)
            else:
                self.assertIn("interrupted", (outcome.output + outcome.errors).lower())
                self.assertNotIn("crashed", outcome.output)

        self.for_each(itertools.product([signal.SIGINT, signal.SIGTERM, signal.SIGKILL], TIMES), check)

    def test_a_program_that_cannot_start_is_refused(self):
        plain = self.new_script("print('hello')\n", "plain.py")
        plain.chmod(0o644)
        cases = {
            ("no-such-program",): "Cannot start no-such-program: there is no such program in PATH or in /",
            ("./missing",): "Cannot start ./missing: there is no such file.",
            ("python3 raft.py",): "Give its arguments separately",
            (sys.executable, "missing.py"): "Cannot start missing.py: there is no such file in /",
            (self.scratch,): "it is a directory, not a program.",
            (plain,): f"the file is not executable. Run 'chmod +x {plain}'",
            (self.new_script("print('hello')\n"),): "it does not begin with a #! line",
            (self.new_script("#!/bin/sh\r\n"),): "Save the file with Unix line endings.",
            (self.new_script("#!/no/such/shell\n"),): "its #! line names /no/such/shell, which does not exist.",
            (self.new_script("#!/bin/sh\n"),): "run.sh ended before it answered init: exit status 0.",
            (sys.executable, self.new_script("def f(", "bad.py")): "SyntaxError: '(' was never closed (bad.py:1).",
        }

        def check(case):
            self.assertIn(cases[case[0]], self.refusal(case[0], *case[1]))

        self.for_each(itertools.product(cases, TIMES), check)

    def test_a_program_that_does_not_answer_init_is_refused(self):
        cases = {
            "exec sleep 1000": "run.sh did not read init from its standard input within 10 s.",
            "cat >/dev/null": "flush standard output after each message.",
            "printf '{}'; cat >/dev/null": "does not end with a line break",
        }

        def check(script):
            self.assertIn(cases[script], self.refusal([self.new_script(f"#!/bin/sh\n{script}\n")]))

        self.for_each(cases, check, at_once=3)


class StartTest(NodeTest):
    def test_a_slow_start_takes_none_of_the_runs_time(self):
        outcome = self.play_until_failure([*MISFIT, "start", "works", "0.1", *EXITS], *REAL_TIME)
        self.assertEqual([line.get("t", 0) for line in outcome.trace if line.get("text") == "has started"], [0] * 3)

    def test_each_server_has_its_own_directory_without_the_users_data(self):
        directory = self.new_directory()
        (directory / "code").mkdir()
        (directory / "data").mkdir()
        for name in ["misfit.py", "node.py", "primary.py"]:
            (directory / "code" / name).write_text((PROGRAMS / name).read_text())
        for name in ["saved", "state.json", "data/n0.json", "config.json"]:
            (directory / name).touch()
        arguments = ["code/misfit.py", "start", "lists_directory", *EXITS]
        (directory / "run").write_text(f"#!/bin/sh\nexec {shlex.join([sys.executable, '-B', '-S', *arguments])}\n")
        (directory / "run").chmod(0o755)
        before = sorted(directory.rglob("*"))

        def check(case):
            command, time = case
            outcome = self.play_until_failure(command, *time, directory=directory)
            self.assertEqual(outcome.prints, ["finds ['code', 'config.json', 'run']"] * 3)

        cases = [(["./run"], REAL_TIME), (["run"], TIMES[0]), ([sys.executable, "-B", *arguments], TIMES[0])]
        self.for_each(cases, check, at_once=3)
        self.assertEqual(sorted(directory.rglob("*")), before)

    @unittest.skipUnless(HAS_VIRTUAL_TIME, "virtual time needs Linux on x86-64")
    def test_a_program_that_hangs_only_in_virtual_time_runs_in_real_time(self):
        summary = self.run_plain([], "--json", *self.short_case([*MISFIT, "init", "polls"])).summary
        self.assertEqual((summary["failures"], summary["exact"]), (0, False))
        self.assertIn("works in real time but not in virtual time", summary["inexact_reason"])
