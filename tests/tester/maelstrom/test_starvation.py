"""In real time, a node that gets no processor is not blamed for it. SIGSTOP imitates a machine that is too busy."""

import contextlib
import os
import signal
import sys
import time
import unittest

from command import EXITS, MISFIT, REAL_TIME, NodeTest

STARVATION_S = 13  # Longer than the 10 s in which a node must answer init or read its input.


@unittest.skipUnless(sys.platform == "linux", "only Linux reports the state of each thread")
class StarvationTest(NodeTest):
    def play_starved(self, when):
        """Keeps the first nodes that stop themselves waiting, and lets any later ones continue at once."""
        stopped = self.new_directory()
        command = [*MISFIT, when, "is_starved", stopped, *EXITS]
        process, temporary = self.start([], "--json", *self.long_case(command), *REAL_TIME)

        def continue_nodes():
            for node in stopped.iterdir():
                with contextlib.suppress(ProcessLookupError):
                    os.kill(int(node.name), signal.SIGCONT)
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
