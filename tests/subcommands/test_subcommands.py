"""Runs every subcommand once, with $PAXOSCOPE_PROGRAM or build/native/paxoscope.

The test programs link only parts of the command, so they cannot show faults that arise from linking all of it, such as
two types of the same name.
"""

import re
import signal
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path

from real_servers import PATIENCE_SECONDS, PROGRAM, SOURCE, reserve_port

HAND_INS = "SOURCE/tests/teaching/assignment/format-1/raft-figure-8.txt"
# The arguments of each subcommand that ends by itself, and its exit code.
FINITE = {
    "run": ("SOURCE/scenarios/quorum-loss.toml --print-link --trace trace.jsonl", 0),
    "list": ("", 0),
    "open": ("no-such-scenario", 2),  # test_open.py lets it serve.
    "fuzz": ("--seeds 1", 0),
    "test": ("--replay SOURCE/scenarios/quorum-loss.toml", 2),  # tests/tester/go runs it with Go.
    "explore": ("SOURCE/scenarios/raft-one-entry.toml --goal violation --without R1.once --until 1ms --timers 2", 0),
    "exam": ("--count 2 --sheet exam.html", 0),
    "solve": ("logs SOURCE/tests/fuzz/corpus/solve/raft.txt", 0),
    "mark": (f"--assignment {HAND_INS} {HAND_INS}", 0),
    "table": ("--protocol raft --seeds 1", 0),
    "rules": ("--pages .", 0),
    "lesson": ("SOURCE/scenarios/raft-one-entry.toml --seeds 1", 0),
    "bench": ("--quick", 0),
    "check-history": ("--model register SOURCE/tests/fuzz/corpus/history/register.jsonl", 1),
    "check-trace": ("SOURCE/tests/fuzz/corpus/trace/election.jsonl --json", 0),
    "certificates": ("pki 127.0.0.1", 0),
    "cluster": ("--port 0", 2),  # test_live_view.cpp runs these two.
    "watch": ("--peers 7101 --page off", 2),
}
SERVERS = ("serve", "serve-register")
SANITIZER_REPORT = re.compile(r"Sanitizer|runtime error")


class SubcommandTest(unittest.TestCase):
    def setUp(self):
        self.directory = self.enterContext(tempfile.TemporaryDirectory())

    def test_every_subcommand_is_covered(self):
        text = subprocess.run([PROGRAM, "--help"], capture_output=True, text=True).stdout
        listed = re.findall(r"(?m)^  ([a-z][a-z-]+) ", text.partition("Subcommands:")[2])
        self.assertCountEqual(listed, [*FINITE, *SERVERS])

    def test_finite_subcommands(self):
        for name, (arguments, exit_code) in FINITE.items():
            with self.subTest(name):
                words = [word.replace("SOURCE", str(SOURCE)) for word in arguments.split()]
                result = subprocess.run([PROGRAM, name, *words], cwd=self.directory, capture_output=True, text=True)
                self.assertNotRegex(result.stderr, SANITIZER_REPORT)
                self.assertEqual(result.returncode, exit_code, result.stdout + result.stderr)

    def test_lesson_notes_a_letter_that_may_be_a_server(self):
        text = 'summary = "See Appendix B."\n' + (SOURCE / "scenarios/raft-one-entry.toml").read_text()
        for head, is_noted in (("", True), ("marks_servers = true\n", False)):
            Path(self.directory, "lesson.toml").write_text(head + text)
            command = [PROGRAM, "lesson", "lesson.toml", "--seeds", "1"]
            result = subprocess.run(command, cwd=self.directory, capture_output=True, text=True, check=True)
            self.assertEqual("'Appendix B' may be a server" in result.stdout, is_noted, result.stdout)

    def test_lesson_warns_of_a_letter_that_gets_a_name_after_a_preposition(self):
        text = 'summary = "Written in C."\n' + (SOURCE / "scenarios/raft-one-entry.toml").read_text()
        Path(self.directory, "lesson.toml").write_text(text.replace("[cluster]", '[cluster]\nnames = "S1"'))
        command = [PROGRAM, "lesson", "lesson.toml", "--seeds", "1"]
        result = subprocess.run(command, cwd=self.directory, capture_output=True, text=True, check=True)
        self.assertIn("warning: 'in C' is shown as 'in S3'", result.stdout)

    def test_lesson_without_emphasis_fails_on_its_pictures_only_if_strict(self):
        command = [PROGRAM, "lesson", SOURCE / "scenarios/released/raft-figure-8.toml", "--seeds", "1"]
        for flags, exit_code in (([], 0), (["--strict"], 1)):
            result = subprocess.run(command + flags, capture_output=True, text=True)
            self.assertIn("but the picture", result.stdout)
            self.assertEqual(result.returncode, exit_code, result.stdout)

    def test_real_servers_refuse_pbft_before_they_create_anything(self):
        for arguments in ("serve --id 1 --peers 1=7001 --data data", "cluster"):
            command = [PROGRAM, *arguments.split(), "--protocol", "pbft"]
            result = subprocess.run(command, cwd=self.directory, capture_output=True, text=True)
            self.assertEqual(result.returncode, 2)
            self.assertIn("pbft runs only in the simulator", result.stderr)
        self.assertEqual(list(Path(self.directory).iterdir()), [])

    def test_servers_start_and_stop(self):
        for name in SERVERS:
            with self.subTest(name):
                peer, clients, page = (reserve_port(self) for _ in range(3))
                arguments = f"--id 1 --peers 1={peer} --clients {clients} --page {page} --data {name}".split()
                output = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True}
                with subprocess.Popen([PROGRAM, name, *arguments], cwd=self.directory, **output) as server:
                    first_line = server.stdout.readline()
                    with socket.create_connection(("127.0.0.1", clients), timeout=PATIENCE_SECONDS) as client:
                        client.sendall(b"PING\r\n")
                        reply = client.recv(16)
                    server.send_signal(signal.SIGTERM)
                    errors = server.communicate(timeout=PATIENCE_SECONDS)[1]
                self.assertIn(str(clients), first_line, errors)
                self.assertEqual(reply, b"+PONG\r\n")
                self.assertNotRegex(errors, SANITIZER_REPORT)
                self.assertEqual(server.returncode, 0, errors)
