#!/usr/bin/env python3
"""Times each feature of the command on a short run and on one ten times as long, and records its peak memory.

A row's growth is the ratio of the two times, which should be about 10 at most. With --against, another build plays each
input right after this one, and the last column is this build's share of that one's time for the long run.
"""

import argparse
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROTOCOLS = ("omnipaxos", "raft", "multipaxos", "vr")
GROWTH = 10
PATIENCE_S = 60
CLUSTER = """title = "Benchmark"
duration = "{seconds}s"
[cluster]
servers = 5
first_leader = "A"
[[client]]
server = "A"
loop = "open"
every = "50ms"
timeout = "300ms"
[[client]]
server = "B"
"""
# Each workload is a script for that cluster.
WORKLOADS = {
    "crash": '[[step]]\nat = "500ms"\ndo = "crash A"\n',
    "no quorum": '[[step]]\nat = "500ms"\ndo = "partition A,B|C|D|E"\n',
    "flapping": '[[step]]\nat = "500ms"\ndo = "flap A-B 300ms"\n',
}
# The arguments of each feature.
FEATURES = {
    "run": "run run.toml --json",
    "story": "run run.toml --story",
    "trace": "run run.toml --trace events.jsonl",
    "live trace": "run run.toml --trace live.jsonl --trace-format live",
    "check-trace": "check-trace live.jsonl",
    "shiviz": "run run.toml --trace shiviz.log --trace-format shiviz",
    "metrics": "run run.toml --metrics metrics.csv",
}
# These features read what another one writes. That one runs first, and is not timed.
INPUTS = {"check-trace": "live trace"}


@dataclass(frozen=True)
class Cost:
    seconds: float  # Of processor time.
    mebibytes: float
    problem: str = ""

    def __str__(self) -> str:
        return f"{self.problem:>17}" if self.problem else f"{self.seconds:6.2f} s {self.mebibytes:4.0f} MiB"


def measure(command: Path, arguments: list[str], directory: Path) -> Cost:
    process = subprocess.Popen(
        [command, *arguments], cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    )
    timer = threading.Timer(PATIENCE_S, process.kill)
    timer.start()
    _, status, usage = os.wait4(process.pid, 0)
    timer.cancel()
    process.returncode = os.waitstatus_to_exitcode(status)
    problem = {0: "", -signal.SIGKILL: "killed"}.get(process.returncode, f"status {process.returncode}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, problem)


def measure_feature(command: Path, feature: str, directory: Path) -> Cost:
    """Measures one feature. If writing its input fails, returns that failure instead."""
    if feature in INPUTS:
        writing = measure_feature(command, INPUTS[feature], directory)
        if writing.problem:
            return writing
    return measure(command, FEATURES[feature].split(), directory)


def ratio(one: Cost, other: Cost) -> str:
    return "-" if one.problem or other.problem else f"{one.seconds / max(other.seconds, 0.001):.2f}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--command", type=Path, default=ROOT / "build/native/paxoscope")
    parser.add_argument("--against", type=Path, help="another build of the command")
    parser.add_argument("--seconds", type=int, default=12, help="the simulated length of the short run")
    parser.add_argument("--rows", default="", help="a regular expression, such as 'raft, crash, (run|story)'")
    options = parser.parse_args()
    plays = [(options.command, options.seconds), (options.command, GROWTH * options.seconds)]
    if options.against:
        plays.append((options.against, GROWTH * options.seconds))

    print(f"{'':38}{f'{options.seconds} s':>17}{f'{GROWTH * options.seconds} s':>19}  growth")
    has_failed = False
    with tempfile.TemporaryDirectory() as scratch:
        for protocol in PROTOCOLS:
            for workload, script in WORKLOADS.items():
                for feature in FEATURES:
                    name = f"{protocol}, {workload}, {feature}"
                    if not re.search(options.rows, name):
                        continue
                    costs = []
                    for number, (command, seconds) in enumerate(plays):
                        directory = Path(scratch, str(number))
                        directory.mkdir(exist_ok=True)
                        scenario = f'protocols = ["{protocol}"]\n{CLUSTER.format(seconds=seconds)}{script}'
                        (directory / "run.toml").write_text(scenario)
                        costs.append(measure_feature(command.resolve(), feature, directory))
                    has_failed |= any(cost.problem for cost in costs[:2])
                    paired = f"  {costs[2]} {ratio(costs[1], costs[2]):>6}" if options.against else ""
                    print(f"{name:38}{costs[0]}  {costs[1]} {ratio(costs[1], costs[0]):>7}{paired}", flush=True)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
