"""A server that reaches the limit on file size."""

import resource
import sys
import unittest

import redis
from real_servers import ServerTestCase, eventually


@unittest.skipUnless(sys.platform == "linux", "only Linux can change the limits of a running process")
class FileSizeLimitTest(ServerTestCase):
    def test_a_server_names_the_limit_and_continues_once_it_is_raised(self):
        server = self.founder("d", 1, self.peer_ports(1), "--timeout-ms", 500)
        values = {f"key{number}": str(number) * 500_000 for number in range(5)}
        for key, value in values.items():
            server.retry("SET", key, value)
        soft, hard = resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (1 << 20, hard))
        self.assert_error("FULL .*file size limit", server, "SNAPSHOT", "LOCAL")
        with self.assertRaises(redis.RedisError):
            server.call("SET", "late", "1")
        eventually(lambda: server.log().count("file size limit") > 1)

        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (soft, hard))
        eventually(lambda: server.call("GET", "key0"))
        self.assertEqual({key: server.retry("GET", key) for key in values}, values)


if __name__ == "__main__":
    unittest.main()
