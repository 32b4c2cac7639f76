"""The message loop that the Maelstrom nodes in this directory share. It has one thread."""

import json
import os
import select
import time

Json = dict

NOT_LEADER = 11
NO_SUCH_KEY = 20
MISMATCH = 22


class Node:
    """Calls on_TYPE(src, body) for each message, and tick() when the time is `wake_at`."""

    def __init__(self) -> None:
        self.name = ""
        self.peers: list[str] = []
        self.last_msg_id = 0
        self.wake_at: float | None = None

    def start(self) -> None:
        """Runs once the node knows its name and its peers."""

    def tick(self) -> None:
        raise NotImplementedError

    def write(self, src: str, dest: str, body: Json) -> None:
        os.write(1, json.dumps({"src": src, "dest": dest, "body": body}).encode() + b"\n")

    def send(self, dest: str, body: Json) -> None:
        self.last_msg_id += 1
        self.write(self.name, dest, body | {"msg_id": self.last_msg_id})

    def reply(self, dest: str, request: Json, body: Json) -> None:
        self.write(self.name, dest, body | {"in_reply_to": request["msg_id"]})

    def say(self, text: str) -> None:
        os.write(2, text.encode() + b"\n")

    def on_init(self, src: str, body: Json) -> None:
        self.name = body["node_id"]
        self.peers = [name for name in body["node_ids"] if name != self.name]
        self.start()
        self.reply(src, body, {"type": "init_ok"})

    def run(self) -> None:
        unfinished = b""
        while True:
            timeout = None if self.wake_at is None else max(0, self.wake_at - time.monotonic())
            if select.select([0], [], [], timeout)[0]:
                data = os.read(0, 1 << 16)
                if not data:
                    return
                *lines, unfinished = (unfinished + data).split(b"\n")
                for line in lines:
                    message = json.loads(line)
                    getattr(self, "on_" + message["body"]["type"])(message["src"], message["body"])
            if self.wake_at is not None and time.monotonic() >= self.wake_at:
                self.tick()


def execute(store: dict[int, int], request: Json) -> Json:
    """Applies a read, write or cas to the store, and returns the body of the reply."""
    key = request["key"]
    if request["type"] == "write":
        store[key] = request["value"]
        return {"type": "write_ok"}
    if key not in store:
        return {"type": "error", "code": NO_SUCH_KEY, "text": "no such key"}
    if request["type"] == "read":
        return {"type": "read_ok", "value": store[key]}
    if store[key] != request["from"]:
        return {"type": "error", "code": MISMATCH, "text": f"the value is {store[key]}"}
    store[key] = request["to"]
    return {"type": "cas_ok"}
