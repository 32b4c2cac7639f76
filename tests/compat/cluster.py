"""Real servers on the loopback interface, and their data directories as small files that can be committed."""

import base64
import json
import lzma
import socket
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

import redis

SERVER_IDS = (1, 2, 3)
PROTOCOLS = ("raft-both", "raft", "raft-prevote", "raft-checkquorum", "omnipaxos", "multipaxos", "register")
PATIENCE_SECONDS = 60


def free_ports(count):
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [one.getsockname()[1] for one in sockets]
    for one in sockets:
        one.close()
    return ports


class Cluster:
    """Three `paxoscope serve` processes with the data directories d1, d2 and d3 below `directory`."""

    def __init__(self, program, directory, protocol, first_server_options=(), trace_directory=None):
        ports = iter(free_ports(3 * len(SERVER_IDS)))
        peers = ",".join(f"{server}={next(ports)}" for server in SERVER_IDS)
        self.client_ports = {server: next(ports) for server in SERVER_IDS}
        self.http_ports = {server: next(ports) for server in SERVER_IDS}
        self.processes = []
        for server in SERVER_IDS:
            command = [program, "serve", "--id", server, "--peers", peers, "--protocol", protocol]
            command += ["--data", directory / f"d{server}", "--clients", self.client_ports[server]]
            command += ["--page", self.http_ports[server], *(first_server_options if server == 1 else ())]
            command += ["--trace", trace_directory / f"server{server}.jsonl"] if trace_directory else []
            self.processes.append(subprocess.Popen(list(map(str, command)), stdout=subprocess.DEVNULL))

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for process in self.processes:
            process.kill()
            process.wait()

    def stop_first_server(self):
        """Lets server 1 shut down in an orderly way, so that it flushes its trace."""
        self.processes[0].terminate()
        self.processes[0].wait(PATIENCE_SECONDS)

    def restart(self, server, program):
        """Lets a server shut down in an orderly way, and starts `program` in its place."""
        process = self.processes[server - 1]
        process.terminate()
        process.wait(PATIENCE_SECONDS)
        self.processes[server - 1] = subprocess.Popen([program, *process.args[1:]], stdout=subprocess.DEVNULL)

    def stop(self):
        """Lets every server shut down in an orderly way."""
        for process in self.processes:
            process.terminate()
        for process in self.processes:
            process.wait(PATIENCE_SECONDS)

    def call(self, *words, server=1):
        """Returns a command's raw reply. Retries until the cluster answers, so the command must be idempotent."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            connection = redis.Connection("127.0.0.1", self.client_ports[server], socket_timeout=PATIENCE_SECONDS)
            try:
                connection.send_command(*words)
                return connection.read_response()
            except (redis.ConnectionError, redis.ResponseError) as error:
                temporary = isinstance(error, redis.ConnectionError) or str(error).startswith(("TRYAGAIN", "UNKNOWN"))
                running = all(process.poll() is None for process in self.processes)
                if not (temporary and running and time.monotonic() < deadline):
                    raise
                time.sleep(0.05)
            finally:
                connection.disconnect()

    def info(self, server=1):
        lines = self.call("INFO", server=server).decode().split("\r\n")
        return dict(line.split(":", 1) for line in lines if ":" in line)

    def http(self, method, path, body=None):
        """Returns the status and body of a request to server 1, retrying while there is no quorum."""
        url = f"http://127.0.0.1:{self.http_ports[1]}{path}"
        request = urllib.request.Request(url, body, {"Content-Type": "application/json"}, method=method)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            try:
                with opener.open(request, timeout=PATIENCE_SECONDS) as response:
                    return response.status, response.read()
            except urllib.error.HTTPError as error:
                if error.code < 503 or time.monotonic() > deadline:
                    return error.code, error.read()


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
