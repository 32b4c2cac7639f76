#!/usr/bin/python3
"""Writes the fixtures of a release: record_release.py SOURCE OUTPUT

SOURCE is a checkout of the release with build/native and build/web built. Run this once per release and commit OUTPUT.
"""

import base64
import contextlib
import json
import re
import shutil
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

import layout
import redis
import stored_names
from cluster import PROTOCOLS, SERVER_IDS, Cluster, pack_directory, wait_until

HERE = Path(__file__).resolve().parent
VALUES_BEFORE_SNAPSHOT = {b"plain": b"value", b"empty": b"", b"bin\0\r\n\xff": bytes(range(256)), "ключ".encode(): b"1"}
VALUES_AFTER_SNAPSHOT = {b"plain": b"overwritten", b"late": b"only in the log"}
REGISTER_QUORUMS = ("--read-quorum", "1", "--write-quorum", "3")
COMPACTED_PROTOCOLS = ("raft-both", "omnipaxos", "multipaxos")
LINKED_RUNS = (
    "quorum-loss.toml --seed 7",
    "replace-one.toml",
    "figure-8.toml --without R5.term",
    "steady-replication.toml --protocol multipaxos --until 400ms",
    "vr-view-change.toml",
    "register-inversion.toml",
    "broken/R1.once.toml",
    "raft-one-entry.toml",
    "byzantine-raft.toml",
    "byzantine-equivocation.toml",
    "three-phase-commit.toml",
)
ACTIONS = base64.urlsafe_b64encode(b"12 crash A\n20 restart A\n").decode().rstrip("=")
# The two editions of these lessons run differently.
EDITION_LINKS = [
    f"#v1/{lesson}?at=60&e={edition}&d={ACTIONS}"
    for lesson in ("raft-one-entry/raft", "omni-election/omnipaxos")
    for edition in (1, 2)
]
# 0.4.0 added these actions.
NEWER_ACTIONS = base64.urlsafe_b64encode(b"20 priority C 5\n30 flap A-B 50ms\n60 reconfigure A,B,C,D read 3 write 2\n")
NEWER_ACTIONS_LINK = f"#v1/replace-one/omnipaxos?at=900&d={NEWER_ACTIONS.decode().rstrip('=')}"
STUDENT_NAME, STUDENT_NUMBER = "Student Ö", "s-1001"  # As in record_library.cpp.


def output_of(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout


def key_paths(value, prefix=""):
    """Returns the path of every key in a document, such as `.step[].do`."""
    if isinstance(value, list):
        return {path for item in value for path in key_paths(item, prefix + "[]")}
    if isinstance(value, dict):
        children = {f"{prefix}.{key}": item for key, item in value.items()}
        return set(children).union(*(key_paths(item, path) for path, item in children.items()))
    return set()


def begin_transaction(cluster, key):
    """Returns a connection that watches `key`, and has queued a write of it."""
    connection = cluster.connect(1)
    for words in (("WATCH", key), ("MULTI",), ("SET", key, "by the transaction")):
        connection.send_command(*words)
        connection.read_response()
    return connection


def fill(cluster, protocol, output):
    """Writes keys, a session, watches and a snapshot. Returns the commands and replies that read all of it back."""
    for key, value in VALUES_BEFORE_SNAPSHOT.items():
        cluster.call("SET", key, value)
    checks = []
    if protocol != "register":
        session = str(cluster.call("SESSION"))
        cluster.call("ONCE", session, 1, "INCRBY", "counter", 41)
        checks += [(b"GET", b"counter")]  # The session itself cannot be read back: it expires after an hour.
        transactions = [begin_transaction(cluster, key) for key in ("kept", "changed")]
        cluster.call("SET", "filler", "")
        while protocol in COMPACTED_PROTOCOLS and any(cluster.info(one)["log_begins"] in "01" for one in SERVER_IDS):
            cluster.call("SET", "filler", "x" * 500_000)
        cluster.call("DEL", "filler")
        snapshots = [cluster.call("SNAPSHOT", server=server) for server in SERVER_IDS]
        if protocol == "raft-both":
            shutil.copy(snapshots[0].decode(), output / "snapshot.state")
        # Replaying these entries gives the same state only if the snapshot's watched keys are restored.
        cluster.call("SET", "changed", "by another client")
        for connection, reply in zip(transactions, ([b"OK"], None), strict=True):
            connection.send_command("EXEC")
            assert connection.read_response() == reply
        checks += [(b"GET", b"kept"), (b"GET", b"changed")]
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
            # A server that grants leases stores its promise.
            options = ["--reads", "lease"] if protocol == "raft-checkquorum" else []
            with Cluster(program, Path(scratch), protocol, options=options) as cluster:
                replies[protocol] = fill(cluster, protocol, output)
            pack_directory(Path(scratch), output / f"data-{protocol}.json")
    return replies


def record_restored_cluster(program, output):
    """Restores snapshot.state in a new cluster, which then takes writes. Returns the ID of its last session."""
    with tempfile.TemporaryDirectory() as scratch:
        with Cluster(program, Path(scratch), "raft-both", ["--restore", output / "snapshot.state"]) as cluster:
            wait_until(lambda: cluster.call("GET", "plain", server=2))
            # Server 2 will start from a snapshot of its own, and the others will replay the restore from their logs.
            cluster.call("SNAPSHOT", server=2)
            session = cluster.call("SESSION")
            for key, value in VALUES_AFTER_SNAPSHOT.items():
                cluster.call("SET", key, value)
        pack_directory(Path(scratch), output / "data-restored.json")
    return {"session": session}


def record_register_quorums(program, output):
    """Runs a register whose quorums are not majorities. Returns its reply to GET /register."""
    with tempfile.TemporaryDirectory() as scratch:
        with Cluster(program, Path(scratch), None, options=REGISTER_QUORUMS) as cluster:
            fill(cluster, "register", output)
            write = {"value": "by a numbered write", "client": 7, "number": 3}
            assert cluster.http("PUT", "/register", json.dumps(write).encode())[0] == 200
            reply = json.loads(cluster.http("GET", "/register")[1])
        pack_directory(Path(scratch), output / "data-register-quorums.json")
    return reply


def solution(program, link):
    """Returns what `paxoscope solve` reports for the question in a Solve link."""
    _, heading, _, encoded = link.split("/")
    kind, _, protocol = heading.partition(".")
    command = [program, "solve", kind, "-", "--json", *(("--protocol", protocol) if protocol else ())]
    return json.loads(subprocess.check_output(command, input=base64.urlsafe_b64decode(encoded + "==")))


def solution_summary(report):
    """Returns how Solve read a question and what it answered, without the explanations and the choice of evidence."""
    diagram = report["diagram"]
    return {
        "rows": [row["name"] + (" down" if row["down"] else "") for row in diagram["rows"]],
        "items": [f"{item['row']}: {item['label']}" for item in diagram["items"]],
        "messages": [f"{message['from']} -> {message['to']}" for message in diagram["messages"]],
        "answers": {answer["topic"]: answer["tone"] for answer in report["answers"]},
    }


def record_links(program, source, solutions):
    """Returns links to built-in scenarios, a scenario of one's own, practice runs and proofs, and where each leads."""
    def json_lines(*arguments):
        lines = output_of(program, *arguments, "--json").splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    links = [json_lines("run", *f"{source}/scenarios/{run}".split(), "--print-link")[0]["link"] for run in LINKED_RUNS]
    for link in (*EDITION_LINKS, NEWER_ACTIONS_LINK):
        links.append(json_lines("run", "--link", link, "--print-link")[0]["link"])
    for mode in ((), ("--textbook",)):
        links += [question["link"] for question in json_lines("exam", "--count", "4", *mode) if question.get("link")]
    for report in solutions:
        links += [run["link"] for answer in report["answers"] for run in answer["runs"]][:1]
    return {link: run_summary(program, "--link", link) for link in links}


def run_summary(program, *arguments):
    """Returns where a run ends."""
    summary = json.loads(subprocess.run([program, "run", *arguments, "--json"], capture_output=True).stdout)
    return {key: summary[key] for key in ("protocol", "events", "time_us", "servers")}


def experiment_results(program, link):
    """Returns what each protocol does in the experiment that `link` holds."""
    rows = map(json.loads, subprocess.run([program, "table", link, "--json"], capture_output=True).stdout.splitlines())
    keys = ("seeds", "outcomes", "worst_seed", "downtime_us", "leader_changes")
    return {row["protocol"]: {key: row[key] for key in keys} for row in rows}


def vocabulary(scenario):
    """Returns the keys in a scenario file, and the first word of each of its actions and claims."""
    text = scenario.read_text()
    words = set(re.findall(r'(?:^(?:do|shows|when|then|that) = \[?|^  )"([a-z-]+)', text, re.M))
    return key_paths(tomllib.loads(text)) | words


def record_scenarios(program, source, output):
    """Packs a few of the built-in scenarios, which together use the vocabulary of all. Returns where each ends."""
    unused = {path: vocabulary(path) for path in sorted(source.glob("scenarios/*.toml"))}
    with tempfile.TemporaryDirectory() as scratch:
        while unused[best := max(unused, key=lambda path: len(unused[path]) / path.stat().st_size)]:
            shutil.copy(best, scratch)
            unused = {path: words - unused[best] for path, words in unused.items()}
        pack_directory(Path(scratch), output / "scenarios.json")
        return {path.name: run_summary(program, path) for path in sorted(Path(scratch).iterdir())}


def marks(program, line):
    """Returns the report on a line of assignments.txt, without the wording of its explanations."""
    assignment, *hand_ins = line.split()
    command = [program, "mark", "--json", "--assignment", assignment, "-"]
    report = json.loads(subprocess.run(command, input="\n".join(hand_ins), capture_output=True, text=True).stdout)
    for result in report["results"]:
        result["detail"], result["file"] = bool(result["detail"]), bool(result["file"])
    return report


def record_traces(program, source, output):
    """Writes the traces of three servers, the library and a simulation in each format. Returns their verdicts."""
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
            output_of(program, "run", *run, "--trace", traces / groups[-1])
        for name in ("byzantine-equivocation", "byzantine-raft"):  # Both have format 2.
            groups.append(f"{name}.jsonl")
            output_of(program, "run", name, "--trace-format", "live", "--trace", traces / groups[-1])
        groups.append(Path(shutil.copy(source / "public/sample-failure.jsonl", traces)).name)
        groups.append(Path(shutil.move(output / "trace-library.jsonl", traces)).name)  # From record_formats.cpp.
        pack_directory(traces, output / "traces.json")
        return {group: trace_verdicts(program, traces, group) for group in groups}


def trace_verdicts(program, directory, files):
    """Returns the extent of a recording, the checks that hold, and the events that prove each violation."""
    command = [program, "check-trace", *files.split(), "--json"]
    report = json.loads(subprocess.run(command, cwd=directory, capture_output=True).stdout)
    checks = report["checks"]
    return {
        "events": report["events"],
        "time_us": report["time_us"],
        "warnings": len(report["warnings"]),
        "holds": [check["check"] for check in checks if check["result"] == "holds"],
        "violated": {check["check"]: check["events"] for check in checks if check["result"] == "violated"},
    }


def run_against_release(source, program, argument):
    """Builds one of this directory's programs against the release, runs it and returns its output."""
    with tempfile.TemporaryDirectory() as scratch:
        build = source / "build/native"
        imgui = source.glob("build/fetched/imgui-*")
        roots = re.findall(r"(?m)^core/\w+", (source / "core/cmake/include-roots.txt").read_text())
        includes = [f"-I{source / path}" for path in (".", *roots, *imgui)]
        # The desktop app's library has its own copy of some of the server's functions.
        archives = [path for path in build.rglob("lib*.a") if path.name != "libpaxoscope_window.a"]
        libraries = ["-Wl,--start-group", *archives, "-Wl,--end-group", "-lssl", "-lcrypto", "-lz"]
        command = ["g++", "-std=c++20", f"-I{build}/generated", *includes, HERE / program, *libraries]
        subprocess.run([*command, "-o", f"{scratch}/record"], check=True)
        return subprocess.run([f"{scratch}/record", argument], check=True, capture_output=True, text=True).stdout


def main(source, output):
    program = source / "build/native/paxoscope"
    output.mkdir(exist_ok=True)
    codes = run_against_release(source, "record_library.cpp", output).split()
    run_against_release(source, "record_storage_file.cpp", output / "storage-reconfigured.bin")
    run_against_release(source, "record_formats.cpp", output)
    for protocol in ("omnipaxos", "raft"):
        trace = ["--trace-format", "live", "--trace", output / f"trace-{protocol}.jsonl"]
        output_of(program, "run", HERE / "sample_trace.toml", "--protocol", protocol, *trace)
    run_against_release(source, "record_app.cpp", output)
    experiments = (output / "experiment-links.txt").read_text().split()
    journals = subprocess.check_output(["node", HERE / "journals.mjs", source / "build/web"])
    questions = [link for link in (output / "solve-links.txt").read_text().split() if link.count("/") > 1]
    solutions = {link: solution(program, link) for link in questions}
    files = {
        "journals": json.loads(journals),
        "links": record_links(program, source, solutions.values()),
        "solve-answers": {link: solution_summary(report) for link, report in solutions.items()},
        "experiment-results": [experiment_results(program, link) for link in experiments],
        "scenario-endings": record_scenarios(program, source, output),
        "exam-codes": {code: exam_score(exam_report(program, code)) for code in codes},
        "marks": [marks(program, line) for line in (output / "assignments.txt").read_text().splitlines()],
        "trace-verdicts": record_traces(program, source, output),
        "replies": record_servers(program, output),
        "restored-session": record_restored_cluster(program, output),  # record_servers() writes its backup.
        "register-quorums-reply": record_register_quorums(program, output),
    }
    for name, content in files.items():
        (output / f"{name}.json").write_text(json.dumps(content, indent=1) + "\n")
    # Each release keeps what the one before it had, so these two replace their predecessors.
    cumulative = {"layout": layout.describe(source), "stored-names": stored_names.describe(source, program)}
    for name, content in cumulative.items():
        (HERE / f"{name}.json").write_text(json.dumps(content, indent=1) + "\n")
    for name in ("raft-five-logs", "omni-links-fail", "paxos-roles", "duplicate-command"):
        shutil.copy(source / f"scenarios/{name}.toml", output)


def exam_report(program, code):
    return output_of(program, "exam", "--check", code)


def exam_score(report):
    """Returns the first "N of M" in the report on a result code."""
    return re.search(r"\d+ of \d+", report)[0]


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve())
