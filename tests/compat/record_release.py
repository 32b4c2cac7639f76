#!/usr/bin/python3
"""Writes the fixtures of a release: record_release.py SOURCE OUTPUT

SOURCE is a checkout of the release with build/native and build/web built. Run this once per release and commit OUTPUT.
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import interface
import layout
from cluster import PROTOCOLS, SERVER_IDS, Cluster, pack_directory

HERE = Path(__file__).resolve().parent
VALUES_BEFORE_SNAPSHOT = {b"plain": b"value", b"empty": b"", b"bin\0\r\n\xff": bytes(range(256)), "ключ".encode(): b"1"}
VALUES_AFTER_SNAPSHOT = {b"plain": b"overwritten", b"late": b"only in the log"}
COMPACTED_PROTOCOLS = ("raft-both", "omnipaxos", "multipaxos")
LINKED_RUNS = (
    "quorum-loss.toml --seed 7",
    "replace-one.toml",
    "figure-8.toml --without R5.term",
    "steady-replication.toml --protocol multipaxos --until 400ms",
    "vr-view-change.toml",
    "register-inversion.toml",
    "broken/R1.once.toml",
)


def fill(cluster, protocol, output):
    """Writes keys, a session and a snapshot. Returns the commands, with their replies, that read all of it back."""
    for key, value in VALUES_BEFORE_SNAPSHOT.items():
        cluster.call("SET", key, value)
    checks = []
    if protocol != "register":
        session = str(cluster.call("SESSION"))
        cluster.call("ONCE", session, 1, "INCRBY", "counter", 41)
        checks += [(b"GET", b"counter")]  # The session itself cannot be read back: it expires after an hour.
        cluster.call("SET", "filler", "")
        while protocol in COMPACTED_PROTOCOLS and any(cluster.info(one)["log_begins"] in "01" for one in SERVER_IDS):
            cluster.call("SET", "filler", "x" * 500_000)
        cluster.call("DEL", "filler")
        snapshots = [cluster.call("SNAPSHOT", server=server) for server in SERVER_IDS]
        if protocol == "raft-both":
            shutil.copy(snapshots[0].decode(), output / "snapshot.state")
        # The release accepts this counter; replaying its log must give the same result under stricter parsing.
        cluster.call("SET", "padded", "007")
        cluster.call("ONCE", cluster.call("SESSION"), 1, "INCR", "padded")
        checks += [(b"GET", b"filler"), (b"GET", b"padded")]
    for key, value in VALUES_AFTER_SNAPSHOT.items():
        cluster.call("SET", key, value)
    checks += [(b"GET", key) for key in VALUES_BEFORE_SNAPSHOT | VALUES_AFTER_SNAPSHOT]
    return [
        {"words": [word.decode("latin-1") for word in words], "reply": repr(cluster.call(*words))} for words in checks
    ]


def record_servers(program, output):
    replies = {}
    for protocol in PROTOCOLS:
        with tempfile.TemporaryDirectory() as scratch:
            with Cluster(program, Path(scratch), protocol) as cluster:
                replies[protocol] = fill(cluster, protocol, output)
            pack_directory(Path(scratch), output / f"data-{protocol}.json")
    return replies


def record_links(program, source):
    """Returns links to built-in scenarios, to a scenario of one's own and to practice runs, and where each leads."""
    def json_lines(*arguments):
        return [json.loads(line) for line in interface.output_of(program, *arguments, "--json").splitlines()]

    links = [json_lines("run", *f"{source}/scenarios/{run}".split(), "--print-link")[0]["link"] for run in LINKED_RUNS]
    links += [question["link"] for question in json_lines("exam", "--count", "4") if question.get("link")]
    summaries = {link: json_lines("run", "--link", link)[0] for link in links}
    keys = ("protocol", "events", "time_us", "servers")
    return {link: {key: summary[key] for key in keys} for link, summary in summaries.items()}


def record_library_files(source, output):
    """Builds record_library.cpp against the release and runs it. It prints exam codes."""
    with tempfile.TemporaryDirectory() as scratch:
        build = source / "build/native"
        includes = [f"-I{path}" for path in (source, source / "core", source / "build/fetched/imgui-1.86")]
        libraries = ["-Wl,--start-group", *build.rglob("lib*.a"), "-Wl,--end-group", "-lssl", "-lcrypto"]
        command = ["g++", "-std=c++20", *includes, HERE / "record_library.cpp", *libraries]
        subprocess.run([*command, "-o", f"{scratch}/record"], check=True)
        return subprocess.run([f"{scratch}/record", output], check=True, capture_output=True, text=True).stdout.split()


def main(source, output):
    program = source / "build/native/paxoscope"
    output.mkdir(exist_ok=True)
    codes = record_library_files(source, output)
    javascript = subprocess.check_output(["node", HERE / "javascript.mjs", source / "build/web"])
    files = {
        "interface": interface.describe(source, source / "build/native"),
        "javascript": json.loads(javascript),
        "layout": layout.describe(source),
        "links": record_links(program, source),
        "exam-codes": {code: exam_score(program, code) for code in codes},
        "replies": record_servers(program, output),
    }
    for name, content in files.items():
        (output / f"{name}.json").write_text(json.dumps(content, indent=1) + "\n")
    for name in ("raft-five-logs", "omni-links-fail", "paxos-roles", "duplicate-command"):
        shutil.copy(source / f"scenarios/{name}.toml", output)


def exam_score(program, code):
    """Returns the first "N of M" that checking a result code prints."""
    return re.search(r"\d+ of \d+", interface.output_of(program, "exam", "--check", code))[0]


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
