"""A solution that gets no processor is not blamed for it. SIGSTOP imitates a machine that is too busy."""

import contextlib
import json
import os
import signal
import sys
import time
import unittest

from command import DEEP, CommandTest, load_tests, planted_line, processes_with  # noqa: F401
from layouts import LAB

STARVATION_S = 45  # Longer than the 30 s that a solution may spend in a system call.


@unittest.skipUnless(sys.platform == "linux", "only Linux reports the state of each thread")
class StarvationTest(CommandTest):
    @unittest.skipUnless(DEEP, "part of the deep run")
    def test_only_processor_time_ends_a_starved_loop(self):
        process, temporary = self.start(LAB, "--seeds", 1, "--json", bug="loops")
        stopped = set()

        def stop_the_loop():
            """The run that measures the election timeout comes first, and needs far less processor time."""
            for child in processes_with(f"/raft {temporary}"):
                with contextlib.suppress(OSError), open(f"/proc/{child}/stat") as status:
                    if int(status.read().split()[13]) >= os.sysconf("SC_CLK_TCK") / 2:
                        os.kill(child, signal.SIGSTOP)
                        stopped.add(child)
            return stopped or process.poll() is not None

        with process:
            self.wait_until(stop_the_loop, "the solution did not begin to loop")
            time.sleep(STARVATION_S)
            for child in stopped:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(child, signal.SIGCONT)
            failure = json.loads(process.communicate()[0].splitlines()[0])
        self.assertIn("2 s of processor time", failure["text"])
        self.assertEqual(failure["location"], planted_line("loops"))
