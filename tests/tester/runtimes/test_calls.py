"""Each kind of wait gives the result that Linux gives, after the right amount of virtual time."""

import json
import sys

from runs import PROGRAMS, RuntimeTest

# The result of each probe in programs/probes.py, and its duration in milliseconds.
WAITS = {
    "select_on_a_pipe": ([0, 1], 40),
    "poll_on_a_pipe": ([0, 1], 40),
    "epoll_on_a_pipe": ([0, 1], 40),
    "eventfd": (7, 20),
    "timerfd": ([1, 2, []], 100),
    "posix_timer": (0, 20),
    "write_to_a_full_pipe": ([300_000, 300_000], 20),
    "socket_pair": ("hello", 20),
    "file_lock": (None, 20),
    "signal_ends_each_wait": (["interrupted"], 120),
    "ignored_signal_ends_no_wait": (0, 40),
    "signal_from_a_thread_reaches_the_main_thread": ("interrupted", 20),
    "sigtimedwait": ([None, True], 40),
    "child_process": ([True, 3], 20),
    "killed_children": ([True, -15, True, -9], 40),
    "exec_from_a_thread": (4, 20),
    "main_thread_ends_first": (5, 20),
    "semaphore_between_processes": ([True, True], 20),
    "bad_arguments": (["EFAULT", "EINVAL", "EFAULT", "EBADF", "ESRCH"], 0),
}
BUSY_LOOPS = ["busy_clock", "busy_poll", "busy_yield", "busy_sleep", "busy_with_a_lock", "busy_pair_of_threads"]


class Calls(RuntimeTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        runs = [cls.finish(cls.start([sys.executable, "-B", PROGRAMS / "probes.py"], "--seed", 1)) for _ in range(2)]
        cls.summary = runs[0].summary
        cls.probes, cls.again = (
            {name: rest for name, *rest in (json.loads(text) for _, text in run.prints("probe"))} for run in runs
        )

    def setUp(self):
        self.assertTrue(self.summary["exact"], self.summary["inexact_reason"])

    def test_waits(self):
        for name, (result, milliseconds) in WAITS.items():
            with self.subTest(name):
                self.assertEqual(self.probes[name][0], result)
                self.assertAlmostEqual(self.probes[name][1], milliseconds + 1, delta=1.1)

    def test_a_busy_loop_lets_time_pass_and_other_threads_run(self):
        for name in BUSY_LOOPS:
            with self.subTest(name):
                self.assertTrue(20 <= self.probes[name][1] <= 40, self.probes[name])

    def test_a_node_sees_one_core_and_is_pinned(self):
        self.assertEqual(self.probes["cores"][0], [[0], True])

    def test_everything_repeats(self):
        self.assertEqual(set(self.probes), {*WAITS, *BUSY_LOOPS, "cores", "noise"})
        self.assertEqual(self.probes, self.again)
