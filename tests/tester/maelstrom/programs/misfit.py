"""The store of primary.py, in which n0 misbehaves: misfit.py WHEN HABIT [ARGUMENT...] [and WHEN HABIT ...].

WHEN is "start" (every node does it), "init" (just after the reply) or "request" (the first).
HABIT is a method of Misfit. The tests start hundreds of these nodes, so a habit imports what only it needs.
"""

import itertools
import json
import os
import sys
import time

from node import Json, execute
from primary import PRIMARY, Primary

MEGABYTE = 1 << 20


def create_file(path: str) -> None:
    open(path, "w").close()


class Misfit(Primary):
    def __init__(self, words: list[str]) -> None:
        super().__init__()
        self.plans = [list(plan) for is_and, plan in itertools.groupby(words, "and".__eq__) if not is_and]
        self.fixed_answer = ""
        self.misbehave("start")

    def misbehave(self, now: str) -> None:
        while self.plans and self.plans[0][0] == now and self.name in ("", PRIMARY):
            _, habit, *arguments = self.plans.pop(0)
            getattr(self, habit)(*arguments)

    def on_init(self, src: str, body: Json) -> None:
        super().on_init(src, body)
        self.misbehave("init")

    def on_request(self, client: str, request: Json) -> None:
        self.misbehave("request")
        if self.fixed_answer:
            execute(self.store, request)
            self.reply(client, request, json.loads(self.fixed_answer.replace("TYPE", request["type"])))
        else:
            super().on_request(client, request)

    on_read = on_write = on_cas = on_request

    def writes(self, *pieces: str) -> None:
        for piece in pieces:
            os.write(1, os.fsencode(piece))
            time.sleep(0.002)

    def says(self, text: str) -> None:
        os.write(2, os.fsencode(text))

    def answers(self, body: str) -> None:
        """Gives this reply to every request, after executing it."""
        self.fixed_answer = body

    def exits(self) -> None:
        sys.exit(3)

    def writes_long_line(self, stream: str) -> None:
        for _ in range(100):
            os.write(int(stream), b"x" * MEGABYTE)
        os.write(int(stream), b"\n")

    def floods(self) -> None:
        while True:
            os.write(2, b"chatter\n" * 1000)

    def loops(self, sign: str = "") -> None:
        if sign:
            create_file(sign)
        while True:
            pass

    def sleeps(self) -> None:
        time.sleep(1e6)

    def hoards(self) -> None:
        self.hoard = b"x" * (1100 * MEGABYTE)
        self.sleeps()

    def raises(self) -> None:
        print([][3])  # raises

    def raises_in_thread(self) -> None:
        import threading

        threading.Thread(target=lambda: int("x")).start()  # raises_in_thread

    def is_killed(self) -> None:
        import signal

        os.kill(os.getpid(), signal.SIGSEGV)

    def is_starved(self, directory: str) -> None:
        """Stops until the test sends SIGCONT. It leaves its process ID as a file name in `directory`."""
        import signal

        create_file(f"{directory}/{os.getpid()}")
        os.kill(os.getpid(), signal.SIGSTOP)

    def blocks(self, directory: str) -> None:
        """Waits until the test opens a new named pipe below `directory`. Virtual time would discard a SIGSTOP."""
        import tempfile

        pipe = f"{tempfile.mkdtemp(dir=directory)}/pipe"
        os.mkfifo(pipe)
        open(pipe).close()

    def has_child(self, sign: str, place: str = "") -> None:
        """Starts a process that ignores polite signals and the end of its input, and then creates `sign`."""
        import subprocess

        script = "trap '' HUP INT TERM; : >\"$0\"; while :; do sleep 1000; done"
        subprocess.Popen(["sh", "-c", script, sign], start_new_session=place == "in-own-session")
        while not os.path.exists(sign):
            time.sleep(0.01)

    def polls(self) -> None:
        """Waits for another thread without a system call, which works only if both can run."""
        import threading

        done: list[bool] = []
        threading.Timer(0.05, done.append, [True]).start()
        while not done:
            pass

    def works(self, seconds: str) -> None:
        while time.process_time() < float(seconds):
            pass
        self.say("has started")

    def computes(self, seconds: str) -> None:
        """Uses real processor time. Only /proc tells it, because virtual time replaces every clock."""
        ticks = 0
        while ticks < float(seconds) * os.sysconf("SC_CLK_TCK"):
            sum(range(1_000_000))
            with open("/proc/self/stat") as status:
                ticks = int(status.read().rpartition(")")[2].split()[11])

    def lists_directory(self) -> None:
        self.say(f"finds {sorted(os.listdir())}")
        assert os.path.samefile(".", os.environ["PAXOSCOPE_DATA_DIR"])
        open("saved", "x").close()


if __name__ == "__main__":
    Misfit(sys.argv[1:]).run()
