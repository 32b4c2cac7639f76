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
# On a page that starts servers, every number from 7000 to 9999 is a port. Its last digit may be a variable: 830$id.
PORT_TENS = re.compile(r"\b[789]\d\d(?=\d\b|\$)")
# The shifted ports lie below the ephemeral ones, which any outgoing connection may take.
PORT_SHIFTS = range(3000, 21_000, 3000)

# Waiting for the background jobs frees their ports before the next page starts.
PROLOGUE = """trap 'echo "failed: $BASH_COMMAND"' ERR
trap 'status=$?; set +e; trap - ERR; { kill -9 $(jobs -p); wait; } 2>/dev/null; exit $status' EXIT
"""


def bind(probe, port):
    """Returns whether the socket could take this loopback port."""
    try:
        probe.bind(("127.0.0.1", port))
    except OSError:
        return False
    return True


def is_free(port):
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # As a server does.
        return bind(probe, port)


@contextlib.contextmanager
def on_free_ports(script):
    """Yields the script with all of its ports shifted alike, because a server derives two ports from its peer port."""
    if not re.search("paxoscope (serve|cluster)", script):
        yield script
        return
    script = re.sub(r"paxoscope cluster(?!.* --port )", "paxoscope cluster --port 7101", script)
    endings = {int(tens) * 10 % 1000 + digit for tens in PORT_TENS.findall(script) for digit in range(10)}
    ports = [thousand + ending for thousand in (7000, 8000, 9000) for ending in endings]
    with socket.socket() as claim:  # It keeps other runs of these tests away from the range.
        for shift in PORT_SHIFTS:
            if all(is_free(port + shift) for port in ports) and bind(claim, 6999 + shift):
                break
        else:
            raise OSError("no range of loopback ports is free for the samples")
        yield PORT_TENS.sub(lambda tens: str(int(tens[0]) + shift // 10), script)


def run_samples(samples, timeout_s=TIMEOUT_S):
    """Returns None if every command succeeds, or else a description of the failure. Ends all processes it started."""
    with on_free_ports("".join(samples)) as script:
        return run_script(script, timeout_s)


def run_script(script, timeout_s):
    with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryFile("w+", errors="replace") as output:
        Path(directory, "scenarios").symlink_to(ROOT / "scenarios")
        shell = subprocess.Popen(
            ["bash", "-e", "-c", PROLOGUE + script],
            cwd=directory,
            env={**os.environ, "PATH": f"{PROGRAM.parent}{os.pathsep}{os.environ['PATH']}", "no_proxy": "*"},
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
