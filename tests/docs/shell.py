"""Runs a page's shell samples as a reader would: in order, in one shell, in an empty directory."""

import contextlib
import os
import re
import signal
import socket
import subprocess
import tempfile
from pathlib import Path

from pages import ROOT

PROGRAM = ROOT / os.environ.get("PAXOSCOPE_PROGRAM", "build/native/paxoscope")
# The guard against a hang. The slowest page needs a few seconds of processor time.
TIMEOUT_S = 600

# Waiting for the background jobs frees their ports before the next page starts.
PROLOGUE = """trap 'echo "failed: $BASH_COMMAND"' ERR
trap 'status=$?; set +e; trap - ERR; { kill -9 $(jobs -p); wait; } 2>/dev/null; exit $status' EXIT
"""


def busy_ports(script):
    """Returns the script's server ports that are in use. The samples must not write to a developer's own cluster."""
    peer_ports = {int(port) for port in re.findall(r"\b7\d{3}\b", script)} if "paxoscope serve" in script else set()
    if "paxoscope cluster" in script:
        first_ports = [int(port or 7101) for port in re.findall(r"paxoscope cluster(?: --port (\d+))?", script)]
        peer_ports |= {first + offset for first in first_ports for offset in range(3)}
    busy = []
    for port in sorted(port + offset for port in peer_ports for offset in (0, 1000, 2000)):
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind(("127.0.0.1", port))
            except OSError:
                busy.append(port)
    return busy


def run_samples(samples, timeout_s=TIMEOUT_S):
    """Returns None if every command succeeds, or else a description of the failure. Ends all processes it started."""
    script = "".join(samples)
    if busy := busy_ports(script):
        return f"the samples need loopback ports that are in use: {busy}"
    with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryFile("w+", errors="replace") as output:
        Path(directory, "scenarios").symlink_to(ROOT / "scenarios")
        shell = subprocess.Popen(
            ["bash", "-e", "-c", PROLOGUE + script],
            cwd=directory,
            env={**os.environ, "PATH": f"{PROGRAM.parent}{os.pathsep}{os.environ['PATH']}"},
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )
        try:
            status = shell.wait(timeout_s)
            problem = f"exit code {status}" if status else None
        except subprocess.TimeoutExpired:
            problem = f"no end after {timeout_s} s"
        finally:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(shell.pid, signal.SIGKILL)
            shell.wait()
        output.seek(0)
        return problem and f"{problem}; the output ends with:\n{output.read()[-2000:]}"
