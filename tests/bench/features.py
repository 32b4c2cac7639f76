#!/usr/bin/env python3
"""Times each feature through each interface, on a small input and on one ten times as large, with its peak memory.

A row's growth is the ratio of the two times, which should be about 10 at most. With --against, another checkout gets
the large input right after this one, and the last column is this checkout's share of that one's time.

Each checkout needs the programs in build/native and the site in build/web-published. The desktop app needs a display.
"""

import argparse
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PROTOCOLS = ("omnipaxos", "raft", "multipaxos", "vr")
GROWTH = 10
PATIENCE_S = 120
INCONCLUSIVE = 3  # The exit status of a search that has used its budget.
CLUSTER = """protocols = ["{protocol}"]
title = "Benchmark"
duration = "{size}s"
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
[[step]]
at = "500ms"
do = "{fault}"
"""
FAULTS = {"crash": "crash A", "no quorum": "partition A,B|C|D|E", "flapping": "flap A-B 300ms"}

# A program's arguments, in which {native} and {site} are a checkout's builds, and {size} is the input's size.
COMMAND = ["{native}/paxoscope"]
DESKTOP = ["{native}/paxoscope-desktop", "run.toml", "--at-us", "{size}000000", "--screenshot", "screen.png"]
PROBE = ["node", str(ROOT / "tests/bench/feature_probe.mjs"), "{site}"]

# The features of a run, which lasts {size} simulated seconds.
COMMAND_FEATURES = {
    "run": "run run.toml --json",
    "story": "run run.toml --story",
    "odds": "run run.toml --odds",
    "metrics": "run run.toml --metrics metrics.csv",
    "trace": "run run.toml --trace events.jsonl",
    "live trace": "run run.toml --trace live.jsonl --trace-format live",
    "check-trace": "check-trace live.jsonl",
    "shiviz": "run run.toml --trace shiviz.log --trace-format shiviz",
}
API_FEATURES = ("runToEnd", "story", "odds", "metrics", "progress")
# The controls that the page and the desktop app press at the end of the run.
SCREEN_FEATURES = {
    "run": [],
    "story": ["View: Logs"],
    "metrics": ["More tools", "Metrics"],
    "history": ["More tools", "History"],
    "clocks": ["Logical clocks"],
    "verdict": ["Verdict on progress"],
}
EXPLORE = "explore split-vote --goal violation --threads 1 --states {size}"
LESSON = ROOT / "scenarios/break-votes.toml"
# Features with inputs of their own, and the small one's size.
OTHER_FEATURES = {
    "command, etcd trace": ([*COMMAND, *"run run.toml --protocol raft --trace out --trace-format etcd".split()], 12),
    "command, table": ([*COMMAND, *"table quorum-loss --jobs 1 --seeds {size}".split()], 20),
    "command, vary": ([*COMMAND, *"table quorum-loss --jobs 1 --vary latency=1ms,5ms --seeds {size}".split()], 10),
    "command, fuzz": ([*COMMAND, *"fuzz --jobs 1 --seeds {size}".split()], 100),
    "command, fuzz servers": ([*COMMAND, *"fuzz --target server --jobs 1 --seeds {size}".split()], 30),
    "command, exam": ([*COMMAND, *"exam --seed 1 --count {size}".split()], 22),
    "command, check-history": ([*COMMAND, "check-history", "history.edn"], 20_000),
    "command, explore": ([*COMMAND, *EXPLORE.split()], 50_000),
    "command, lesson": ([*COMMAND, "lesson", str(LESSON), "--seeds", "{size}"], 20),
    "command, solve logs": ([*COMMAND, "solve", "logs", "logs.txt"], 6),
    "command, solve history": ([*COMMAND, "solve", "history", "history.txt"], 6),
    "command, solve clocks": ([*COMMAND, "solve", "clocks", "clocks.txt"], 6),
    "API, vary": ([*PROBE, "api", "vary", "{size}"], 4),
}
# The library decides the same entries at both sizes, so these have no growth.
FIXED_FEATURES = {"library, native": [*COMMAND, "bench"], "library, WebAssembly": [*PROBE, "api", "bench"]}


@dataclass(frozen=True)
class Row:
    name: str
    arguments: list[str]
    size: int = 0  # That of the small input, or 0 if there is only one.
    protocol: str = PROTOCOLS[0]
    fault: str = FAULTS["crash"]


@dataclass(frozen=True)
class Cost:
    seconds: float  # Of processor time.
    mebibytes: float
    problem: str = ""

    def __str__(self) -> str:
        return f"{self.problem:>17}" if self.problem else f"{self.seconds:6.2f} s {self.mebibytes:4.0f} MiB"


def run_features() -> Iterator[tuple[str, str, list[str]]]:
    """Yields the interface, the name and the arguments of each feature of a run."""
    for feature, words in COMMAND_FEATURES.items():
        yield "command", feature, [*COMMAND, *words.split()]
    for method in API_FEATURES:
        yield "API", method, [*PROBE, "api", method]
    for feature, controls in SCREEN_FEATURES.items():
        yield "page", feature, [*PROBE, "page", *controls]
        yield "desktop", feature, [*DESKTOP, *(word for control in controls for word in ("--press", control))]


def all_rows(seconds: int) -> Iterator[Row]:
    for interface, feature, arguments in run_features():
        for protocol in PROTOCOLS:
            for workload, fault in FAULTS.items():
                yield Row(f"{interface}, {feature}, {protocol}, {workload}", arguments, seconds, protocol, fault)
    for name, (arguments, size) in OTHER_FEATURES.items():
        yield Row(name, arguments, size)
    for name, arguments in FIXED_FEATURES.items():
        yield Row(name, arguments)


def history(operations: int) -> Iterator[str]:
    """Yields a linearizable history, in which five processes write and read at the same time."""
    for first in range(0, operations, 5):
        for kind in ("invoke", "ok"):
            yield f"{{:process 0, :type :{kind}, :f :write, :value {first % 35}}}\n"
            result = first % 35 if kind == "ok" else "nil"
            for process in range(1, 5):
                yield f"{{:process {process}, :type :{kind}, :f :read, :value {result}}}\n"


def typed_logs(entries: int) -> Iterator[str]:
    """Yields five Raft logs of different lengths, with a new term at every fourth index."""
    for lag, server in enumerate("ABCDE"):
        yield f"{server}: {' '.join(str(1 + index // 4) for index in range(entries - lag))}\n"


def typed_history(operations: int) -> Iterator[str]:
    """Yields a writer and two readers, without times, so that every interleaving is possible."""
    for process, kind in enumerate("WRR", 1):
        yield f"P{process}: {' '.join(f'{kind}(x){value + 1}' for value in range(operations // 3))}\n"


def typed_clocks(events: int) -> Iterator[str]:
    """Yields two processes, of which the first sends a message at each event."""
    for process, letter in enumerate("ab", 1):
        yield f"P{process}: {' '.join(f'{letter}{number + 1}' for number in range(events // 2))}\n"
    yield from (f"a{number + 1} -> b{number + 1}\n" for number in range(events // 2))


INPUTS = {"history.edn": history, "logs.txt": typed_logs, "history.txt": typed_history, "clocks.txt": typed_clocks}


def execute(arguments: list[str], directory: Path) -> Cost:
    """A program that writes cost.json reports its own cost, because only a part of its process counts."""
    reported = directory / "cost.json"
    reported.unlink(missing_ok=True)
    process = subprocess.Popen(arguments, cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    timer = threading.Timer(PATIENCE_S, process.terminate)  # A probe then closes its browser.
    timer.start()
    _, status, usage = os.wait4(process.pid, 0)
    timer.cancel()
    process.returncode = os.waitstatus_to_exitcode(status)
    if reported.exists():
        return Cost(**json.loads(reported.read_text()))
    success = INCONCLUSIVE if "explore" in arguments else 0
    problem = {success: "", -signal.SIGTERM: "too slow"}.get(process.returncode, f"status {process.returncode}")
    return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, problem)


def measure(row: Row, checkout: Path, size: int) -> Cost:
    """Writes the row's input and measures it. If writing the input fails, returns that failure instead."""
    values = {"native": checkout / "build/native", "site": checkout / "build/web-published", "size": size}
    with tempfile.TemporaryDirectory() as scratch:
        directory = Path(scratch)
        (directory / "run.toml").write_text(CLUSTER.format(protocol=row.protocol, fault=row.fault, size=size))
        commands = [row.arguments]
        for name in INPUTS.keys() & row.arguments:
            with (directory / name).open("w") as file:
                file.writelines(INPUTS[name](size))
        if "check-trace" in row.arguments:
            commands.insert(0, [*COMMAND, *COMMAND_FEATURES["live trace"].split()])
        for command in commands:
            cost = execute([word.format(**values) for word in command], directory)
            if cost.problem:
                break
        return cost


def ratio(one: Cost, other: Cost) -> str:
    return "-" if one.problem or other.problem else f"{one.seconds / max(other.seconds, 0.001):.2f}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--against", type=Path, help="another checkout")
    parser.add_argument("--seconds", type=int, default=12, help="the simulated length of a short run")
    parser.add_argument("--rows", default="", help="a regular expression, such as 'command, (run|story), raft'")
    options = parser.parse_args()

    print(f"{'':46}{'small':>17}{'large':>19}  growth")
    has_failed = False
    for row in all_rows(options.seconds):
        if not re.search(options.rows, row.name):
            continue
        small = measure(row, ROOT, row.size) if row.size else None
        large = measure(row, ROOT, GROWTH * row.size)
        has_failed |= any(cost.problem for cost in (small, large) if cost)
        line = f"{row.name:46}{small or ''!s:17}  {large} {ratio(large, small) if small else '':>7}"
        if options.against:
            other = measure(row, options.against.resolve(), GROWTH * row.size)
            line += f"  {other} {ratio(large, other):>6}"
        print(line, flush=True)
    return int(has_failed)


if __name__ == "__main__":
    sys.exit(main())
