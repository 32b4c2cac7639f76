"""A key-value store that is not Raft: n0 is the primary for good, and the other nodes relay requests to it.

With PRIMARY_BUG=caches-reads, a node answers a read with the last value that it has seen.
"""

import os

from node import Json, Node, execute

PRIMARY = "n0"
CACHES_READS = os.environ.get("PRIMARY_BUG") == "caches-reads"


class Primary(Node):
    def start(self) -> None:
        self.store: dict[int, int] = {}  # At the other nodes, it is a cache.
        self.executed: set[int] = set()
        self.relayed: dict[int, tuple[str, Json]] = {}

    def on_request(self, client: str, request: Json) -> None:
        cached = CACHES_READS and request["type"] == "read" and request["key"] in self.store
        if self.name == PRIMARY or cached:
            self.reply(client, request, execute(self.store, request))
        else:
            self.send(PRIMARY, {"type": "relay", "request": request})
            self.relayed[self.last_msg_id] = (client, request)

    on_read = on_write = on_cas = on_request

    def on_relay(self, src: str, body: Json) -> None:
        request = body["request"]
        if request["msg_id"] not in self.executed:
            self.executed.add(request["msg_id"])
            self.reply(src, body, {"type": "relay_ok", "result": execute(self.store, request)})

    def on_relay_ok(self, src: str, body: Json) -> None:
        client, request = self.relayed[body["in_reply_to"]]
        if body["result"]["type"] == "read_ok":
            self.store[request["key"]] = body["result"]["value"]
        self.reply(client, request, body["result"])


if __name__ == "__main__":
    Primary().run()
