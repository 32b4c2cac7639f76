"""Edits a scenario and replaces the program under a running desktop app. It needs a display."""

import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

SCENARIO = "title = 'Edited'\nduration = '5s'\n[cluster]\nservers = 3\n"


def wait_until(what: str, holds: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 120
    while not holds():
        if time.monotonic() > deadline:
            sys.exit(f"never happened: {what}")
        time.sleep(0.05)


def check_edit_loop(original: str, home: Path) -> None:
    program, scenario, stored = home / "desktop", home / "edited.toml", home / "paxoscope/last-run"
    shutil.copy(original, program)
    scenario.write_text(SCENARIO)
    environment = os.environ | {f"XDG_{kind}_HOME": str(home) for kind in ("STATE", "DATA", "CONFIG")}
    arguments = ["--at-event", "42", "--break", "watch B log", "--restart-on-rebuild"]
    with subprocess.Popen([program, scenario, *arguments], env=environment) as app:

        def edit(comment: str) -> None:
            before = stored.read_text()
            scenario.write_text(f"# {comment}\n{SCENARIO}")
            wait_until(f"the reload {comment}", lambda: stored.read_text() != before)
            if "at=42" not in (now := stored.read_text()) or not now.endswith("watch B log\n"):
                sys.exit(f"the event or the breakpoint is lost {comment}:\n{now}")

        try:
            wait_until("the run is stored", stored.exists)
            edit("before the rebuild")
            Path(shutil.copy(original, home / "rebuilt")).replace(program)
            wait_until("the restart", lambda: "--resume" in Path(f"/proc/{app.pid}/cmdline").read_text())
            edit("after the rebuild")
        finally:
            app.kill()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        check_edit_loop(sys.argv[1], Path(directory))
