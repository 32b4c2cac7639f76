"""A test case that starts, freezes and kills `paxoscope serve` processes on the loopback interface."""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import redis
from redis.backoff import NoBackoff
from redis.exceptions import TryAgainError
from redis.retry import Retry

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
# The guard against a hang: however slow the machine is, no single step takes longer.
PATIENCE_SECONDS = 180
# The request timeout of a server whose test names none. It ends first, so that a failure shows the server's error.
LONG_TIMEOUT_MS = PATIENCE_SECONDS * 1000 * 5 // 6
# Since version 6, redis-py repeats a command after a lost connection unless it is told not to.
CLIENT_OPTIONS = {"socket_timeout": PATIENCE_SECONDS, "decode_responses": True, "retry": Retry(NoBackoff(), 0)}


def error_reply(error):
    """Returns an error's text. Recent versions of redis-py remove a leading TRYAGAIN, so this restores it."""
    return f"TRYAGAIN {error}" if isinstance(error, TryAgainError) else str(error)


def eventually(condition):
    """Returns the first true result of `condition`, which may fail while a server or a leader is missing."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while time.monotonic() < deadline:
        try:
            if result := condition():
                return result
        except redis.ConnectionError:
            pass
        except redis.ResponseError as error:
            if not error_reply(error).startswith(("TRYAGAIN", "UNKNOWN")):
                raise
        time.sleep(0.02)
    raise AssertionError("the condition never held")


def reserve_port(test):
    """Returns a port that stays bound, without listening, until the test ends.

    A server can still take it, because both sockets set SO_REUSEADDR. But the system gives it to no other test and to
    no outgoing connection, even while its server is down. That holds only on Linux; elsewhere the port is released.
    """
    holder = test.enterContext(socket.socket())
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    port = holder.getsockname()[1]
    if sys.platform != "linux":
        holder.close()
    return port


class Server:
    def __init__(self, directory, client_port, options):
        self.directory, self.client_port, self.options = directory, client_port, options
        self.client = self.connect()
        self.start()

    def start(self, program=PROGRAM):
        command = [program, "serve", "--data", self.directory, "--clients", self.client_port, "--page", "off"]
        if "--timeout-ms" not in self.options:
            command += ["--timeout-ms", LONG_TIMEOUT_MS]
        with self.directory.with_suffix(".log").open("a") as log:
            self.process = subprocess.Popen(map(str, command + self.options), stdout=log, stderr=log)

    def connect(self):
        """Returns a client whose pool hands out the same connection each time, and which leaves replies as they are."""
        client = redis.Redis("127.0.0.1", self.client_port, **CLIENT_OPTIONS)
        client.response_callbacks.clear()
        return client

    def call(self, *words):
        return self.client.execute_command(*words)

    def retry(self, *words):
        """Sends an idempotent command until it has an answer."""
        return eventually(lambda: [self.call(*words)])[0]

    def info(self, field):
        return int(self.retry("INFO", "server").split(f"\n{field}:")[1].split()[0])

    def log(self):
        return self.directory.with_suffix(".log").read_text()

    def freeze(self):
        self.process.send_signal(signal.SIGSTOP)
        os.waitpid(self.process.pid, os.WUNTRACED)

    def thaw(self):
        self.process.send_signal(signal.SIGCONT)

    def kill(self):
        self.client.connection_pool.disconnect()
        self.process.kill()
        self.process.wait()


class ServerTestCase(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.scratch = Path(scratch.name)

    def peer_ports(self, count):
        return [reserve_port(self) for _ in range(count)]

    def serve(self, name, *options):
        server = Server(self.scratch / name, reserve_port(self), list(options))
        self.addCleanup(server.kill)
        return server

    def founder(self, name, server_id, ports, *options):
        peers = ",".join(f"{index}={port}" for index, port in enumerate(ports, 1))
        return self.serve(f"{name}{server_id}", "--id", server_id, "--peers", peers, *options)

    def cluster(self, name, ports, *options):
        """Starts a cluster, and returns its servers by ID once all of them have met and can write."""
        servers = {index: self.founder(name, index, ports, *options) for index in range(1, len(ports) + 1)}
        for server in servers.values():
            eventually(lambda server=server: str(server.call("MEMBERS")).count(",connected") == len(ports) - 1)
        for server in servers.values():
            server.retry("SET", "ready", 1)
        return servers

    def assert_error(self, beginning, server, *words):
        with self.assertRaises(redis.ResponseError) as raised:
            server.call(*words)
        self.assertRegex(error_reply(raised.exception), "^" + beginning)
