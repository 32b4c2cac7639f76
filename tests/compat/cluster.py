"""Real servers on the loopback interface, and their data directories as small files that can be committed."""

import base64
import http.client
import json
import lzma
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

import redis

SERVER_IDS = (1, 2, 3)
PROTOCOLS = ("raft-both", "raft", "raft-prevote", "raft-checkquorum", "omnipaxos", "multipaxos", "register")
PATIENCE_SECONDS = 600  # Guards against a hang. No verdict depends on it.
# Recent versions of redis-py turn a leading TRYAGAIN into a class of its own.
TEMPORARY_ERRORS = (redis.ConnectionError, redis.exceptions.TryAgainError)
_reserved_sockets = []


def free_ports(count):
    """Returns ports that stay reserved until this process ends, also while their server is down.

    Linux gives a bound port to no other connection, but lets a server with SO_REUSEADDR listen on it. With BSD
    sockets a reservation would keep the server out too, so there the ports are released.
    """
    for _ in range(count):
        _reserved_sockets.append(reserved := socket.socket())
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
    ports = [reserved.getsockname()[1] for reserved in _reserved_sockets[-count:]]
    while sys.platform != "linux" and _reserved_sockets:
        _reserved_sockets.pop().close()
    return ports


def wait_until(condition):
    """Returns the first true value of `condition()`."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"the condition was still false after {PATIENCE_SECONDS} seconds")
        time.sleep(0.05)
    return value


class Cluster:
    """Three `paxoscope serve` processes with the data directories d1, d2 and d3 below `directory`.

    If `protocol` is None, they run `paxoscope serve-register`, which has the register's own options.
    """

    def __init__(self, program, directory, protocol, first_server_options=(), trace_directory=None, options=()):
        ports = iter(free_ports(3 * len(SERVER_IDS)))
        peers = ",".join(f"{server}={next(ports)}" for server in SERVER_IDS)
        self.client_ports = {server: next(ports) for server in SERVER_IDS}
        self.http_ports = {server: next(ports) for server in SERVER_IDS}
        self.connections = {server: self.connect(server) for server in SERVER_IDS}
        self.processes = []
        subcommand = ["serve", "--protocol", protocol] if protocol else ["serve-register"]
        for server in SERVER_IDS:
            command = [program, *subcommand, "--id", server, "--peers", peers]
            command += ["--data", directory / f"d{server}", "--clients", self.client_ports[server]]
            command += ["--page", self.http_ports[server], *options, *(first_server_options if server == 1 else ())]
            command += ["--trace", trace_directory / f"server{server}.jsonl"] if trace_directory else []
            self.processes.append(subprocess.Popen(list(map(str, command)), stdout=subprocess.DEVNULL))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for connection in self.connections.values():
            connection.disconnect()
        for process in self.processes:
            process.kill()
            process.wait()

    def connect(self, server):
        return redis.Connection("127.0.0.1", self.client_ports[server], socket_timeout=PATIENCE_SECONDS)

    def restart(self, server, program):
        """Lets a server shut down in an orderly way, and starts `program` in its place."""
        process = self.processes[server - 1]
        process.terminate()
        process.wait(PATIENCE_SECONDS)
        self.processes[server - 1] = subprocess.Popen([program, *process.args[1:]], stdout=subprocess.DEVNULL)

    def stop(self):
        """Lets every server shut down in an orderly way, so that it flushes its trace."""
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            process.wait(PATIENCE_SECONDS)

    def call(self, *words, server=1):
        """Returns a command's raw reply. Retries until the cluster answers, so the command must be idempotent."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        connection = self.connections[server]
        while True:
            try:
                connection.send_command(*words)
                return connection.read_response()
            except (redis.ConnectionError, redis.ResponseError) as error:
                temporary = isinstance(error, TEMPORARY_ERRORS) or str(error).startswith(("TRYAGAIN", "UNKNOWN"))
                running = all(process.poll() is None for process in self.processes)
                if not (temporary and running and time.monotonic() < deadline):
                    raise
                connection.disconnect()
                time.sleep(0.05)

    def info(self, server=1):
        lines = self.call("INFO", server=server).decode().split("\r\n")
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def http(self, method, path, body=None):
        """Returns the status and body of a request to server 1. The body of an endless stream is left out."""
        url = f"http://127.0.0.1:{self.http_ports[1]}{path}"
        request = urllib.request.Request(url, body, {"Content-Type": "application/json"}, method=method)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with opener.open(request, timeout=PATIENCE_SECONDS) as response:
                return response.status, b"" if response.length is None else response.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()


class RegisterProcess:
    """A `paxoscope serve-register` process, which is reached over HTTP at its peer port."""

    def __init__(self, program: Path, directory: Path, server: int, ports: list[int], options: str = "") -> None:
        peers = ",".join(f"{index + 1}={port}" for index, port in enumerate(ports))
        timeout = "" if "--timeout-ms" in options else "--timeout-ms 600000"
        command = f"serve-register --id {server} --peers {peers} {timeout} {options}"
        self.port = ports[server - 1]
        self.process = subprocess.Popen(
            [program, *command.split()], cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
        )
        assert self.process.stdout
        self.process.stdout.readline()  # It prints its first line once it listens.

    def __enter__(self) -> "RegisterProcess":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.errors = self.process.communicate()[1]

    def request(self, method: str, path: str, body: str | None = None) -> tuple[int, str]:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS)
        try:
            connection.request(method, path, body and body.encode(), {"Content-Type": "application/json"})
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


def pack_directory(directory: Path, archive: Path):
    """Stores every file below `directory`. Log files are mostly preallocated zeros, which are kept as a size only."""
    files = {}
    for path in sorted(path for path in directory.rglob("*") if path.is_file()):
        content = path.read_bytes()
        packed = base64.b64encode(lzma.compress(content.rstrip(b"\0"))).decode()
        files[path.relative_to(directory).as_posix()] = {"size": len(content), "xz": packed}
    archive.write_text(json.dumps(files, indent=1) + "\n")


def unpack_directory(archive: Path, directory: Path):
    for name, file in json.loads(archive.read_text()).items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        with (directory / name).open("wb") as output:
            output.write(lzma.decompress(base64.b64decode(file["xz"])))
            output.truncate(file["size"])
