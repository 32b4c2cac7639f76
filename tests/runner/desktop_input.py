"""Uses the desktop app by keyboard, with a script in place of the file dialog. It needs a display."""

import os
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
from edit_loop import SCENARIO, wait_until

# It answers when the test has written the answer.
DIALOG = """#!/bin/sh
echo "$@" >"$HOME/asked"
until mv "$HOME/answer" "$HOME/given" 2>/dev/null; do sleep 0.1; done
cat "$HOME/given"
"""
LINK = "#v1/empty-lab/raft?seed=1&at=9&d=NSBjcmFzaCBB"  # One server has been crashed by hand.
# The X key code of the key that is labelled Z.
Z_KEYS = {"de": "29", "fr": "25", "us": "52"}


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()


class Desktop:
    """A running app that has the keyboard."""

    def __init__(self, program: str, home: Path, *arguments: str) -> None:
        self._stored = home / "paxoscope/last-run"
        self._stored.unlink(missing_ok=True)
        environment = os.environ | {f"XDG_{kind}_HOME": str(home) for kind in ("STATE", "DATA", "CONFIG")}
        environment |= {"HOME": str(home), "PATH": f"{home}:{os.environ['PATH']}"}
        environment["DBUS_SESSION_BUS_ADDRESS"] = f"unix:path={home}/no-bus"
        self.errors = home / "errors"
        with self.errors.open("w") as errors:
            command = [program, "--size", "800x600", *arguments]
            self.process = subprocess.Popen(command, env=environment, cwd=home, stderr=errors)
        try:
            wait_until("the run is stored", self._stored.exists)
            self.window = output("xdotool", "search", "--all", "--pid", str(self.process.pid), "--name", "Paxoscope")
            output("xdotool", "windowfocus", "--sync", self.window)
        except BaseException:
            self.process.kill()
            raise

    def __enter__(self) -> "Desktop":
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.wait()
        sys.stderr.write(self.errors.read_text())

    def link(self) -> str:
        return self._stored.read_text().splitlines()[1]

    def wait_for_event(self, event: int) -> None:
        wait_until(f"event {event}", lambda: re.search(rf"at={event}\b", self.link()) is not None)

    def wait_for_title(self, name: str) -> None:
        wait_until(f"the title {name}", lambda: output("xdotool", "getwindowname", self.window).startswith(name))


def press(*keys: str) -> None:
    output("xdotool", "key", *keys)


def check_layouts(program: str, home: Path, link: str) -> None:
    for layout, key in Z_KEYS.items():
        subprocess.run(["setxkbmap", layout], check=True)
        with Desktop(program, home, link) as app:
            if "&d=" not in app.link():
                sys.exit("the link has no action to undo")
            output("xdotool", "keydown", "ctrl", "key", key, "keyup", "ctrl")
            wait_until(f"Ctrl+Z with the layout {layout}", lambda: "&d=" not in app.link())


def check_taps_and_files(program: str, home: Path) -> None:
    (home / "first.toml").write_text(SCENARIO)
    (home / "zenity").write_text(DIALOG)
    (home / "zenity").chmod(0o700)
    with Desktop(program, home, "first.toml", "--at-event", "10") as app:
        app.wait_for_title("first.toml")
        if "not found" in output("xprop", "-id", app.window, "_NET_WM_ICON"):
            sys.exit("the window has no icon")
        app.process.send_signal(signal.SIGSTOP)  # All taps fall into one slow frame.
        press(*["ctrl+Right"] * 20)
        app.process.send_signal(signal.SIGCONT)
        app.wait_for_event(30)
        press("alt+f", "Right", "Right", "Escape")  # The arrows change the menu, and do not step the run.

        press("ctrl+s")
        wait_until("the save dialog", (home / "asked").exists)
        press("ctrl+Right")  # The window goes on working meanwhile.
        app.wait_for_event(31)
        saved = home / "saved.toml"
        answer(home, saved)
        wait_until("the recent file", lambda: f"\n{saved}\n" in (home / "paxoscope/recent-files").read_text())
        press("ctrl+o")
        answer(home, saved)
        app.wait_for_title("saved.toml")
        press(*["ctrl+Right"] * 3, "6", "Down", "Delete")  # Drops a message in Pending.
        wait_until("the action", lambda: "&d=" in app.link())
        press("ctrl+s")
        answer(home, saved)
        wait_until("the action to become a part of the script", lambda: "&d=" not in app.link())
        press("ctrl+q")
        wait_until("quitting", lambda: app.process.poll() == 0)


def check_menus_and_failed_dialog(program: str, home: Path) -> None:
    (home / "zenity").write_text("#!/bin/sh\nexit 255\n")
    for name, script in ("kdialog", "#!/bin/sh\nexit 1\n"), ("osascript", DIALOG):
        (home / name).write_text(script)
        (home / name).chmod(0o700)
    with Desktop(program, home, "first.toml", "--at-event", "10") as app:
        press("alt+f", "End", "Home", "Escape", "ctrl+Right")  # End and Home do not reach the run.
        app.wait_for_event(11)
        press("F10", "Up", "Down", "Return")  # Open, after wrapping around from Quit.
        wait_until("the report", lambda: "zenity failed with exit status 255" in app.errors.read_text())
        answer(home, home / "saved.toml")
        app.wait_for_title("saved.toml")
        press("alt+f", *["Down"] * 6, "Return")  # The second recent file, because their heading is skipped.
        app.wait_for_title("first.toml")
        press("alt+e", "Left", "Up", "KP_Enter")
        wait_until("quitting", lambda: app.process.poll() == 0)


def answer(home: Path, path: Path) -> None:
    (home / "draft").write_text(f"{path}\n")
    (home / "draft").replace(home / "answer")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        desktop = str(Path(sys.argv[1]).resolve())
        check_layouts(desktop, Path(directory).resolve(), LINK)
        check_taps_and_files(desktop, Path(directory).resolve())
        check_menus_and_failed_dialog(desktop, Path(directory).resolve())
