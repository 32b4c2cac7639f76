"""The supervisor's limits, its cleanup, and what it says where it cannot work."""

import ctypes
import errno
import struct
import subprocess
import sys
import time
import uuid
from pathlib import Path

from runs import PATIENCE_S, PYTHON_NODE, RuntimeTest

PTRACE, PRCTL, PROCESS_VM_READV, SECCOMP = 101, 157, 310, 317
FAIL, KILL = 0x50000 | errno.EPERM, 0x80000000  # What a seccomp filter does with a call.
ANSWER_INIT = """
import json, os, sys, time
init = json.loads(input())
body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
"""


def forbidding(*calls, action=FAIL):
    """Returns a function that forbids these system calls in the process that runs it, as a container may."""
    instructions = [(0x20, 0, 0, 0)]  # Load the call's number.
    for call in calls:
        instructions += [(0x15, 0, 1, call), (0x06, 0, 0, action)]  # If it is equal, act.
    instructions.append((0x06, 0, 0, 0x7FFF0000))  # Allow the call.
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *each) for each in instructions))
    libc, long = ctypes.CDLL(None), ctypes.c_long

    def forbid():
        program = struct.pack("HP", len(instructions), ctypes.addressof(code))
        assert libc.prctl(38, long(1), long(0), long(0), long(0)) == 0  # PR_SET_NO_NEW_PRIVS
        assert libc.prctl(22, long(2), program) == 0  # PR_SET_SECCOMP

    return forbid


def processes_with(argument):
    found = []
    for file in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            if argument.encode() in file.read_bytes().split(b"\0"):
                found.append(int(file.parent.name))
        except OSError:
            pass  # The process has ended.
    return found


class Supervisor(RuntimeTest):
    def wait_for(self, condition):
        deadline = time.monotonic() + PATIENCE_S
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)

    def test_falls_back_and_says_what_is_forbidden(self):
        cases = {"ptrace": [PTRACE], "seccomp filters": [SECCOMP, PRCTL]}
        self.environment = self.environment | {"ASAN_OPTIONS": "detect_leaks=0"}  # The leak checker uses ptrace.
        flags = ["--seed", 1]
        processes = [
            self.start(PYTHON_NODE, *flags, env=self.environment, preexec_fn=forbidding(*calls))
            for calls in cases.values()
        ]
        for name, run in zip(cases, [self.finish(process) for process in processes], strict=True):
            with self.subTest(name):
                reason = f"Virtual time cannot work here, because this system forbids {name} (Operation not permitted)."
                self.assertEqual(run.summary["inexact_reason"], reason)
                self.assert_works_in_real_time(run)

    def test_falls_back_if_a_forbidden_call_kills(self):
        environment = self.environment | {"ASAN_OPTIONS": "detect_leaks=0"}
        cases = {"ptrace": PTRACE, "process_vm_readv": PROCESS_VM_READV}
        processes = [
            self.start(PYTHON_NODE, "--seed", 1, env=environment, preexec_fn=forbidding(call, action=KILL))
            for call in cases.values()
        ]
        for name, run in zip(cases, [self.finish(process) for process in processes], strict=True):
            with self.subTest(name):
                self.assertIn(f"forbids {name} (it kills a process that tries).", run.summary["inexact_reason"])
                self.assert_works_in_real_time(run)

    def test_no_process_survives_when_paxoscope_is_killed(self):
        mark = uuid.uuid4().hex
        # A grandchild in a session of its own, which ignores SIGTERM and has no parent left.
        orphan = """
if os.fork() == 0:
    os.setsid()
    if os.fork() == 0:
        os.execv("/bin/sh", ["sh", "-c", "trap '' TERM HUP; while :; do sleep 1; done", sys.argv[1] + "-orphan"])
    os._exit(0)
time.sleep(1)
while True: pass
"""
        with self.start([sys.executable, "-c", ANSWER_INIT + orphan, mark], stderr=subprocess.DEVNULL) as process:
            try:
                self.wait_for(lambda: len(processes_with(f"{mark}-orphan")) >= 3)
            finally:
                process.kill()
        self.wait_for(lambda: not processes_with(mark) and not processes_with(f"{mark}-orphan"))

    def test_output_larger_than_a_pipe_does_not_block(self):
        flood = "import os, runpy, sys; os.write(2, (b'x' * 999 + b'\\n') * 1500); "
        node = [sys.executable, "-c", flood + "runpy.run_path(sys.argv[1])", PYTHON_NODE[-1]]
        run = self.finish(self.start(node, "--seed", 1))
        self.assertTrue(run.summary["exact"], run.summary["inexact_reason"])
        self.assertEqual(run.failures, [])
        self.assertGreater(run.answered, 0)
