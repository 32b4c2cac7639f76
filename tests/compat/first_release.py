#!/usr/bin/python3
"""Describes the program of release 9676fd3, and writes its fixtures: first_release.py SOURCE

SOURCE is a checkout of that release with build/native built.
"""

import http.client
import http.server
import json
import queue
import re
import shutil
import subprocess
import sys
import tempfile
import threading
from pathlib import Path
from typing import Any

from cluster import PATIENCE_SECONDS, free_ports, wait_until
from interface import json_line_keys, output_of

FIXTURES = Path(__file__).resolve().parent / "9676fd3"
SUBCOMMANDS = ("run", "fuzz", "rules", "bench", "check-history", "serve-register")
# They run in a directory that holds the files below. An output file is named `out`.
COMMAND_LINES = (
    "run quorum-loss.toml --json --print-link",
    "run quorum-loss.toml --json --protocol raft-both --seed 7 --until 400ms",
    "run register.toml --json",
    "run R1.once.toml --json",
    "run quorum-loss.toml --without P5.session --trace out",
    "run R1.once.toml --trace out --trace-format etcd",
    "run quorum-loss.toml --trace out --trace-format shiviz",
    "fuzz --protocol raft --without R1.once --first-seed 1 --seeds 200 --violations-only --out . --json",
    "fuzz --seeds 1 --profile default --keep-going --json",
    "rules --json",
    "rules --protocol raft",
    "check-history --model register --steps 1000 --json history.jsonl",
)
SCENARIOS = ("quorum-loss.toml", "register.toml", "broken/R1.once.toml")
HISTORY = (
    '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n'
    '{"process":1,"type":"invoke","f":"read","value":null}\n{"process":1,"type":"ok","f":"read","value":2}\n'
)
JSON_TYPE = {"Content-Type": "application/json"}
REQUESTS = (
    ("GET", "/register", None),
    ("HEAD", "/register", None),
    ("PUT", "/register", '{"value": "v"}'),
    ("PUT", "/register", '{"value": "v", "client": 1, "number": 0}'),
    ("PUT", "/register", '{"value": 7}'),
    ("DELETE", "/register", None),
    ("GET", "/status", None),
    ("PUT", "/status", "{}"),
    ("POST", "/messages", '{"from": 2, "messages": []}'),
    ("POST", "/messages", "{"),
    ("GET", "/messages", None),
    ("GET", "/elsewhere", None),
)
ALL_FLAGS = "--file r.json --io-timeout-ms 600000 --read-quorum 2 --write-quorum 1 --read-local --one-at-a-time"


class RegisterProcess:
    """`paxoscope serve-register` with a command line that release 9676fd3 accepts."""

    def __init__(self, program: Path, directory: Path, server: int, ports: list[int], options: str = "") -> None:
        peers = ",".join(f"{index + 1}={port}" for index, port in enumerate(ports))
        timeout = "" if "--timeout-ms" in options else "--timeout-ms 600000"
        command = f"serve-register --id {server} --peers {peers} {timeout} --drop-repeats {options}"
        self.port = ports[server - 1]
        self.process = subprocess.Popen(
            [program, *command.split()], cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        )
        assert self.process.stdout
        self.first_line = self.process.stdout.readline()

    def __enter__(self) -> "RegisterProcess":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.errors = self.process.communicate()[1]

    def request(self, method: str, path: str, body: str | None = None) -> tuple[int, str]:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        try:
            connection.request(method, path, body and body.encode(), JSON_TYPE)
            response = connection.getresponse()
            return response.status, response.read().decode()
        finally:
            connection.close()

    def request_in_time(self, method: str, path: str) -> tuple[int, str]:
        """Returns the first response that is not a timeout, for a server that was given a short --timeout-ms."""
        return wait_until(lambda: (response := self.request(method, path))[0] != 503 and response)

    def read(self) -> Any:
        return json.loads(self.request("GET", "/register")[1])

    def write(self, value: str, **session: int) -> Any:
        return json.loads(self.request("PUT", "/register", json.dumps({"value": value, **session}))[1])


class RecordingPeer(http.server.ThreadingHTTPServer):
    """Takes the place of a peer, and collects the messages that are posted to it."""

    class Handler(http.server.BaseHTTPRequestHandler):
        server: "RecordingPeer"
        protocol_version = "HTTP/1.1"

        def do_POST(self) -> None:
            for message in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["messages"]:
                self.server.messages.put(message)
            self.send_response(200)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_: Any) -> None:
            pass

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.messages: queue.Queue[Any] = queue.Queue()
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def handle_error(self, *_: Any) -> None:
        """Today's servers also try their own peer protocol on this port."""

    def take(self, kind: str) -> Any:
        while (message := self.messages.get(timeout=PATIENCE_SECONDS))["kind"] != kind:
            pass
        return message


def peer_dialogue(program: Path) -> list[Any]:
    """Returns the messages that server 1 sends to server 2 as a coordinator, and then as a replica."""
    written = {"timestamp": 4, "server": 2, "incarnation": 1, "counter": 9, "value": "theirs"}
    no_session = {"session": {"client": 0, "number": 0}}
    with tempfile.TemporaryDirectory() as scratch, RecordingPeer() as peer:
        with RegisterProcess(program, Path(scratch), 1, [free_ports(1)[0], peer.server_port]) as server:

            def post(**message: Any) -> None:
                status, _ = server.request("POST", "/messages", json.dumps({"from": 2, "messages": [message]}))
                assert status == 200

            client = threading.Thread(target=server.write, args=("ours",), kwargs={"client": 5, "number": 6})
            client.start()
            sent = [peer.take("query")]
            post(kind="query_answer", operation=sent[0]["operation"], repeated=False, written=written | no_session)
            sent.append(peer.take("store"))
            post(kind="store_answer", operation=sent[0]["operation"])
            client.join()
            post(kind="query", operation=77, session={"client": 5, "number": 6})
            sent.append(peer.take("query_answer"))
            post(kind="store", operation=78, written=written | no_session)
            sent.append(peer.take("store_answer"))
        peer.shutdown()
    return sent


def describe(program: Path) -> dict[str, list[str]]:
    """Lists flags, ids, exit codes, HTTP routes and JSON keys. A later build must list all of them."""
    flags = set()
    for name in SUBCOMMANDS:
        flags |= {f"{name} {flag}" for flag in re.findall(r"(?m)^  (--[a-z-]+)", output_of(program, name, "--help"))}
    commands = set()
    with tempfile.TemporaryDirectory() as scratch:
        for scenario in SCENARIOS:
            shutil.copy(FIXTURES / Path(scenario).name, scratch)
        Path(scratch, "history.jsonl").write_text(HISTORY)
        output_file = Path(scratch, "out")
        for line in COMMAND_LINES:
            output_file.write_text("")
            result = subprocess.run([program, *line.split()], cwd=scratch, capture_output=True, text=True)
            commands.add(f"{line}: exit code {result.returncode}")
            # The keys below `faults` count the faults that these seeds happened to inject.
            keys = json_line_keys(result.stdout + ("" if "shiviz" in line else output_file.read_text()))
            commands |= {f"{line.split()[0]} {key}" for key in keys if ".faults." not in key}
    ids = set(re.findall(r'"id": ?"([^"]+)"', output_of(program, "rules", "--json")))
    routes = describe_routes(program)
    return {"flags": sorted(flags), "commands": sorted(commands), "routes": routes, "ids": sorted(ids)}


def describe_routes(program: Path) -> list[str]:
    """Asks a server that is a quorum by itself, and one whose only peer never answers."""
    routes = set()
    with RecordingPeer() as peer:
        for peers, options in (([], "--file r.json"), ([peer.server_port], f"{ALL_FLAGS} --timeout-ms 50")):
            with (
                tempfile.TemporaryDirectory() as scratch,
                RegisterProcess(program, Path(scratch), 1, free_ports(1) + peers, options) as server,
            ):
                routes.add(server.first_line.strip().replace(str(server.port), "PORT"))
                for method, path, body in REQUESTS:
                    if peers or path != "/messages":
                        is_read = path == "/register" and method in ("GET", "HEAD")
                        status, reply = (
                            server.request_in_time(method, path) if is_read else server.request(method, path, body)
                        )
                        keys = json_line_keys(reply) | {""}
                        routes |= {f"{method} {path} {body} {status} {key}".strip() for key in keys}
        peer.shutdown()
    return sorted(routes)


def record_register_files(program: Path) -> None:
    """Server 3 misses the last write."""
    ports = free_ports(3)
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch)
        with RegisterProcess(program, directory, 1, ports, "--write-quorum 3") as first:
            with RegisterProcess(program, directory, 2, ports), RegisterProcess(program, directory, 3, ports):
                first.write("first", client=7, number=1)
                first.write("stale")
        with RegisterProcess(program, directory, 1, ports) as first, RegisterProcess(program, directory, 2, ports):
            first.write('latest "é"\n')
        for path in directory.glob("*.json"):
            shutil.copy(path, FIXTURES)


def main() -> None:
    source = Path(sys.argv[1]).resolve()
    program = source / "build/native/paxoscope"
    FIXTURES.mkdir(exist_ok=True)
    for scenario in SCENARIOS:
        shutil.copy(source / "scenarios" / scenario, FIXTURES)
    record_register_files(program)
    for name, content in (("interface", describe(program)), ("peer-dialogue", peer_dialogue(program))):
        (FIXTURES / f"{name}.json").write_text(json.dumps(content, indent=1) + "\n")


if __name__ == "__main__":
    main()
