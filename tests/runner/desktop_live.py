"""Opens a live cluster in the desktop app. This script plays the servers. It needs a display."""

import json
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
from desktop_input import LINK, Desktop, output, press
from edit_loop import wait_until

STREAM_HEAD = "HTTP/1.1 200 OK\r\nContent-Type: application/jsonl\r\n\r\n"
HEADER = '{"trace":1,"protocol":"raft-both","servers":[1,2],"t":0}\n'
EVENT = '{"s":1,"t":1000,"k":"state","role":"leader","promised":1}\n'


class HttpPort:
    """A free port on loopback."""

    def __init__(self) -> None:
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.listener.settimeout(120)
        self.port: int = self.listener.getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}/"

    def respond(self, target: str, response: str) -> None:
        """Answers the next request, which must be for `target`, and closes its connection."""
        connection = self.listener.accept()[0]
        with connection:
            request = connection.recv(4096).decode()
            if not request.startswith(f"GET {target} "):
                sys.exit(f"expected a request for {target}, but got {request}")
            connection.sendall(response.encode())


def check_failover(program: str, home: Path) -> None:
    first, second = HttpPort(), HttpPort()
    servers = [{"id": i + 1, "at": "", "problem": "", "page": one.port} for i, one in enumerate((first, second))]
    status = json.dumps({"status": {"utc_us": 0, "servers": servers}}) + "\n"
    with Desktop(program, home, LINK) as app:
        press("ctrl+u")
        output("xdotool", "type", first.url)
        press("Return")
        first.respond("/live?status", STREAM_HEAD + status + HEADER + EVENT)
        app.wait_for_title("Live cluster")
        second.respond("/live?status&continue", STREAM_HEAD + status)
        press("ctrl+q")  # The first server now accepts the connection, but never answers.
        wait_until("quitting", lambda: app.process.poll() == 0)


def check_refusals(program: str, home: Path) -> None:
    server = HttpPort()
    for response, expected in (
        ("HTTP/1.1 503 Service Unavailable\r\n\r\nit has 4 viewers\n", "refused: it has 4 viewers."),
        ("HTTP/1.1 200 OK\r\nContent-Type: text/html\r\n\r\n<html>\n", "is not a live view"),
        ("-ERR unknown command\r\n", "is not a live view"),
    ):
        command = [program, server.url, "--screenshot", str(home / "live.png")]
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as app:
            server.respond("/live?status", response)
            error = app.communicate()[1]
        if app.returncode != 2 or expected not in error:
            sys.exit(f"expected '{expected}', but got exit code {app.returncode} and {error}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        desktop = str(Path(sys.argv[1]).resolve())
        for check in (check_failover, check_refusals):
            check(desktop, Path(directory).resolve())
