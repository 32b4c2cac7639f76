"""Lists what a build offers to other programs. Every item that a release listed must be listed by every later build."""

import json
import re
import subprocess
import tempfile
from pathlib import Path

from cluster import Cluster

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
    "run leader-crash --protocol raft --trace run.jsonl --trace-format live --json",
    "check-trace run.jsonl --json",
)
HTTP_REQUESTS = {
    "raft-both": ("PUT /keys/k", "GET /keys/k", "DELETE /keys/k", "GET /keys/k", "GET /health", "GET /metrics"),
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


def flags(build: Path):
    program = build / "paxoscope"
    subcommands = re.findall(r"(?m)^  ([a-z][a-z-]+) ", output_of(program, "--help").partition("Subcommands:")[2])
    items = {f"paxoscope {subcommand}" for subcommand in subcommands}
    for subcommand in subcommands:
        found = re.findall(r"(?m)^  (?:-\w,)?(--[a-z-]+)", output_of(program, subcommand, "--help"))
        items |= {f"paxoscope {subcommand} {flag}" for flag in found}
    desktop_flags = re.findall(r"--[a-z-]+", output_of(build / "paxoscope-desktop", "--help"))
    return items | {f"paxoscope-desktop {flag}" for flag in desktop_flags}


def json_keys(source: Path, build: Path):
    items = set()
    with tempfile.TemporaryDirectory() as scratch:
        for command in JSON_COMMANDS:
            words = [word.replace("SOURCE", str(source)) for word in command.split()]
            paths = json_line_keys(output_of(build / "paxoscope", *words, cwd=scratch))
            # The keys below `faults` count the faults that these seeds happened to inject.
            items |= {f"{words[0]} {path}" for path in paths if ".faults." not in path}
        for trace_format in ("paxoscope", "etcd", "live"):
            trace = Path(scratch, trace_format)
            scenario = source / "scenarios/raft-snapshot.toml"
            output_of(build / "paxoscope", "run", scenario, "--trace", trace, "--trace-format", trace_format)
            items |= {f"run --trace {trace_format} {path}" for path in json_line_keys(trace.read_text())}
    return items


def ids(source: Path, build: Path):
    rules = output_of(build / "paxoscope", "rules", "--json")
    items = {f"rule {rule}" for rule in re.findall(r'"id": ?"([^"]+)"', rules)}
    return items | {f"scenario {path.stem}" for path in source.glob("scenarios/*.toml")}


def server_interface(build: Path):
    """Lists Redis commands, INFO keys, HTTP routes with their status and JSON keys, and the keys of a trace."""
    items = set()
    for protocol, requests in HTTP_REQUESTS.items():
        with tempfile.TemporaryDirectory() as scratch:
            trace = Path(scratch, "trace.jsonl")
            with Cluster(build / "paxoscope", Path(scratch), protocol, ["--trace", trace]) as cluster:
                cluster.call("SET", "ready", "yes")
                if protocol != "register":
                    items |= {f"command {command[0].decode()}" for command in cluster.call("COMMAND")}
                items |= {f"{protocol} INFO {key}" for key in cluster.info()}
                for request in requests:
                    method, path = request.split()
                    status, body = cluster.http(method, path, b'{"value": "v"}' if method == "PUT" else None)
                    keys = json_line_keys(body.decode()) if not path.startswith("/keys") else set()
                    keys |= set(re.findall(r"(?m)^# TYPE (.*)", body.decode()))  # Prometheus metrics and their types
                    items |= {f"{protocol} {request} {status} {key}".strip() for key in keys | {""}}
                cluster.stop_first_server()
            # Only the top-level keys are the same in every run.
            items |= {f"serve --trace {path}" for path in json_line_keys(trace.read_text()) if path.count(".") == 1}
    return items


def installed_headers(build: Path):
    """Lists each installed header, and each class, struct and enum that the headers define."""
    with tempfile.TemporaryDirectory() as prefix:
        subprocess.run(["cmake", "--install", build, "--prefix", prefix], check=True, stdout=subprocess.DEVNULL)
        items = set()
        for header in Path(prefix, "include").rglob("*.h"):
            items.add(header.relative_to(Path(prefix, "include")).as_posix())
            types = re.findall(r"(?m)^(?:struct|class|enum class) (\w+)[^;\n]*\{", header.read_text())
            items |= {f"type {name}" for name in types}
    return items


def describe(source: Path, build: Path):
    """Returns the whole interface of a native build, by section."""
    sections = {
        "flags": flags(build),
        "json keys": json_keys(source, build),
        "ids": ids(source, build),
        "servers": server_interface(build),
        "headers": installed_headers(build),
    }
    return {name: sorted(items) for name, items in sections.items()}
