"""Lists what a build offers to other programs. Every item that a release listed must be listed by every later build."""

import json
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from cluster import SERVER_IDS, Cluster, wait_until

# Commands whose output is JSON lines. They run in a scratch directory; SOURCE stands for the source tree.
JSON_COMMANDS = (
    "run SOURCE/scenarios/quorum-loss.toml --json --print-link",
    "run SOURCE/scenarios/broken/R1.once.toml --json",
    "run SOURCE/scenarios/register.toml --json",
    "fuzz --protocol raft --without R1.once --seeds 200 --json",
    "explore SOURCE/scenarios/raft-one-entry.toml --goal violation --states 300 --json",
    "exam --count 3 --json",
    "table --protocol raft --seeds 1 --json",
    "rules --json",
    "check-history --model kv --json SOURCE/tests/fuzz/corpus/history/kv.jsonl",
    "check-history --model register --json SOURCE/tests/fuzz/corpus/history/register.jsonl",
    "list --json",
    "run leader-crash --protocol raft --json",
    "run leader-crash --protocol raft --until 500ms --trace run.jsonl --trace-format live --json",
    "check-trace run.jsonl --json",
    "check-trace SOURCE/public/sample-failure.jsonl --json",
    "run byzantine-equivocation --json",
    "run raft-five-logs --answers --json",
    "run paxos-three-hold --answers --json",
    "check-history --model kv --consistency sequential --json SOURCE/tests/fuzz/corpus/history/kv.jsonl",
    "fuzz --target server --seeds 1 --json",
    "test --replay node.toml --no-shrink --out . --json",
    "solve logs logs.txt --json",
    "solve history history.txt --json",
    "solve clocks clocks.txt --json",
)
QUESTION_FILES = {
    "logs.txt": "A: 1 1\nB: 1\nC: 1",
    "history.txt": "P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0",
    "clocks.txt": "P1: a b\nP2: c d\na -> d",
}
# A Maelstrom node that answers `init` and then exits, so that its test fails at once.
EXITING_NODE = """import json
init = json.loads(input())
reply = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
print(json.dumps({"src": init["dest"], "dest": init["src"], "body": reply}), flush=True)
raise SystemExit(1)
"""
NODE_CASE = f"""test_case_format = 2
program = "."
command = {json.dumps([sys.executable, "-S", "-c", EXITING_NODE])}
seed = "1"
part = "election"
servers = 3
election_timeout_us = 100000
faults_until_us = 0
"""
# Descriptions make a trace slow to write, so the first run ends once every key has appeared.
TRACED_RUNS = (
    ("raft-snapshot --until 500ms", "paxoscope"),
    ("raft-snapshot", "etcd"),
    ("raft-snapshot", "live"),
    ("byzantine-equivocation", "live"),
)
HTTP_REQUESTS = {
    "raft-both": (
        *("PUT /keys/k", "GET /keys/k", "HEAD /keys/k", "DELETE /keys/k", "GET /keys/k"),
        *("GET /health", "GET /metrics", "GET /live"),
    ),
    "register": ("PUT /register", "GET /register", "GET /status", "POST /register", "PUT /keys/k", "GET /keys/k"),
}


def output_of(*command, cwd=None):
    result = subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return result.stdout


def key_paths(value, prefix=""):
    """Returns the path of every key in a JSON value, such as `.servers[].decided`."""
    if isinstance(value, list):
        return {path for item in value for path in key_paths(item, prefix + "[]")}
    if isinstance(value, dict):
        children = {f"{prefix}.{key}": item for key, item in value.items()}
        return set(children).union(*(key_paths(item, path) for path, item in children.items()))
    return set()


def json_line_keys(text):
    return key_paths([json.loads(line) for line in text.splitlines() if line.startswith("{")])


def desktop_is_left_out(build: Path):
    listing = build / "left-out.txt"
    return listing.exists() and re.search(r"(?m)^paxoscope-desktop ", listing.read_text()) is not None


def flags(build: Path):
    program = build / "paxoscope"
    subcommands = re.findall(r"(?m)^  ([a-z][a-z-]+) ", output_of(program, "--help").partition("Subcommands:")[2])
    items = {f"paxoscope {subcommand}" for subcommand in subcommands}
    for subcommand in subcommands:
        found = re.findall(r"(?m)^  (?:-\w,)?(--[a-z-]+)", output_of(program, subcommand, "--help"))
        items |= {f"paxoscope {subcommand} {flag}" for flag in found}
    if desktop_is_left_out(build):
        return items
    desktop_flags = re.findall(r"--[a-z-]+", output_of(build / "paxoscope-desktop", "--help"))
    return items | {f"paxoscope-desktop {flag}" for flag in desktop_flags}


def json_keys(source: Path, build: Path):
    items = set()
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "node.toml").write_text(NODE_CASE)
        for name, text in QUESTION_FILES.items():
            Path(scratch, name).write_text(text)
        for command in JSON_COMMANDS:
            words = [word.replace("SOURCE", str(source)) for word in command.split()]
            paths = json_line_keys(output_of(build / "paxoscope", *words, cwd=scratch))
            # The keys below `faults` and `paths` count what happened in these seeds.
            items |= {f"{words[0]} {path}" for path in paths if not re.search(r"\.(faults|paths)\.", path)}
        for run, trace_format in TRACED_RUNS:
            trace = Path(scratch, trace_format)
            output_of(build / "paxoscope", "run", *run.split(), "--trace", trace, "--trace-format", trace_format)
            items |= {f"run --trace {trace_format} {path}" for path in json_line_keys(trace.read_text())}
    return items


def ids(source: Path, build: Path):
    rules = output_of(build / "paxoscope", "rules", "--json")
    items = {f"rule {rule}" for rule in re.findall(r'"id": ?"([^"]+)"', rules)}
    return items | {f"scenario {path.stem}" for path in source.glob("scenarios/*.toml")}


def scenario_keys(source: Path):
    """Lists the keys that each table of a scenario, lesson or test case accepts, from its reader's source."""
    tables = re.compile(r'check_keys\(\s*[^,]+,\s*"([^"]+)",\s*\{([^}]*)\}')
    return {
        f"{key} {table}"
        for path in (*source.glob("scenarios/**/*.cpp"), *source.glob("core/tester/**/*.cpp"))
        for table, keys in tables.findall(path.read_text())
        for key in re.findall(r'"(\w+)"', keys)
    }


def http_response(cluster, request):
    """Returns the status and the body. A busy server rightly reports itself unhealthy, so that answer is waited out."""
    method, path = request.split()

    def available_response():
        status, body = cluster.http(method, path, b'{"value": "v"}' if method == "PUT" else None)
        return None if (path, status) == ("/health", 503) else (status, body.decode())

    return wait_until(available_response)


def server_interface(build: Path):
    """Lists Redis commands, INFO keys, HTTP routes with their status and JSON keys, and the keys of a trace."""
    items = set()
    for protocol, requests in HTTP_REQUESTS.items():
        with tempfile.TemporaryDirectory() as scratch:
            settings = {"trace_directory": Path(scratch), "options": ("--timeout-ms", 600_000)}
            with Cluster(build / "paxoscope", Path(scratch), protocol, **settings) as cluster:
                for server in SERVER_IDS:
                    cluster.call("SET", "ready", "yes", server=server)
                if protocol != "register":
                    items |= {f"command {command[0].decode()}" for command in cluster.call("COMMAND")}
                items |= {f"{protocol} INFO {key}" for key in cluster.info()}
                for request in requests:
                    status, body = http_response(cluster, request)
                    keys = json_line_keys(body) if " /keys" not in request else set()
                    keys |= set(re.findall(r"(?m)^# TYPE (.*)", body))  # Prometheus metrics and their types
                    items |= {f"{protocol} {request} {status} {key}".strip() for key in keys | {""}}
                cluster.stop()
            # Only the top-level keys are the same in every run, and only if the traces of all roles are taken together.
            traces = "".join(path.read_text() for path in Path(scratch).glob("*.jsonl"))
            items |= {f"serve --trace {path}" for path in json_line_keys(traces) if path.count(".") == 1}
    return items


def installed_headers(build: Path):
    """Lists each installed header, and each class, struct, enum and alias that the headers define."""
    with tempfile.TemporaryDirectory() as prefix:
        install = ["cmake", "--install", build, "--component", "library", "--prefix", prefix]
        subprocess.run(install, check=True, stdout=subprocess.DEVNULL)
        items = set()
        for header in Path(prefix, "include").rglob("*.h"):
            items.add(header.relative_to(Path(prefix, "include")).as_posix())
            types = re.findall(r"(?m)^(?:struct|class|enum class) (\w+)[^;\n]*\{", header.read_text())
            types += re.findall(r"(?m)^using (\w+) =", header.read_text())
            items |= {f"type {name}" for name in types}
    return items


def describe(source: Path, build: Path):
    """Returns the whole interface of a native build, by section."""
    sections = {
        "flags": flags(build),
        "json keys": json_keys(source, build),
        "ids": ids(source, build),
        "scenario keys": scenario_keys(source),
        "servers": server_interface(build),
        "headers": installed_headers(build),
    }
    return {name: sorted(items) for name, items in sections.items()}
