"""Prints what must be equal on every system: each built-in scenario's state hash, and the Go lab's fingerprint.

Usage: results.py COMMAND…
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]


def last_json_line(*arguments):
    return json.loads(subprocess.run([*sys.argv[1:], *arguments], stdout=subprocess.PIPE).stdout.splitlines()[-1])


for scenario in sorted(SOURCE.glob("scenarios/*.toml")):
    print(scenario.stem, last_json_line("run", scenario.stem, "--json")["state_hash"])
with tempfile.TemporaryDirectory() as out:
    summary = last_json_line("test", SOURCE / "tests/tester/go/lab", "--seeds", "6", "--json", "--out", out)
assert summary["exact"] and summary["failures"] == 0, summary
print("Go lab", summary["fingerprint"])
