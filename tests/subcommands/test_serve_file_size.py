"""A server that reaches the limit on file size."""

import resource
import sys
import unittest
from contextlib import suppress

import redis
from real_servers import ServerTestCase, eventually


@unittest.skipUnless(sys.platform == "linux", "only Linux can change the limits of a running process")
class FileSizeLimitTest(ServerTestCase):
    def test_a_server_names_the_limit_and_continues_once_it_is_raised(self):
        server = self.founder("d", 1, self.peer_ports(1), "--timeout-ms", 500)
        server.retry("SET", "early", "kept")
        soft, hard = resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (2 << 20, hard))
        # The WAL's first files have 1 MiB, and the next one is larger than the limit.
        for number in range(5):
            with suppress(redis.ResponseError):
                server.call("SET", number, "x" * 500_000)
        eventually(lambda: "raise the file size limit" in server.log())
        self.assertIsNone(server.process.poll())

        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (soft, hard))
        eventually(lambda: "resuming" in server.log())
        self.assertEqual(server.retry("GET", "early"), "kept")


if __name__ == "__main__":
    unittest.main()
