"""A restored cluster is never mistaken for the cluster that its backup came from."""

import shutil
import unittest

from real_servers import ServerTestCase, eventually

OLD_SERVER_IS_BLAMED = "server 3 belongs to a different cluster than server"


class RestoreTest(ServerTestCase):
    def back_up(self, server, name="backup.state"):
        server.retry("GET", "ready")
        return shutil.copy(server.retry("SNAPSHOT"), self.scratch / name)

    def restore(self, name, backup):
        server = self.founder(name, 1, self.peer_ports(1), "--restore", backup)
        eventually(lambda: "restored the snapshot" in server.log())
        return server

    def test_no_session_id_is_issued_again(self):
        original = self.cluster("original", self.peer_ports(1))[1]
        saved_session = original.call("SESSION")
        self.assertEqual(original.call("ONCE", saved_session, 1, "INCR", "n"), 1)
        backup = self.back_up(original)
        issued = [original.call("SESSION") for _ in range(30)]
        for name in ("first", "second", "chained"):
            restored = self.restore(name, backup)
            if name == "second":
                backup = self.back_up(restored, "later.state")
            own = [restored.call("SESSION") for _ in range(30)]
            self.assertLess(max(own), 2**53)
            for session in issued:
                self.assert_error("NOSESSION", restored, "ONCE", session, 1, "SET", "lost", 1)
            self.assertEqual(restored.call("ONCE", saved_session, 1, "INCR", "n"), 1)
            issued += own

    def check_that_server_3_is_blamed(self, old, new):
        for server in (old, *new):
            eventually(lambda server=server: OLD_SERVER_IS_BLAMED in server.log())
        for server in (old, *new):
            self.assertNotIn("MEMBERS REMOVE", server.log())

    def test_an_old_server_that_returns_is_blamed_and_does_not_take_its_successors_place(self):
        ports = self.peer_ports(3)
        old = self.cluster("old", ports)
        backup = self.back_up(old[1])
        for server in old.values():
            server.kill()
        new = [self.founder("new", index, ports, "--restore", backup, "--found-without", 3) for index in (1, 2)]
        eventually(lambda: "restored the snapshot" in new[0].log())
        old[3].start()
        self.check_that_server_3_is_blamed(old[3], new)
        old[3].kill()
        successor = self.founder("new", 3, ports)
        self.assertEqual(successor.retry("GET", "ready"), "1")

    def test_a_survivor_that_keeps_running_holds_up_the_restore(self):
        ports = self.peer_ports(3)
        old = self.cluster("old", ports, "--protocol", "omnipaxos")
        backup = self.back_up(old[3])
        old[1].kill()
        old[2].kill()
        options = ("--protocol", "omnipaxos", "--found-without", 3)
        first = self.founder("new", 1, ports, *options, "--restore", backup)
        eventually(lambda: "with another data directory" in first.log())
        second = self.founder("new", 2, ports, *options)
        for server in (first, second):
            eventually(lambda server=server: "stop the old cluster and then restart it" in server.log())
        self.assertNotIn(OLD_SERVER_IS_BLAMED, old[3].log())
        for server in (old[3], first, second):
            server.kill()
        first = self.founder("new", 1, ports, *options, "--restore", backup)
        self.founder("new", 2, ports, *options)
        self.assertEqual(first.retry("GET", "ready"), "1")

    def test_an_old_directory_is_blamed_in_a_cluster_that_was_rebuilt_without_a_backup(self):
        ports = self.peer_ports(3)
        old = self.cluster("old", ports)
        for server in old.values():
            server.kill()
        new = self.cluster("new", ports)
        new[3].kill()
        old[3].start()
        self.check_that_server_3_is_blamed(old[3], [new[1], new[2]])

    def test_a_server_that_lost_its_directory_is_still_told_to_rejoin(self):
        servers = self.cluster("d", self.peer_ports(3))
        servers[3].kill()
        shutil.rmtree(servers[3].directory)
        servers[3].start()
        for server in servers.values():
            eventually(lambda server=server: "run MEMBERS REMOVE 3" in server.log())
            self.assertNotIn("different cluster", server.log())


if __name__ == "__main__":
    unittest.main()
