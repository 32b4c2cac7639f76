"""The register files of release 0.0.1 are imported. Needs build/native."""

import fcntl
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import redis

from cluster import PATIENCE_SECONDS, RegisterProcess, free_ports, unpack_directory, wait_until

FIXTURES = Path(__file__).resolve().parent / "9676fd3"
PROGRAM = Path(__file__).resolve().parents[2] / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
LATEST = {"value": 'latest "é"\n', "timestamp": 3, "writer": 1}


class RegisterFileTest(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.ports = free_ports(3)

    def start(self, server: int, options: str = "") -> RegisterProcess:
        return RegisterProcess(PROGRAM, self.directory, server, self.ports, options)

    def found_without(self, absent: int, server: int) -> RegisterProcess:
        return self.start(server, f"--found-without {absent}")

    def add_files(self) -> None:
        for path in FIXTURES.glob("paxoscope-register-*.json"):
            shutil.copy(path, self.directory)

    def test_value_timestamp_and_sessions_are_imported(self) -> None:
        self.add_files()
        with self.found_without(1, 3) as third, self.found_without(1, 2):
            self.assertEqual(third.read(), LATEST)
            self.assertEqual(third.write("new")["timestamp"], 4)
            status = json.loads(third.request("GET", "/status")[1])
            self.assertEqual((status["timestamp"], status["answered"], status["incarnation"]), (4, 2, 2))
        with self.found_without(3, 1) as first, self.start(2):
            self.assertTrue(first.write("first", client=7, number=1)["repeated"])
            self.assertEqual(first.read()["value"], "new")
        for path in FIXTURES.glob("paxoscope-register-*.json"):
            self.assertEqual((self.directory / path.name).read_bytes(), path.read_bytes())

    def test_an_interrupted_import_is_repeated(self) -> None:
        self.add_files()
        self.ports = self.ports[:1]
        # A crash before the first write leaves a directory with an empty log.
        (self.directory / "paxoscope-register-1").mkdir()
        (self.directory / "paxoscope-register-1/0000000000000001-0000000000000001.log").touch()
        for _ in range(3):
            with self.start(1):
                pass
        with self.start(1) as server:
            self.assertEqual(server.read(), LATEST)
        (self.directory / "paxoscope-register-1.json").unlink()
        with self.start(1) as server:
            self.assertEqual(server.read(), LATEST)

    def test_a_directory_without_a_value_gets_the_latest_of_the_files(self) -> None:
        with self.found_without(1, 2) as second, self.found_without(1, 3):
            self.assertIsNone(second.read()["value"])
        self.add_files()
        with self.start(3) as third, self.start(2):
            self.assertEqual(third.read()["value"], LATEST["value"])

    def test_a_later_write_wins_although_its_timestamp_is_lower(self) -> None:
        with self.found_without(1, 2) as second, self.found_without(1, 3):
            second.read()
        with self.found_without(2, 1) as first, self.start(3):
            self.assertEqual(first.write("later")["timestamp"], 1)
        self.add_files()
        with self.start(2) as second, self.start(3) as third:  # Server 2 missed that write.
            self.assertEqual(second.read()["value"], "later")
        self.assertIn("paxoscope-register-3.json is not used", third.errors)

    def test_a_directory_of_94a3fe2_keeps_its_keys(self) -> None:
        unpack_directory(FIXTURES.parent / "94a3fe2/data-register.json", self.directory)
        self.add_files()
        clients = free_ports(1)[0]
        with self.start(1, f"--data d1 --clients {clients}") as first, self.start(2, "--data d2"):
            self.assertEqual(first.read()["value"], LATEST["value"])
            self.assertEqual(redis.Redis("127.0.0.1", clients).get("plain"), b"overwritten")

    def test_a_damaged_or_locked_file_stops_the_server(self) -> None:
        path = self.directory / "r.json"
        whole = (FIXTURES / "paxoscope-register-1.json").read_text()
        command = [str(PROGRAM), *f"serve-register --id 1 --peers 1={self.ports[0]} --file {path}".split()]
        for content in ("", whole[:-10], "[]", whole.replace('"timestamp":3', '"timestamp":-3')):
            path.write_text(content)
            result = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_SECONDS)
            self.assertEqual((result.returncode, path.read_text()), (2, content))
            self.assertIn("was left as it is", result.stderr)
        path.write_text(whole)
        with open(f"{path}.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            result = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_SECONDS)
        self.assertIn("is in use by another server", result.stderr)
        self.assertFalse(Path(f"{path}.d").exists())

    def test_quorum_sizes_and_local_reads_take_effect(self) -> None:
        with self.found_without(1, 3) as third, self.found_without(1, 2):
            third.read()
        self.add_files()
        with self.start(3, "--read-local --timeout-ms 200") as alone:
            self.assertEqual(json.loads(alone.request_in_time("GET", "/register")[1])["value"], "stale")
            self.assertEqual(alone.request("GET", "/health")[0], 503)
        sizes = "--write-quorum 3 --found-without 3 --data"
        with self.start(1, f"{sizes} d1 --timeout-ms 200") as first, self.start(2, f"{sizes} d2"):
            # A write that times out before its query has ended has no effect. One that succeeds lacks this key.
            wait_until(lambda: first.write("two are too few")["may_take_effect"])
        with self.start(1, "--read-quorum 1 --write-quorum 2 --data new") as refused:
            self.assertEqual(refused.process.wait(PATIENCE_SECONDS), 2)
        self.assertIn("must exceed the number of servers", refused.errors)
