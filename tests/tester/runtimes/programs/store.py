"""A threaded lin-kv node. n0 holds the store, and the others forward requests to it.

The programs in the other languages do the same. Each prints whatever could differ between two runs.
"""

import itertools
import json
import os
import random
import sys
import threading
import time
import uuid

lock = threading.RLock()
store = {}
forwarded = {}
forward_ids = itertools.count(1)
me = ""


def log(*words):
    with lock:
        print(*words, file=sys.stderr, flush=True)


def send(dest, body):
    with lock:
        print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def apply(body):
    key = body["key"]
    if body["type"] != "write" and key not in store:
        return {"type": "error", "code": 20}
    if body["type"] == "read":
        return {"type": "read_ok", "value": store[key]}
    if body["type"] == "cas" and store[key] != body["from"]:
        return {"type": "error", "code": 22}
    store[key] = body["value" if body["type"] == "write" else "to"]
    return {"type": body["type"] + "_ok"}


def handle(source, body):
    time.sleep(random.uniform(0.001, 0.004))
    with lock:
        if "in_reply_to" in body:
            if request := forwarded.pop(body["in_reply_to"], None):
                send(request[0], body | {"in_reply_to": request[1]})
        elif me == "n0":
            send(source, apply(body) | {"in_reply_to": body["msg_id"]})
        else:
            number = next(forward_ids)
            forwarded[number] = (source, body["msg_id"])
            send("n0", body | {"msg_id": number})


def tick():
    never = threading.Event()
    while not never.wait(random.uniform(0.2, 0.3)):
        order = "".join({"a", "b", "c", "d", "e", "f"})
        log("tick", int(time.time() * 1000), order, uuid.uuid4(), os.getpid(), threading.get_native_id(), object())


for line in sys.stdin:
    message = json.loads(line)
    if message["body"]["type"] == "init":
        me = message["body"]["node_id"]
        send(message["src"], {"type": "init_ok", "in_reply_to": message["body"]["msg_id"]})
        threading.Thread(target=tick, daemon=True).start()
    else:
        threading.Thread(target=handle, args=(message["src"], message["body"])).start()
