"""What the releases stored still opens. Needs build/native."""

import functools
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import record_release
import stored_names
from cluster import PATIENCE_SECONDS, SERVER_IDS, Cluster, free_ports, unpack_directory, wait_until
from record_release import REGISTER_QUORUMS, STUDENT_NAME, STUDENT_NUMBER, VALUES_AFTER_SNAPSHOT, VALUES_BEFORE_SNAPSHOT

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
# The results of released runs that met a fault which has been corrected since.
CORRECTIONS = json.loads((HERE / "corrections.json").read_text())
# The second linked experiment sets a ballot priority. These protocols have none, so their runs are not ranked.
WITHOUT_PRIORITIES = ("raft", "raft-prevote", "raft-checkquorum", "raft-both", "multipaxos", "multipaxos-quiet", "vr")
UNRANKED_ROW = {
    "outcomes": dict.fromkeys(("recovers", "unstable", "stuck", "unsafe"), 0),
    "worst_seed": 1,
    "downtime_us": dict.fromkeys(("min", "median", "max")),
    "leader_changes": dict.fromkeys(("min", "median", "max")),
}
UNRANKED_ROWS = dict.fromkeys(WITHOUT_PRIORITIES, UNRANKED_ROW)

# The releases share many links and codes, and are all compared with the same build, so each question is asked once.
run_summary = functools.cache(functools.partial(record_release.run_summary, PROGRAM))
exam_report = functools.cache(functools.partial(record_release.exam_report, PROGRAM))


def released_part(current, released):
    """Returns `current` without the keys that later versions have added."""
    if isinstance(current, dict) and isinstance(released, dict) and released:
        return {key: released_part(current[key], value) for key, value in released.items() if key in current}
    if isinstance(current, list) and isinstance(released, list) and len(current) == len(released):
        return list(map(released_part, current, released))
    return current


def erase_wal_after_checkpoint(path):
    """Zeroes all but a WAL file's first two records, as if the others had never reached the disk."""
    content, end = path.read_bytes(), 0
    for _ in range(2):  # core/server/node/files/records.h describes the framing.
        payload_size = int.from_bytes(content[end + 16 : end + 20], "little")
        end += (24 + payload_size + 7) // 8 * 8
    path.write_bytes(content[:end].ljust(len(content), b"\0"))


class ReleaseChecks:
    """The tests of one release, whose fixtures are in `directory`."""

    def fixture(self, name):
        return json.loads((self.directory / f"{name}.json").read_text())

    def unpack(self, name):
        scratch = Path(self.enterContext(tempfile.TemporaryDirectory()))
        unpack_directory(self.directory / f"{name}.json", scratch)
        return scratch

    def assert_succeeds(self, *arguments):
        result = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        return result.stdout

    def test_data_directories_open_whole(self):
        for protocol, checks in self.fixture("replies").items():
            replies = {check["words"][1].encode("latin-1"): check["reply"] for check in checks}
            keys = {key for key, reply in replies.items() if reply != "None"}
            with self.subTest(protocol), Cluster(PROGRAM, self.unpack(f"data-{protocol}"), protocol) as cluster:
                self.assertEqual(cluster.call("SET", "new", "write"), b"OK")
                for server in SERVER_IDS:
                    self.assertEqual({key: repr(cluster.call("GET", key, server=server)) for key in replies}, replies)
                    if protocol != "register":
                        self.assertEqual(set(cluster.call("KEYS", "*", server=server)), {b"new", *keys})

    def test_a_snapshot_restores(self):
        with tempfile.TemporaryDirectory() as scratch:
            restore = ["--restore", self.directory / "snapshot.state"]
            with Cluster(PROGRAM, Path(scratch), "raft-both", restore) as cluster:
                # The snapshot travels through the log after the cluster has started.
                wait_until(lambda: cluster.call("GET", "plain"))
                stored = {key: cluster.call("GET", key, server=2) for key in cluster.call("KEYS", "*")}
                self.assertEqual(stored, VALUES_BEFORE_SNAPSHOT | {b"counter": b"41"})

    def test_links_open_at_the_same_moment(self):
        for link, expected in self.fixture("links").items():
            self.assertEqual(run_summary("--link", link), expected, link)

    def test_exam_codes_keep_their_scores_and_students(self):
        for code, score in self.fixture("exam-codes").items():
            report = exam_report(code)
            self.assertEqual(record_release.exam_score(report), score, code)
            self.assertEqual(STUDENT_NAME in report, code.startswith("PX"), code)
            self.assertEqual(STUDENT_NUMBER in report, "-number" in code, code)

    def test_scenario_and_lesson_files_still_pass(self):
        for path in sorted(self.directory.glob("*.toml")):
            self.assert_succeeds(*(["lesson", "--seeds", "1"] if "[lesson]" in path.read_text() else ["run"]), path)


class ChecksSince010(ReleaseChecks):
    def test_traces_open_whole(self):
        traces = self.unpack("traces")
        for files, released in self.fixture("trace-verdicts").items():
            current = record_release.trace_verdicts(PROGRAM, traces, files)
            current["holds"] = [check for check in released["holds"] if check in current["holds"]]
            self.assertEqual(released_part(current, released), released, files)


class ChecksSince020(ChecksSince010):
    def test_scenarios_with_every_key_end_the_same(self):
        scenarios = self.unpack("scenarios")
        for name, released in self.fixture("scenario-endings").items():
            ending = released | CORRECTIONS["scenario-endings"].get(name, {})
            summary = json.loads(self.assert_succeeds("run", scenarios / name, "--json"))
            self.assertEqual(released_part(summary, ending), ending, name)

    def test_hand_ins_keep_their_marks(self):
        lines = (self.directory / "assignments.txt").read_text().splitlines()
        for line, released in zip(lines, self.fixture("marks"), strict=True):
            self.assertEqual(released_part(record_release.marks(PROGRAM, line), released), released)

    def test_a_server_case_still_passes(self):
        self.assert_server_case_passes("server.case")

    def assert_server_case_passes(self, name):
        with tempfile.TemporaryDirectory() as scratch:
            self.assert_succeeds("fuzz", "--target", "server", "--replay", self.directory / name, "--out", scratch)


class ChecksSince030(ChecksSince020):
    def test_a_sync_mark_still_reveals_lost_records(self):
        # A server ignores a mark that it cannot read, so opening an intact data directory does not test the mark.
        data = self.unpack("data-raft") / "d1"
        erase_wal_after_checkpoint(max(data.glob("*.synced")).with_suffix(".log"))
        clients, page, *ports = map(str, free_ports(2 + len(SERVER_IDS)))
        peers = ",".join(f"{server}={port}" for server, port in zip(SERVER_IDS, ports, strict=True))
        command = [PROGRAM, "serve", "--id", "1", "--peers", peers, "--protocol", "raft", "--data", data]
        command += ["--clients", clients, "--page", page]
        result = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE_SECONDS)
        self.assertNotEqual(result.returncode, 0)
        self.assertIn("records were synced to it, but only the first 2 are intact", result.stderr)

    def test_a_server_case_with_bandwidths_still_passes(self):
        self.assert_server_case_passes("server-bandwidth.case")

    def test_linked_questions_keep_their_answers(self):
        for link, released in self.fixture("solve-answers").items():
            current = record_release.solution_summary(record_release.solution(PROGRAM, link))
            self.assertEqual(released_part(current, released), released, link)


class ChecksSince040(ChecksSince030):
    def test_linked_experiments_keep_their_protocols_seeds_and_results(self):
        links = (self.directory / "experiment-links.txt").read_text().split()
        results = zip(links, self.fixture("experiment-results"), self.corrected_experiments, strict=True)
        for link, released, corrected in results:
            expected = {protocol: row | corrected.get(protocol, {}) for protocol, row in released.items()}
            self.assertEqual(released_part(record_release.experiment_results(PROGRAM, link), expected), expected)


class StoredNamesTest(unittest.TestCase):
    def test_every_key_and_id_is_still_known(self):
        released = json.loads((HERE / "stored-names.json").read_text())
        self.assertEqual(stored_names.losses(released, stored_names.describe(SOURCE, PROGRAM)), [])


class Release001Test(unittest.TestCase):
    """test_register_file.py and tests/library open its other files."""

    directory = HERE / "9676fd3"

    def test_scenario_files_still_pass(self):
        for name in ("quorum-loss", "register", "R1.once"):
            result = subprocess.run([PROGRAM, "run", self.directory / f"{name}.toml"], capture_output=True, text=True)
            self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_links_open_at_the_same_moment(self):
        # The protocol, event, time and decided indexes. The fixture has only the links, so these are a later build's.
        expected = [
            ("omnipaxos", 929, 1_221_409, [30, 29, 30, 29, 29]),
            ("omnipaxos", 40, 221_393, [2, 2, 2]),
            ("raft", 222, 993_939, [1, 1, 1]),
        ]
        for link, moment in zip((self.directory / "links.txt").read_text().split(), expected, strict=True):
            summary = run_summary("--link", link)
            decided = [server["decided"] for server in summary["servers"]]
            self.assertEqual((summary["protocol"], summary["events"], summary["time_us"], decided), moment, link)


class Release002Test(ReleaseChecks, unittest.TestCase):
    directory = HERE / "94a3fe2"


class Release010Test(ChecksSince010, unittest.TestCase):
    directory = HERE / "6f9e6d80"


class Release020Test(ChecksSince020, unittest.TestCase):
    directory = HERE / "a6b796cd"


class Release030Test(ChecksSince030, unittest.TestCase):
    directory = HERE / "4b5bd5d4"


class Release040Test(ChecksSince040, unittest.TestCase):
    directory = HERE / "a58d9801"
    corrected_experiments = (CORRECTIONS["first-experiment"], UNRANKED_ROWS)


class Release050Test(ChecksSince040, unittest.TestCase):
    directory = HERE / "399863af"
    corrected_experiments = ({}, UNRANKED_ROWS)


class ChecksSince060(ChecksSince040):
    def assert_holds(self, cluster, values):
        for server in SERVER_IDS:
            self.assertEqual({key: cluster.call("GET", key, server=server) for key in values}, values)

    def test_a_restored_cluster_opens_whole(self):
        values = VALUES_BEFORE_SNAPSHOT | VALUES_AFTER_SNAPSHOT | {b"counter": b"41"}
        directory = self.unpack("data-restored")
        with Cluster(PROGRAM, directory, "raft-both") as cluster:
            self.assert_holds(cluster, values)
            for server in SERVER_IDS:
                self.assertEqual(set(cluster.call("KEYS", "*", server=server)), set(values))
                # A restored cluster skips many session IDs, and must remember how many.
                session = cluster.call("SESSION", server=server)
                self.assertGreater(session, self.fixture("restored-session")["session"])

    def test_a_register_with_its_own_quorum_sizes_opens_whole(self):
        with Cluster(PROGRAM, self.unpack("data-register-quorums"), None, options=REGISTER_QUORUMS) as cluster:
            self.assertEqual(cluster.call("SET", "new", "write"), b"OK")
            self.assert_holds(cluster, VALUES_BEFORE_SNAPSHOT | VALUES_AFTER_SNAPSHOT | {b"new": b"write"})
            released = self.fixture("register-quorums-reply")
            self.assertEqual(released_part(json.loads(cluster.http("GET", "/register")[1]), released), released)


class Release060Test(ChecksSince060, unittest.TestCase):
    directory = HERE / "6a78ff73"
    corrected_experiments = ({}, UNRANKED_ROWS)


class Release070Test(ChecksSince060, unittest.TestCase):
    directory = HERE / "b8a68595"
    corrected_experiments = ({}, {})
