"""Waiting for a processor changes no result. SIGSTOP imitates a machine that is too busy."""

import contextlib
import os
import select
import signal
import sys
import time
import unittest

from command import DEEP, EXITS, HAS_VIRTUAL_TIME, MISFIT, REAL_TIME, TIMES, NodeTest

STARVATION_S = 13  # Longer than the 10 s in which a node must answer init or read its input.
PAUSE_S = 26  # Longer than the 25 s of work that shrinking may do, and the survey's 20 s.


def resume(node_files):
    for node in node_files:
        with contextlib.suppress(OSError):  # The node has ended, or is not waiting yet.
            if node.is_dir():
                os.close(os.open(node / "pipe", os.O_WRONLY | os.O_NONBLOCK))
            else:
                os.kill(int(node.name), signal.SIGCONT)


@unittest.skipUnless(sys.platform == "linux", "only Linux reports the state of each thread")
class StarvationTest(NodeTest):
    def play_starved(self, when):
        """Keeps the first nodes that stop themselves waiting, and lets any later ones continue at once."""
        stopped = self.new_directory()
        command = [*MISFIT, when, "is_starved", stopped, *EXITS]
        process, temporary = self.start([], "--json", *self.long_case(command), *REAL_TIME)

        def continue_nodes():
            resume(stopped.iterdir())
            return process.poll() is not None

        self.wait_until(lambda: any(stopped.iterdir()) or process.poll() is not None, "no node has stopped")
        time.sleep(STARVATION_S)
        self.wait_until(continue_nodes, "the command did not end")
        return self.finish(process, temporary)

    def test_a_starved_node_is_not_called_stuck(self):
        def check(when):
            outcome = self.play_starved(when)
            self.assertEqual(outcome.code, 1, outcome.errors)
            self.assertIn("exit status 3", outcome.failures[0]["text"])

        self.for_each(["start", "request"], check)

    def test_a_node_that_stays_stopped_fails(self):
        failure = self.failure([*MISFIT, "request", "is_starved", self.new_directory()], *REAL_TIME)
        self.assertIn("n0 has not read its standard input", failure["text"])

    def play_paused(self, status, pauses_command, *flags):
        """Pauses a node, and perhaps the command, once the status line shows this text. That line needs a terminal."""
        screen, terminal = os.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        stopped = self.new_directory()
        habit = "is_starved" if "--real-time" in flags else "blocks"
        node = [*MISFIT, "init", habit, stopped, "and", "init", "exits"]
        process, temporary = self.start(node, "--json", *flags, stderr=terminal)
        self.addCleanup(process.kill)
        shown = bytearray()

        def resume_nodes_unless(text):
            nodes = list(stopped.iterdir())  # They are listed first, so no node that follows the text is among them.
            while select.select([screen], [], [], 0)[0]:
                shown.extend(os.read(screen, 4096))
            if text and text in shown:
                return True
            resume(nodes)
            return process.poll() is not None

        self.wait_until(lambda: resume_nodes_unless(status), "the status line did not appear")
        self.assertIsNone(process.poll(), shown)
        if pauses_command:
            process.send_signal(signal.SIGSTOP)
        time.sleep(PAUSE_S)
        process.send_signal(signal.SIGCONT)
        self.wait_until(lambda: resume_nodes_unless(None), "the command did not end")
        return self.finish(process, temporary)

    def test_a_pause_cuts_neither_shrinking_nor_the_survey_short(self):
        def check(case):
            phase, pauses_command, flags = case
            if phase == "shrinking":
                outcome = self.play_paused(b"Searching for a smaller case", pauses_command, "--seed", 1, *flags)
                self.assertEqual(outcome.failures[0]["shrinking"], "finished")
            else:
                flags = ("--no-shrink", "--seeds", 6, "--jobs", 1, *flags)
                outcome = self.play_paused(b"Counting the kinds", pauses_command, *flags)
                self.assertEqual(outcome.summary["survey"]["seeds"], 6)

        cases = [("shrinking", True, flags) for flags in TIMES]
        cases += [("shrinking", False, REAL_TIME), ("survey", True, REAL_TIME), ("survey", False, REAL_TIME)]
        self.for_each(cases, check, at_once=len(cases))

    @unittest.skipUnless(DEEP and HAS_VIRTUAL_TIME, "it needs virtual time and minutes of processor time")
    def test_the_nodes_processor_time_does_cut_shrinking_short(self):
        """Each run takes 15 s of processor time, and shrinking this failure needs more than two runs."""
        node = [*MISFIT, "start", "computes", 3, "and", "request", "answers", '{"type": "TYPE_ok", "value": 99}']
        outcome = self.run_plain(node, "--json", "--seed", 1, "--servers", 5)
        self.assertEqual(outcome.failures[0]["shrinking"], "time-limit")
