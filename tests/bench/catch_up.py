#!/usr/bin/python3
"""Measures how a follower catches up from a snapshot while a client keeps writing.

Usage: tests/bench/catch_up.py [--store MB] [--rate MIB_PER_S] [--value BYTES] [PROTOCOL...]

Three servers run with default options. One follower is down while the store is filled, and then restarts under load.
$PAXOSCOPE_PROGRAM chooses another build.
"""

import argparse
import contextlib
import itertools
import os
import sys
import threading
import time
from pathlib import Path

import redis

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "subcommands"))
from real_servers import ServerTestCase, eventually

MIB = 1 << 20
LIMIT_SECONDS = 90


class Writer(threading.Thread):
    """Overwrites the store's keys in turn, about 1 MiB at a time. It makes up for at most a second of delay."""

    def __init__(self, server, options):
        super().__init__(daemon=True)
        self.client, self.options = server.connect(), options
        self.keys = itertools.cycle(range(options.store * 10**6 // options.value))
        self.value = os.urandom(options.value)
        self.written, self.is_paced, self.done = 0, False, threading.Event()

    def run(self):
        count = max(1, MIB // self.options.value)
        due = time.monotonic()
        while not self.done.wait(max(0, due - time.monotonic())):
            batch = self.client.pipeline(transaction=False)
            for key in itertools.islice(self.keys, count):
                batch.set(f"key{key}", self.value)
            replies = batch.execute(raise_on_error=False)
            self.written += self.options.value * sum(not isinstance(reply, Exception) for reply in replies)
            if self.is_paced:
                due = max(due, time.monotonic() - 1) + count * self.options.value / MIB / self.options.rate


def peak_memory_mb(server):
    return int(Path(f"/proc/{server.process.pid}/status").read_text().split("VmHWM:")[1].split()[0]) * 1024 // 10**6


def disk_mb(server):
    total = 0
    for file in server.directory.iterdir():
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total // 10**6


def measure(rig, protocol, options):
    servers = rig.cluster("d", rig.peer_ports(3), "--protocol", protocol, "--timeout-ms", 2000)
    leader = servers[eventually(lambda: servers[1].info("leader"))]
    follower = next(server for server in servers.values() if server is not leader)
    follower.kill()
    writer = Writer(leader, options)
    writer.start()
    eventually(lambda: writer.written >= options.store * 10**6)
    writer.is_paced = True
    time.sleep(15)
    follower.start()
    began, written, epoch, disk = time.monotonic(), writer.written, leader.info("epoch"), 0
    caught_up = False
    while not caught_up and time.monotonic() < began + LIMIT_SECONDS:
        target = leader.info("applied")
        time.sleep(0.25)
        disk = max(disk, disk_mb(leader))
        with contextlib.suppress(redis.ResponseError):
            caught_up = follower.info("applied") >= target
    seconds = time.monotonic() - began
    writer.done.set()
    writer.join()
    print(
        f"{protocol}: {'caught up' if caught_up else 'still lagging'} after {seconds:.1f} s at "
        f"{(writer.written - written) / MIB / seconds:.1f} MiB/s; {follower.log().count('fetching a snapshot')} "
        f"snapshots fetched, {leader.info('epoch') - epoch} new terms or ballots; "
        f"the leader's peak: {peak_memory_mb(leader)} MB of memory, {disk} MB of disk",
        flush=True,
    )


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--store", type=int, default=400)
    parser.add_argument("--rate", type=float, default=16)
    parser.add_argument("--value", type=int, default=100_000)
    parser.add_argument("protocols", nargs="*", default=["raft-both", "omnipaxos"])
    options = parser.parse_args()
    for protocol in options.protocols:
        rig = ServerTestCase()
        rig.setUp()
        try:
            measure(rig, protocol, options)
        finally:
            rig.doCleanups()


if __name__ == "__main__":
    main()
