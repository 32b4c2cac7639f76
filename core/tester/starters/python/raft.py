"""Your Raft. The manual's page "Writing Raft from scratch" describes each stage.

paxoscope test --part election -- python3 raft.py
"""

import random

from node import Message, Node, Timer, log

TEMPORARILY_UNAVAILABLE = 11


class Raft:
    def __init__(self, node: Node) -> None:
        self.node = node
        self.term = 0
        self.role = "follower"
        self.election_timer: Timer | None = None
        # Stage 1: handle "request_vote" and "append_entries".
        for operation in ("read", "write", "cas"):
            node.on(operation, self.on_client_request)

    def start(self) -> None:
        """Runs once, when the node knows its name and its peers."""
        self.reset_election_timer()

    def reset_election_timer(self) -> None:
        if self.election_timer:
            self.election_timer.cancel()
        self.election_timer = self.node.after(random.uniform(0.3, 0.6), self.on_election_timeout)

    def on_election_timeout(self) -> None:
        # Stage 1: start an election, with self.node.call(peer, body, on_reply) for each of self.node.peers.
        log("election timeout in term", self.term)
        self.reset_election_timer()

    def on_client_request(self, request: Message) -> None:
        # Stage 2: on the leader, append the request to the log. Stage 3: reply when its entry is applied.
        self.node.reply(request, {"type": "error", "code": TEMPORARILY_UNAVAILABLE, "text": "not the leader"})


if __name__ == "__main__":
    raft = Raft(Node())
    raft.node.run(raft.start)
