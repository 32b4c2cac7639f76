#!/usr/bin/python3
"""Writes the fixtures of a release: record_release.py SOURCE OUTPUT

SOURCE is a checkout of the release with build/native and build/web built. Run this once per release and commit OUTPUT.
"""

import contextlib
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import interface
import layout
import redis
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
        # Replaying the log must accept or refuse this counter as the release did: 0.0.2 accepts it, later ones do not.
        cluster.call("SET", "padded", "007")
        with contextlib.suppress(redis.ResponseError):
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
        lines = interface.output_of(program, *arguments, "--json").splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    links = [json_lines("run", *f"{source}/scenarios/{run}".split(), "--print-link")[0]["link"] for run in LINKED_RUNS]
    links += [question["link"] for question in json_lines("exam", "--count", "4") if question.get("link")]
    summaries = {link: json_lines("run", "--link", link)[0] for link in links}
    keys = ("protocol", "events", "time_us", "servers")
    return {link: {key: summary[key] for key in keys} for link, summary in summaries.items()}


def record_traces(program, source, output):
    """Writes the traces of three servers, and of a simulation in each format. Returns what checking them reports."""
    with tempfile.TemporaryDirectory() as scratch:
        traces = Path(scratch, "traces")
        traces.mkdir()
        with Cluster(program, Path(scratch), "raft-both", trace_directory=traces) as cluster:
            for server in SERVER_IDS:
                cluster.call("SET", "x", server, server=server)
                cluster.call("GET", "x", server=server)
            cluster.stop()
        groups = [" ".join(sorted(path.name for path in traces.iterdir()))]
        for trace_format in ("paxoscope", "etcd", "live"):
            groups.append(f"{trace_format}.jsonl")
            run = [source / "scenarios/raft-snapshot.toml", "--trace-format", trace_format]
            interface.output_of(program, "run", *run, "--trace", traces / groups[-1])
        pack_directory(traces, output / "traces.json")
        return {group: trace_verdicts(program, traces, group) for group in groups}


def trace_verdicts(program, directory, files):
    """Returns the number of events in a recording, and the checks that hold."""
    report = json.loads(subprocess.check_output([program, "check-trace", *files.split(), "--json"], cwd=directory))
    holding = [check["check"] for check in report["checks"] if check["result"] == "holds"]
    return {"events": report["events"], "holds": holding}


def run_against_release(source, program, argument):
    """Builds one of this directory's programs against the release, runs it and returns its output."""
    with tempfile.TemporaryDirectory() as scratch:
        build = source / "build/native"
        includes = [f"-I{source / path}" for path in (".", "core", "core/compat", "build/fetched/imgui-1.86")]
        libraries = ["-Wl,--start-group", *build.rglob("lib*.a"), "-Wl,--end-group", "-lssl", "-lcrypto"]
        command = ["g++", "-std=c++20", *includes, HERE / program, *libraries]
        subprocess.run([*command, "-o", f"{scratch}/record"], check=True)
        return subprocess.run([f"{scratch}/record", argument], check=True, capture_output=True, text=True).stdout


def main(source, output):
    program = source / "build/native/paxoscope"
    output.mkdir(exist_ok=True)
    codes = run_against_release(source, "record_library.cpp", output).split()
    run_against_release(source, "record_storage_file.cpp", output / "storage-reconfigured.bin")
    javascript = subprocess.check_output(["node", HERE / "javascript.mjs", source / "build/web"])
    files = {
        "interface": interface.describe(source, source / "build/native"),
        "javascript": json.loads(javascript),
        "layout": layout.describe(source),
        "links": record_links(program, source),
        "exam-codes": {code: exam_score(program, code) for code in codes},
        "trace-verdicts": record_traces(program, source, output),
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
