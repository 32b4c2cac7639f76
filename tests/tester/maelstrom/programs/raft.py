"""A linearizable key-value store on Raft, as a Maelstrom node.

RAFT_BUG plants one of the bugs in BUGS. With RAFT_STATE=1 the node reports its state on standard error.
"""

import json
import os
import random
import time

from node import NOT_LEADER, Json, Node, execute

BUGS = {
    "keeps-leading",
    "votes-twice",
    "forgets-vote",
    "follows-stale-leader",
    "forgets-term",
    "counts-stale-votes",
    "votes-for-any-log",
    "ignores-previous-term",
    "truncates-always",
    "forgets-log",
    "commits-without-majority",
    "commits-old-terms",
    "leader-drops-tail",
    "reads-locally",
    "never-backs-up",
    "reads-beyond-log",
}
BUG = os.environ.get("RAFT_BUG", "")
REPORTS_STATE = os.environ.get("RAFT_STATE") == "1"

ELECTION_TIMEOUT_S = 0.15
HEARTBEAT_S = 0.05
MAX_ENTRIES = 16
JOURNAL = "journal.jsonl"


class Raft(Node):
    def start(self) -> None:
        self.term = 0
        self.voted_for: str | None = None
        self.log: list[Json] = [{"term": 0}]  # The dummy at index 0 precedes the first entry.
        self.recover()
        self.role = "follower"
        self.leader: str | None = None
        self.votes: set[str] = set()
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}
        self.commit_index = 0
        self.last_applied = 0
        self.store: dict[int, int] = {}
        self.last_request: dict[str, int] = {}  # By client.
        self.reset_election_timer()
        self.report_state()

    # Persistence. The journal has one line for each change.

    def recover(self) -> None:
        self.journal = os.open(JOURNAL, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
        with open(JOURNAL, encoding="utf-8") as lines:
            for line in lines:
                self.term, self.voted_for, index, entries = json.loads(line)
                self.log[index:] = entries
        if BUG == "forgets-vote":
            self.voted_for = None
        if BUG == "forgets-term":
            self.term = self.log[-1]["term"]
        if BUG == "forgets-log":
            del self.log[1:]

    def persist(self, first_changed_index: int | None = None) -> None:
        index = first_changed_index or len(self.log)
        os.write(self.journal, json.dumps([self.term, self.voted_for, index, self.log[index:]]).encode() + b"\n")
        self.report_state()

    def report_state(self) -> None:
        if REPORTS_STATE:
            names = ["term", "role", "voted_for", "commit_index", "last_applied"]
            state = {name: getattr(self, name) for name in names} | {"first_index": 1, "log": self.log[1:]}
            self.say("paxoscope-state " + json.dumps(state))

    # Elections

    def reset_election_timer(self) -> None:
        self.wake_at = time.monotonic() + ELECTION_TIMEOUT_S * (1 + random.random())

    def tick(self) -> None:
        if self.role == "leader":
            self.replicate()
        else:
            self.campaign()

    def observe_term(self, body: Json) -> None:
        if body["term"] <= self.term:
            return
        self.term, self.voted_for, self.leader = body["term"], None, None
        if self.role == "leader":
            if BUG == "keeps-leading" and body["type"].startswith("append_entries"):
                return
            self.reset_election_timer()
        self.role = "follower"
        self.persist()

    def is_majority(self, count: int) -> bool:
        return 2 * count > len(self.peers) + 1

    def campaign(self) -> None:
        self.term += 1
        self.role, self.voted_for, self.leader, self.votes = "candidate", self.name, None, set()
        self.persist()
        self.reset_election_timer()
        last = {"last_log_index": len(self.log) - 1, "last_log_term": self.log[-1]["term"]}
        for peer in self.peers:
            self.send(peer, {"type": "request_vote", "term": self.term, "candidate_id": self.name} | last)
        self.count_vote(self.name)

    def on_request_vote(self, src: str, body: Json) -> None:
        self.observe_term(body)
        free = self.voted_for in (None, src) or BUG == "votes-twice"
        up_to_date = (body["last_log_term"], body["last_log_index"]) >= (self.log[-1]["term"], len(self.log) - 1)
        granted = body["term"] == self.term and free and (up_to_date or BUG == "votes-for-any-log")
        if granted:
            self.voted_for = src
            self.persist()
            self.reset_election_timer()
        self.reply(src, body, {"type": "request_vote_res", "term": self.term, "vote_granted": granted})

    def on_request_vote_res(self, src: str, body: Json) -> None:
        self.observe_term(body)
        current = body["term"] == self.term or BUG == "counts-stale-votes"
        if self.role == "candidate" and current and body["vote_granted"]:
            self.count_vote(src)

    def count_vote(self, voter: str) -> None:
        self.votes.add(voter)
        if not self.is_majority(len(self.votes)):
            return
        self.say(f"{self.name} becomes leader of term {self.term}")
        self.role, self.leader = "leader", self.name
        if BUG == "leader-drops-tail":
            del self.log[self.commit_index + 1 :]
        self.next_index = dict.fromkeys(self.peers, len(self.log))
        self.match_index = dict.fromkeys(self.peers, 0)
        self.report_state()
        self.replicate()

    # Replication

    def replicate(self) -> None:
        self.wake_at = time.monotonic() + HEARTBEAT_S
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer: str) -> None:
        index = min(self.next_index[peer], len(self.log))
        body = {
            "type": "append_entries",
            "term": self.term,
            "prev_log_index": index - 1,
            "prev_log_term": self.log[index - 1]["term"],
            "entries": self.log[index : index + MAX_ENTRIES],
            "leader_commit": self.commit_index,
        }
        self.send(peer, body)

    def on_append_entries(self, src: str, body: Json) -> None:
        self.observe_term(body)
        previous, entries = body["prev_log_index"], body["entries"]
        success = body["term"] == self.term or BUG == "follows-stale-leader"
        if success and self.role != "leader":
            self.role, self.leader = "follower", src
            self.reset_election_timer()
        success = success and self.has_entry(previous, body["prev_log_term"])
        if success:
            self.merge(previous + 1, entries)
            self.commit(min(body["leader_commit"], previous + len(entries)))
        # After a mismatch, the leader tries again from the last entry that is known to be committed.
        index = {"match_index": previous + len(entries)} if success else {"retry_after": self.commit_index}
        self.reply(src, body, {"type": "append_entries_res", "term": self.term, "success": success} | index)

    def has_entry(self, index: int, term: int) -> bool:
        if index >= len(self.log) and BUG != "reads-beyond-log":
            return False
        return self.log[index]["term"] == term or BUG == "ignores-previous-term"  # reads-beyond-log

    def merge(self, first_index: int, entries: list[Json]) -> None:
        if BUG == "truncates-always":
            self.log[first_index:] = entries
            self.persist(first_index)
        for index, entry in enumerate(entries, first_index):
            if index >= len(self.log) or self.log[index]["term"] != entry["term"]:
                self.log[index:] = entries[index - first_index :]
                self.persist(index)
                return

    def on_append_entries_res(self, src: str, body: Json) -> None:
        self.observe_term(body)
        if self.role != "leader" or body["term"] != self.term:
            return
        if body["success"]:
            self.match_index[src] = max(self.match_index[src], body["match_index"])
            self.next_index[src] = self.match_index[src] + 1
            self.advance_commit_index()
        elif BUG != "never-backs-up":
            self.next_index[src] = body["retry_after"] + 1

    def advance_commit_index(self) -> None:
        for index in range(len(self.log) - 1, self.commit_index, -1):
            copies = 1 + sum(match >= index for match in self.match_index.values())
            replicated = self.is_majority(copies) or BUG == "commits-without-majority"
            if replicated and (self.log[index]["term"] == self.term or BUG == "commits-old-terms"):
                self.commit(index)
                return

    # The store

    def commit(self, index: int) -> None:
        if index <= self.commit_index:
            return
        self.commit_index = index
        while self.last_applied < self.commit_index:
            self.last_applied += 1
            self.apply(self.log[self.last_applied])
        self.report_state()

    def apply(self, entry: Json) -> None:
        client, request = entry["client"], entry["request"]
        if request["msg_id"] <= self.last_request.get(client, 0):
            return  # The network has duplicated or delayed a forwarded request.
        self.last_request[client] = request["msg_id"]
        result = execute(self.store, request)
        if self.role == "leader":
            self.reply(client, request, result)

    def on_request(self, client: str, request: Json) -> None:
        if self.role == "leader" and request["type"] == "read" and BUG == "reads-locally":
            self.reply(client, request, execute(self.store, request))
        elif self.role == "leader":
            self.log.append({"term": self.term, "client": client, "request": request})
            self.persist(len(self.log) - 1)
            self.advance_commit_index()
            self.replicate()
        elif "forwarded" in request:
            pass  # An error would promise that nothing happens, but the network may have made a copy.
        elif self.leader is not None:
            # It keeps the client's name as its source, so the leader answers the client directly.
            self.write(client, self.leader, request | {"forwarded": True})
        else:
            self.reply(client, request, {"type": "error", "code": NOT_LEADER, "text": "no leader is known"})

    on_read = on_write = on_cas = on_request


if __name__ == "__main__":
    assert not BUG or BUG in BUGS, BUG
    Raft().run()
