"""WATCH through real servers, as a Redis client library uses it."""

import os
import socket
import unittest
from concurrent.futures import ThreadPoolExecutor

import redis
from real_servers import PATIENCE_SECONDS, ServerTestCase, eventually

INCREMENTS = 50 if "PAXOSCOPE_DEEP" in os.environ else 8


def pipelined(server, commands):
    """Sends inline commands all at once, and returns the first word of each line of the replies."""
    with socket.create_connection(("127.0.0.1", server.client_port), PATIENCE_SECONDS) as connection:
        connection.sendall(commands.encode() + b"\n")
        connection.shutdown(socket.SHUT_WR)
        with connection.makefile() as replies:
            return " ".join(line.split()[0] for line in replies)


def execute(server, *command):
    server.call("MULTI")
    if command:
        server.call(*command)
    return server.call("EXEC")


class WatchTest(ServerTestCase):
    def test_any_write_through_any_server_aborts_the_transaction(self):
        servers = self.cluster("d", self.peer_ports(3))
        watcher, writer = servers[1], servers[2]
        aborting = ["SET k 1", "SET k 2\nSET k 1", "DEL k", "INCRBY k 0", "APPEND k ''", "MSET j 1 k 1"]
        aborting += ["SET absent 1\nDEL absent", "SETNX absent 1\nDEL absent", "MULTI\nDECR k\nEXEC"]
        harmless = ["GET k", "SET other 1", "SET k 2 NX", "SET k 2 IFEQ 9", "DEL absent", "INCRBY k x", "WATCH k"]
        for interference in aborting + harmless:
            for command, reply in ((("SET", "out", 1), ["OK"]), (("EXISTS", "ready"), [1]), ((), [])):
                with self.subTest(interference, command=command):
                    writer.call("SET", "k", 1)
                    watcher.call("WATCH", "k", "absent")
                    pipelined(writer, interference)
                    watcher.call("WATCH", "k")  # This must not hide the earlier write.
                    self.assertEqual(execute(watcher, *command), None if interference in aborting else reply)

    def test_the_connection_forgets_its_keys_when_redis_does(self):
        server = self.cluster("d", self.peer_ports(1))[1]
        for between, ending in (
            ("PING", "*-1"),
            ("EXEC", "*-1"),
            ("DISCARD", "*-1"),
            ("HELLO 3", "_"),
            ("UNWATCH", "*1 +OK"),
            ("RESET", "*1 +OK"),
            ("MULTI\nDISCARD", "*1 +OK"),
            ("MULTI\nEXEC", "*1 +OK"),
            ("MULTI\nFLY\nEXEC", "*1 +OK"),
        ):
            replies = pipelined(server, f"WATCH k\nSET k 1\n{between}\nMULTI\nSET k 2\nEXEC")
            self.assertTrue(replies.endswith("+QUEUED " + ending), (between, replies))
        self.assertEqual(pipelined(server, "WATCH k\nDEL k\nMULTI\nUNWATCH\nEXEC"), "+OK :1 +OK +QUEUED *-1")
        self.assertEqual(pipelined(server, "MULTI\nWATCH k\nSET k 1\nEXEC"), "+OK -ERR +QUEUED *1 +OK")

    def test_concurrent_compare_and_set_loses_no_update(self):
        for protocol in ("raft-both", "omnipaxos", "multipaxos"):
            servers = self.cluster(protocol, self.peer_ports(3), "--protocol", protocol)

            def increment(pipeline):
                value = int(pipeline.get("n") or 0)
                pipeline.multi()
                pipeline.set("n", value + 1)

            def work(server):
                with redis.Redis("127.0.0.1", server.client_port) as client:
                    for _ in range(INCREMENTS):
                        client.transaction(increment, "n")

            with ThreadPoolExecutor(6) as pool:
                list(pool.map(work, 2 * list(servers.values())))
            self.assertEqual(servers[1].call("GET", "n"), str(6 * INCREMENTS))

    def test_a_failed_watch_stops_a_pipelined_transaction_but_no_later_one(self):
        servers = self.cluster("d", self.peer_ports(2), "--timeout-ms", 500)
        server = servers[1]
        servers[2].freeze()
        self.assertEqual(pipelined(server, "WATCH k\nMULTI\nSET k 1\nEXEC"), "-UNAVAILABLE +OK +QUEUED -EXECABORT")
        self.assert_error("TRYAGAIN", server, "WATCH", "k")
        servers[2].thaw()
        self.assertEqual(eventually(lambda: execute(server, "SET", "k", 1)), ["OK"])
        self.assert_error("key is too long", server, "WATCH", "k" * 2000)
        self.assertEqual(eventually(lambda: execute(server, "SET", "k", 1)), ["OK"])
        server.retry("WATCH", *range(1000))
        server.retry("WATCH", *range(500, 1024))
        self.assert_error("too many watched keys", server, "WATCH", "k")
        self.assertEqual(eventually(lambda: execute(server, "SET", "k", 1)), ["OK"])

    def test_the_register_refuses_watch_without_consequences(self):
        server = self.cluster("d", self.peer_ports(1), "--protocol", "register")[1]
        self.assert_error("the register protocol supports only GET and SET", server, "WATCH", "k")
        self.assertEqual(server.call("SET", "k", 1), "OK")


if __name__ == "__main__":
    unittest.main()
