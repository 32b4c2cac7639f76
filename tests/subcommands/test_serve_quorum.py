"""A membership change is refused unless a majority of the new voters responds."""

import socket
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from real_servers import Server, ServerTestCase, eventually, reserve_port

NO_MAJORITY = "TRYAGAIN servers? [0-9, ]+ (is|are) unreachable, so the change would leave no majority"


class QuorumTest(ServerTestCase):
    def test_a_healthy_member_stays_while_another_is_dead_or_frozen(self):
        for protocol, fail in (("raft-both", Server.freeze), ("omnipaxos", Server.kill)):
            with self.subTest(protocol):
                servers = self.cluster(protocol, self.peer_ports(3), "--protocol", protocol)
                fail(servers[3])
                with ThreadPoolExecutor() as pool:  # Each refusal takes two seconds.
                    list(pool.map(partial(self.assert_error, NO_MAJORITY, servers[1], "MEMBERS", "REMOVE"), (2, 1)))
                self.assertEqual(servers[2].retry("SET", "x", 1), "OK")
                self.assertEqual(servers[1].retry("MEMBERS", "REMOVE", 3), "1 2")

    def test_force_skips_the_check(self):
        servers = self.cluster("d", self.peer_ports(3))
        servers[1].retry("LEAD", 1)
        servers[3].freeze()
        self.assert_error("syntax error near", servers[1], "MEMBERS", "REMOVE", 2, "PLEASE")
        applied = servers[2].info("applied")
        connection = servers[1].client.connection_pool.get_connection("MEMBERS")
        connection.send_command("MEMBERS", "REMOVE", 2, "force")
        eventually(lambda: servers[2].info("applied") > applied)
        servers[3].thaw()
        self.assertEqual(connection.read_response(), "1 3")

    def test_a_stopped_server_is_not_added_to_a_single_voter(self):
        servers = self.cluster("d", self.peer_ports(2))
        self.assertEqual(servers[1].retry("MEMBERS", "REMOVE", 2), "1")
        servers[2].kill()
        self.assert_error(NO_MAJORITY, servers[1], "MEMBERS", "ADD", 2)
        connection = servers[1].client.connection_pool.get_connection("MEMBERS")
        connection.send_command("MEMBERS", "ADD", 2, "FORCE")
        servers[2].start()
        self.assertEqual(connection.read_response(), "1 2")

    def test_a_newcomer_that_cannot_listen_does_not_become_a_voter(self):
        ports = self.peer_ports(1)
        voter = self.cluster("d", ports, "--protocol", "omnipaxos")[1]
        with socket.create_server(("127.0.0.1", reserve_port(self))) as another_program:
            newcomer = self.serve("newcomer", "--join", ports[0], "--at", another_program.getsockname()[1])
            self.assertEqual(newcomer.process.wait(), 2)
            for _ in range(20):  # The leader reviews the members ten times a second.
                time.sleep(0.05)
                self.assertEqual(voter.retry("SET", "x", 1), "OK")
            self.assertEqual(len(voter.call("MEMBERS")), 1)

    def test_a_frozen_learner_is_not_promoted(self):
        ports = self.peer_ports(1)
        voter = self.cluster("d", ports)[1]
        learner = self.serve("learner", "--join", ports[0], "--at", reserve_port(self), "--learner")
        eventually(lambda: "connected,learner" in str(voter.call("MEMBERS")))
        learner.freeze()
        self.assert_error("TRYAGAIN server 2 is unreachable", voter, "MEMBERS", "PROMOTE", 2)
        learner.thaw()
        self.assertEqual(voter.retry("MEMBERS", "PROMOTE", 2), "1 2")


if __name__ == "__main__":
    unittest.main()
