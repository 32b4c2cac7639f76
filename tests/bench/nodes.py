#!/usr/bin/env python3
"""Measures how many seeds a minute `paxoscope test` plays on one core in virtual time.

Usage: tests/bench/nodes.py [--seeds N] ['COMMAND'...]   (default: our Raft in Python)

The time is the processor time of paxoscope and all of its nodes, the trial runs before the first seed included.
"""

import argparse
import json
import os
import resource
import shlex
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = Path(os.environ.get("PAXOSCOPE_PROGRAM", ROOT / "build/native/paxoscope")).resolve()


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(command: str, seeds: int) -> float:
    """Prints a row of the table, and returns the seeds per minute."""
    before = children_seconds()
    with tempfile.TemporaryDirectory() as out:
        flags = ["--seeds", str(seeds), "--jobs", "1", "--keep-going", "--no-shrink", "--json", "--out", out]
        run = subprocess.run([PROGRAM, "test", *flags, "--", *shlex.split(command)], stdout=subprocess.PIPE, text=True)
    if run.returncode not in (0, 1):
        sys.exit(f"Cannot test {command}.")
    summary = json.loads(run.stdout.splitlines()[-1])
    if not summary["exact"]:
        sys.exit(summary["inexact_reason"])
    rate: float = 60 * summary["seeds"] / (children_seconds() - before)
    print(f"| {command} | {summary['simulated_s'] / summary['seeds']:.0f} | {rate:.0f} |", flush=True)
    return rate


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=20)
    ours = shlex.join([sys.executable, "-B", str(ROOT / "tests/tester/maelstrom/programs/raft.py")])
    parser.add_argument("commands", nargs="*", default=[ours])
    arguments = parser.parse_args()
    print("| Node | Virtual seconds per seed | Seeds per minute |\n|---|---|---|")
    rates = [measure(command, arguments.seeds) for command in arguments.commands]
    print(f"Median: {statistics.median(rates):.0f} seeds per minute")


if __name__ == "__main__":
    main()
