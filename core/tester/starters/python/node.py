"""The message loop and the timers of a Maelstrom node. You should not need to change this file.

Everything runs on one thread, one handler or timer at a time, so your code needs no locks. A handler must never
sleep or wait: to do something later, set a timer.
"""

import heapq
import json
import os
import select
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

Body = dict[str, Any]

# A lost request never gets its reply, so only this many callbacks are kept.
MAX_OPEN_CALLS = 10_000


@dataclass
class Message:
    src: str
    body: Body


@dataclass(order=True)
class Timer:
    deadline: float
    action: Callable[[], None] = field(compare=False)
    cancelled: bool = field(default=False, compare=False)

    def cancel(self) -> None:
        self.cancelled = True


def log(*values: object) -> None:
    """Prints to standard error. Standard output is only for messages."""
    print(*values, file=sys.stderr, flush=True)


def report_state(**state: object) -> None:
    """Tells Paxoscope this server's state, for the lab. If you use it, call it after every change."""
    log("paxoscope-state", json.dumps(state))


class Node:
    def __init__(self) -> None:
        self.id = ""  # This server's name, such as "n0". It is set before `start` is called.
        self.peers: list[str] = []  # The other servers.
        self._handlers: dict[str, Callable[[Message], None]] = {}
        self._calls: dict[int, Callable[[Message], None]] = {}
        self._timers: list[Timer] = []
        self._last_msg_id = 0

    def on(self, message_type: str, handler: Callable[[Message], None]) -> None:
        """Calls `handler` for each request of this type."""
        self._handlers[message_type] = handler

    def send(self, dest: str, body: Body) -> None:
        """Sends a message. It may be lost, delayed or duplicated."""
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def reply(self, request: Message, body: Body) -> None:
        self.send(request.src, {**body, "in_reply_to": request.body["msg_id"]})

    def call(self, dest: str, body: Body, on_reply: Callable[[Message], None]) -> None:
        """Sends a request. `on_reply` is called at most once, and possibly much later."""
        self._last_msg_id += 1
        self._calls[self._last_msg_id] = on_reply
        self._calls.pop(self._last_msg_id - MAX_OPEN_CALLS, None)
        self.send(dest, {**body, "msg_id": self._last_msg_id})

    def after(self, seconds: float, action: Callable[[], None]) -> Timer:
        """Calls `action` once, unless the timer is cancelled first."""
        timer = Timer(time.monotonic() + seconds, action)
        heapq.heappush(self._timers, timer)
        return timer

    def run(self, start: Callable[[], None]) -> None:
        """Answers `init`, calls `start`, and handles messages and timers until standard input ends."""

        def initialize(message: Message) -> None:
            self.id = message.body["node_id"]
            self.peers = [server for server in message.body["node_ids"] if server != self.id]
            self.reply(message, {"type": "init_ok"})
            start()

        self.on("init", initialize)
        unfinished_line = b""
        while True:
            readable, _, _ = select.select([sys.stdin], [], [], self._fire_timers())
            if not readable:
                continue
            received = os.read(sys.stdin.fileno(), 65536)
            if not received:
                return
            *lines, unfinished_line = (unfinished_line + received).split(b"\n")
            for line in lines:
                envelope = json.loads(line)
                self._dispatch(Message(envelope["src"], envelope["body"]))

    def _fire_timers(self) -> float | None:
        """Fires the timers that are due, and returns the time until the next one."""
        now = time.monotonic()
        while self._timers and (self._timers[0].cancelled or self._timers[0].deadline <= now):
            timer = heapq.heappop(self._timers)
            if not timer.cancelled:
                timer.action()
        return max(0, self._timers[0].deadline - time.monotonic()) if self._timers else None

    def _dispatch(self, message: Message) -> None:
        if "in_reply_to" in message.body:
            if on_reply := self._calls.pop(message.body["in_reply_to"], None):
                on_reply(message)
        elif handler := self._handlers.get(message.body["type"]):
            handler(message)
        else:
            log("no handler for", message.body["type"], "from", message.src)
