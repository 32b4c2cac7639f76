"""A cluster serves writes while its servers are replaced one at a time.

$PAXOSCOPE_PREVIOUS names the program of the last release. Without it, this is a rolling restart.
"""

import contextlib
import os
import tempfile
import unittest
from pathlib import Path

from cluster import PROTOCOLS, SERVER_IDS, Cluster, RegisterProcess, free_ports, wait_until

SOURCE = Path(__file__).resolve().parents[2]
PROGRAM = SOURCE / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
PREVIOUS = os.environ.get("PAXOSCOPE_PREVIOUS")


class Workload:
    """Writes through every server, and remembers what the cluster must hold."""

    def __init__(self, test, cluster, has_log):
        self.test, self.cluster = test, cluster
        self.session = cluster.call("SESSION") if has_log else None
        self.values = {}

    def write(self):
        for server in SERVER_IDS:
            count = len(self.values) + 1
            self.values[f"key{count}"] = value = b"value %d" % count
            self.test.assertEqual(self.cluster.call("SET", f"key{count}", value, server=server), b"OK")
            if self.session is not None:
                # The repeats go to the other servers, whichever version they run.
                for target in (server, *(other for other in SERVER_IDS if other != server)):
                    reply = self.cluster.call("ONCE", self.session, count, "INCR", "counter", server=target)
                    self.test.assertEqual(reply, count)

    def check(self):
        for server in SERVER_IDS:
            stored = {key: self.cluster.call("GET", key, server=server) for key in self.values}
            self.test.assertEqual(stored, self.values)


class RollingUpgradeTest(unittest.TestCase):
    def make_leader(self, cluster, server):
        def leads():
            if cluster.info(server)["leader"] != str(server):
                cluster.call("LEAD", server, server=server)
            return cluster.info(server)["leader"] == str(server)

        wait_until(leads)

    def test_a_register_with_its_own_quorum_sizes_keeps_them(self):
        ports = free_ports(len(SERVER_IDS))
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        running = {server: self.enterContext(contextlib.ExitStack()) for server in SERVER_IDS}
        servers = {}

        def restart(server, program, sizes):
            running[server].close()
            process = RegisterProcess(program, directory, server, ports, f"--clients off --page off {sizes}")
            servers[server] = running[server].enter_context(process)

        sizes = "--read-quorum 1 --write-quorum 3"
        for server in SERVER_IDS:
            restart(server, PREVIOUS or PROGRAM, sizes)
        servers[1].write("before")
        # A write needs all three servers, so none of them refuses another.
        for flags in (sizes, ""):
            for server in SERVER_IDS:
                restart(server, PROGRAM, flags)
                servers[server].write(value := f"{server} {flags}")
                self.assertEqual([one.read()["value"] for one in servers.values()], [value] * len(SERVER_IDS))

    def test_every_mix_of_versions_serves_writes_under_either_leader(self):
        for protocol in PROTOCOLS if PREVIOUS else ("raft-both", "omnipaxos", "register"):
            has_log = protocol != "register"
            with (
                self.subTest(protocol),
                tempfile.TemporaryDirectory() as scratch,
                Cluster(PREVIOUS or PROGRAM, Path(scratch), protocol) as cluster,
            ):
                workload = Workload(self, cluster, has_log)
                workload.write()
                for server in SERVER_IDS:
                    cluster.restart(server, PROGRAM)
                    workload.write()
                    # Server 1 is replaced first, and server 3 last. Multi-Paxos has no leadership transfer.
                    for leader in (1, 3) if has_log and protocol != "multipaxos" else ():
                        self.make_leader(cluster, leader)
                        workload.write()
                    workload.check()
