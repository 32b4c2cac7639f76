"""Runs commands into a log file, and measures their processor time."""

import contextlib
import os
import signal
import subprocess
import threading
from dataclasses import dataclass, field
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# A guard against a hang. No verdict may depend on it, so it is far beyond what the slowest deep suite needs.
HANG_LIMIT_S = {False: 2 * 3600, True: 12 * 3600}


class ProcessGroups:
    """The running commands. Each has its own process group, so that stopping it also stops its children."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._leaders: set[int] = set()
        self._stopped = False

    def start(self, command: list[str], **options) -> subprocess.Popen:
        with self._lock:
            if self._stopped:
                raise InterruptedError("the test run was interrupted")
            process = subprocess.Popen(command, process_group=0, **options)
            self._leaders.add(process.pid)
            return process

    def forget(self, leader: int) -> None:
        with self._lock:
            self._leaders.remove(leader)

    def stop_all(self) -> None:
        with self._lock:
            self._stopped = True
            for leader in self._leaders:
                signal_group(leader, signal.SIGTERM)


def signal_group(leader: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(leader, number)


@dataclass
class Shell:
    """Runs commands one after another in the project's root, and appends their output to `log`."""

    log: Path
    environment: dict[str, str]
    groups: ProcessGroups = field(default_factory=ProcessGroups)
    niceness: int = 0
    limit_s: float = HANG_LIMIT_S[False]
    processor_s: float = 0  # The commands so far, with the descendants that they waited for.

    def __post_init__(self) -> None:
        self.log.write_text("")

    def write(self, line: str) -> None:
        with self.log.open("a") as log:
            print(line, file=log)

    def run(self, *command: str | int | Path) -> tuple[int, str]:
        """Returns the command's exit status and its output. A command that does not exist has status 127."""
        words = ["nice", "-n", str(self.niceness), *map(str, command)]
        with self.log.open("ab") as log:
            start = log.tell()
            streams = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log}
            process = self.groups.start(words, cwd=ROOT, env=self.environment, **streams)
        guard = threading.Timer(self.limit_s, self._kill_hung, [process.pid])
        guard.daemon = True
        guard.start()
        _, status, usage = os.wait4(process.pid, 0)
        guard.cancel()
        self.groups.forget(process.pid)
        process.returncode = os.waitstatus_to_exitcode(status)
        self.processor_s += usage.ru_utime + usage.ru_stime
        with self.log.open("rb") as log:
            log.seek(start)
            return process.returncode, log.read().decode(errors="replace")

    def _kill_hung(self, leader: int) -> None:
        self.write(f"-- failed: still running after {self.limit_s} s")
        signal_group(leader, signal.SIGKILL)
