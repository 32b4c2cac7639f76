"""What the recorded releases offered still exists, and what they stored still opens. Needs build/native."""

import functools
import json
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

import interface
import layout
from cluster import PATIENCE_SECONDS, PROTOCOLS, SERVER_IDS, Cluster, unpack_directory
from record_release import VALUES_BEFORE_SNAPSHOT, exam_score, trace_verdicts

SOURCE = Path(__file__).resolve().parents[2]
BUILD = SOURCE / "build/native"
PROGRAM = BUILD / "paxoscope"


@functools.cache
def current_interface():
    return interface.describe(SOURCE, BUILD)


class ReleaseChecks:
    """The tests of one release, whose fixtures are in `directory`."""

    def fixture(self, name):
        return json.loads((self.directory / f"{name}.json").read_text())

    def test_flags_keys_routes_and_headers_still_exist(self):
        for section, released in self.fixture("interface").items():
            with self.subTest(section):
                self.assertEqual(sorted(set(released) - set(current_interface()[section])), [])

    def test_stored_fields_keep_their_order(self):
        self.assertEqual(layout.changes(self.fixture("layout"), layout.describe(SOURCE)), [])

    def test_a_reordered_field_is_noticed(self):
        header = (SOURCE / "core/node/host/hello.h").read_text()
        with tempfile.TemporaryDirectory() as scratch:
            Path(scratch, "core/node/host").mkdir(parents=True)
            Path(scratch, "core/node/host/hello.h").write_text(header.replace("m.seed, m.cluster", "m.cluster, m.seed"))
            reordered = layout.describe(Path(scratch))
        released = {"node: fields Hello": self.fixture("layout")["node: fields Hello"]}
        self.assertIn("version cluster seed", layout.changes(released, reordered)[0])

    def test_data_directories_open_whole(self):
        for protocol in PROTOCOLS:
            with self.subTest(protocol), tempfile.TemporaryDirectory() as scratch:
                unpack_directory(self.directory / f"data-{protocol}.json", Path(scratch))
                with Cluster(PROGRAM, Path(scratch), protocol) as cluster:
                    self.assertEqual(cluster.call("SET", "new", "write"), b"OK")
                    for server in SERVER_IDS:
                        for check in self.fixture("replies")[protocol]:
                            words = [word.encode("latin-1") for word in check["words"]]
                            self.assertEqual(repr(cluster.call(*words, server=server)), check["reply"], words)

    def test_a_snapshot_restores(self):
        with tempfile.TemporaryDirectory() as scratch:
            restore = ["--restore", self.directory / "snapshot.state"]
            with Cluster(PROGRAM, Path(scratch), "raft-both", restore) as cluster:
                # The snapshot travels through the log after the cluster has started.
                deadline = time.monotonic() + PATIENCE_SECONDS
                while cluster.call("GET", "plain") is None and time.monotonic() < deadline:
                    time.sleep(0.05)
                for key, value in VALUES_BEFORE_SNAPSHOT.items():
                    self.assertEqual(cluster.call("GET", key), value)
                self.assertEqual(cluster.call("GET", "counter", server=2), b"41")

    def test_links_open_at_the_same_moment(self):
        for link, expected in self.fixture("links").items():
            result = subprocess.run([PROGRAM, "run", "--link", link, "--json"], capture_output=True, text=True)
            summary = json.loads(result.stdout)
            self.assertEqual({key: summary[key] for key in expected}, expected, link)

    def test_exam_codes_keep_their_scores(self):
        for code, score in self.fixture("exam-codes").items():
            self.assertEqual(exam_score(PROGRAM, code), score, code)

    def test_scenario_and_lesson_files_still_pass(self):
        for path in sorted(self.directory.glob("*.toml")):
            arguments = ["lesson", "--seeds", "1"] if "[lesson]" in path.read_text() else ["run"]
            result = subprocess.run([PROGRAM, *arguments, path], capture_output=True, text=True)
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)


class Release002Test(ReleaseChecks, unittest.TestCase):
    directory = SOURCE / "tests/compat/94a3fe2"


class Release010Test(ReleaseChecks, unittest.TestCase):
    directory = SOURCE / "tests/compat/6f9e6d80"

    def test_traces_open_whole(self):
        with tempfile.TemporaryDirectory() as scratch:
            unpack_directory(self.directory / "traces.json", Path(scratch))
            for files, released in self.fixture("trace-verdicts").items():
                current = trace_verdicts(PROGRAM, scratch, files)
                self.assertEqual(current["events"], released["events"], files)
                self.assertLessEqual(set(released["holds"]), set(current["holds"]), files)
