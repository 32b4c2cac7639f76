"""Stage 1 of the tutorial on the Python starter."""

import random

from node import Node, report_state

node = Node()
term, role, vote, votes, timer = 0, "follower", None, set(), None


def become(new_role):
    global role, timer
    role = new_role
    report_state(term=term, role=role)
    if timer:
        timer.cancel()
    timer = node.after(0.1, lead) if role == "leader" else node.after(random.uniform(0.3, 0.6), campaign)


def is_current(message):
    global term, vote
    if message.body["term"] > term:
        term, vote = message.body["term"], None
        become("follower")
    return message.body["term"] == term


def campaign():
    global term, vote, votes
    term, vote, votes = term + 1, node.id, {node.id}
    become("candidate")
    for peer in node.peers:
        node.call(peer, {"type": "request_vote", "term": term, "last_log_index": 0, "last_log_term": 0}, on_vote)


def on_vote(reply):
    if is_current(reply) and role == "candidate" and reply.body["vote_granted"]:
        votes.add(reply.src)
        if 2 * len(votes) > len(node.peers) + 1:
            lead()


def lead():
    become("leader")
    fields = {"prev_log_index": 0, "prev_log_term": 0, "entries": [], "leader_commit": 0}
    for peer in node.peers:
        node.call(peer, {"type": "append_entries", "term": term, **fields}, is_current)


def on_request_vote(request):
    global vote
    granted = is_current(request) and vote in (None, request.src)
    if granted:
        vote = request.src
        become("follower")
    node.reply(request, {"type": "request_vote_ok", "term": term, "vote_granted": granted})


def on_append_entries(request):
    success = is_current(request)
    if success:
        become("follower")
    node.reply(request, {"type": "append_entries_ok", "term": term, "success": success})


node.on("request_vote", on_request_vote)
node.on("append_entries", on_append_entries)
node.run(lambda: become("follower"))
