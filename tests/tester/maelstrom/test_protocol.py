"""What a node writes: messages, replies to clients, prints, state lines and tracebacks."""

import json
import sys

from command import EXITS, MISFIT, PRINTER, REAL_TIME, TIMES, NodeTest

QUICKEST = TIMES[0]


def message(dest="n0", body='{"type": "relay_ok"}', src='"n0"'):
    return f'{{"src": {src}, "dest": {json.dumps(dest)}, "body": {body}}}\n'


BAD_MESSAGES = {
    message("lin-kv"): "sent a message to lin-kv, one of Maelstrom's services.",
    message("n3"): 'sent a message whose dest is "n3".',
    message(None): "sent a message whose dest is null.",
    message(src="null"): "sent a message whose src is null.",
    message(body="null"): "sent a message without a body.",
    message("c1", '{"type": "read_ok"}'): "sent c1 a reply whose in_reply_to is missing.",
    message().strip() + message(): "wrote a message that cannot be read (invalid JSON at column 58",
    message().replace('"', "'"): "wrote a message that cannot be read (invalid JSON at column 2",
    message(body="[" * 1000 + "]" * 1000): "values are nested more than 32 levels deep",
    '{"term": 3}\n': 'is not a message: "{"term": 3}".',
    "\x1b[31m" + "é" * 200 + "\n": 'is not a message: "?[31m' + "é" * 47 + '…".',
}

PYTHON_TRACEBACK = """Traceback (most recent call last):
  File "/usr/lib/python3.11/threading.py", line 975, in run
    self._target()
  File "/home/ada/raft.py", line 41, in append
    self.call(peer)
  File "/usr/lib/python3.11/queue.py", line 179, in get
    raise Empty
"""
JAVA_FRAMES = "\tat java.base/java.util.ArrayList.get(ArrayList.java:427)\n\tat raft.Log.at(Log.java:41)\n"

# What each runtime prints, whether the process then ends, and the report's description.
CRASHES = [
    (PYTHON_TRACEBACK + "KeyError: 7\n", False, "KeyError: 7 (raft.py:41)"),
    ("Exception in thread Thread-1 (run):\n" + PYTHON_TRACEBACK + "queue.Empty\n", False, "queue.Empty (raft.py:41)"),
    (
        "#<Thread:0x00007f raft.rb:2 run> terminated with exception (report_on_exception is true):\n"
        "/usr/lib/ruby/3.1.0/json/common.rb:216:in `parse': unexpected token (JSON::ParserError)\n"
        "\tfrom /home/ada/raft.rb:41:in `append'\n",
        False,
        "JSON::ParserError: unexpected token (raft.rb:41)",
    ),
    (
        "raft.rb:41:in 'Raft#append': undefined method 'term' for nil (NoMethodError)\n",
        False,
        "NoMethodError: undefined method 'term' for nil (raft.rb:41)",
    ),
    (
        "panic: runtime error: index out of range [3] with length 0\n\ngoroutine 18 [running]:\n"
        "sort.Slice({0x48e6a0?})\n\t/usr/local/go/src/sort/slice.go:29 +0xc5\n"
        "main.(*Raft).append(...)\n\t/home/ada/src/raft.go:41\n",
        True,
        "index out of range [3] with length 0 (raft.go:41)",
    ),
    (
        "/home/ada/raft.js:41\n  throw new Error('no leader');\n  ^\n\nError: no leader\n"
        "    at Raft.append (/home/ada/raft.js:41:9)\n"
        "    at listOnTimeout (node:internal/timers:581:17)\n\nNode.js v20\n",
        True,
        "Error: no leader (raft.js:41)",
    ),
    (
        'Exception in thread "pool-1" java.lang.IllegalStateException: no leader\n' + JAVA_FRAMES,
        False,
        "java.lang.IllegalStateException: no leader (Log.java:41)",
    ),
    ("java.lang.NullPointerException\n" + JAVA_FRAMES, False, "java.lang.NullPointerException (Log.java:41)"),
    ("thread '<unnamed>' panicked at src/raft.rs:41:9:\nno leader\n", False, "no leader (raft.rs:41)"),
]
HANDLED = [
    PYTHON_TRACEBACK + "TimeoutError: no reply\n",
    PYTHON_TRACEBACK + "KeyError: 7\n\nDuring handling of the above exception, another exception occurred:\n\n",
    PYTHON_TRACEBACK + "raft.NoSuchKey: 7\n",
    "raft.rb:41:in `call': no reply (Timeout::Error)\n\tfrom raft.rb:50:in `run'\n",
    "java.util.concurrent.TimeoutException\n" + JAVA_FRAMES,
    "Error: no reply\n    at Raft.call (/home/ada/raft.js:41:9)\n",
    "ERROR:root:" + PYTHON_TRACEBACK + "KeyError: 7\n",
    "\x1b[31m" + PYTHON_TRACEBACK + "KeyError: 7\n",
    "panic: just a word\nIndexError: another\n",
]
DYING_MAIN_THREAD = """import json, sys, threading, time
init = json.loads(input())
body = {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]}
print(json.dumps({"src": init["dest"], "dest": init["src"], "body": body}), flush=True)
threading.Thread(target=time.sleep, args=[3600]).start()
input()
sys.stderr.write("received: ")
raise ValueError("no such type")
"""


class ProtocolTest(NodeTest):
    def test_a_message_that_breaks_the_protocol_is_explained(self):
        def check(line):
            failure = self.failure([*PRINTER, 1, line], *QUICKEST)
            self.assertEqual((failure["kind"], failure["server"]), ("output", "n0"), failure["text"])
            self.assertIn(BAD_MESSAGES[line], failure["text"])

        self.for_each(BAD_MESSAGES, check)

    def test_a_message_may_have_blank_lines_around_it_and_arrive_in_pieces(self):
        line = message(body='{"type": "init", "node_id": "n0", "node_ids": ["n0"], "msg_id": 1.0}', src='"c0"')
        pieces = ["\ufeff\n\r\n  " + line[:20], line[20:-1], "\r", "\n"]

        def check(time):
            outcome = self.play_until_failure([*MISFIT, "init", "writes", *pieces, *EXITS], *time)
            self.assertIn("exit status 3", outcome.failures[0]["text"])
            sent_by_n0 = [line["name"] for line in outcome.trace if line.get("k") == "send" and line["s"] == 1]
            self.assertEqual(sent_by_n0[0], "init")

        self.for_each(TIMES, check)

    def test_a_reply_is_judged_by_its_type_and_code(self):
        cases = {
            '{"type": "TYPE_okay"}': ("output", 'with a message whose type is "'),
            '{"type": "TYPE_ok", "value": "7"}': ("violation", '"7"'),
            '{"type": "TYPE_ok", "value": 7.0}': ("violation", " 7"),
        }

        def check(body):
            kind, words = cases[body]
            failure = self.failure([*MISFIT, "init", "answers", body], *QUICKEST)
            self.assertEqual(failure["kind"], kind, failure["text"])
            self.assertIn(words, failure["text"] + failure["advice"])

        self.for_each(cases, check)

    def test_only_a_definite_error_promises_that_nothing_has_happened(self):
        def failed_checks(code):
            command = [*MISFIT, "init", "answers", json.dumps({"type": "error", "code": code})]
            outcome = self.run_json(command, "--seeds", 4, "--servers", 3, "--skip", "stall", *QUICKEST)
            return [failure["check"] for failure in outcome.failures]

        self.assertEqual((failed_checks(11), failed_checks(13)), (["linearizable"], []))

    def test_prints_and_states_reach_the_trace(self):
        lines = [
            'paxoscope-state {"term": 5, "role": "candidate", "voted_for": "n0"}',
            '12:00:01 INFO paxoscope-state: {"Role": "Role.LEADER", "commitIndex": 1.0, '
            '"log": [{"term": 4}], "first_index": 1}\r',
            'paxoscope-state {"term": "six"}',
            'paxoscope-state {"trem": 6}',
            "paxoscope-state {'term': 6}",
            "paxoscope-state is only a word here",
            "no line break",
        ]

        def check(time):
            outcome = self.play_until_failure([*MISFIT, "init", "says", "\n".join(lines), *EXITS], *time)
            states = [line for line in outcome.trace if line.get("k") == "state" and line["s"] == 1]
            self.assertEqual([state["role"] for state in states if "role" in state][-1], "leader")
            self.assertEqual([state["promised"] for state in states if "promised" in state][-1], 5)
            self.assertEqual([entry["epoch"] for entry in states[-1]["entries"]], [4])
            self.assertEqual(outcome.prints[1:6:2] + outcome.prints[6:], lines[2:])
            reasons = ['"term" must be an integer', '"trem" is not one of term, role', "invalid JSON at column 2"]
            for remark, reason in zip(outcome.prints[0:6:2], reasons, strict=True):
                self.assertIn(f"(Paxoscope: the next state line is wrong: {reason}", remark)

        self.for_each(TIMES, check)

    def test_the_traceback_of_each_runtime_is_a_crash_with_its_location(self):
        def check(case):
            text, ends, description = case
            failure = self.failure([*PRINTER, 2, text, *([3] if ends else [])], *QUICKEST)
            self.assertEqual(failure["kind"], "crash")
            self.assertTrue(failure["text"].endswith(f": {description}."), failure["text"])

        self.for_each(CRASHES, check)

    def test_a_traceback_may_follow_a_print_without_a_line_break(self):
        def check(case):
            text, ends, description = case
            failure = self.failure([*PRINTER, 2, "received ping" + text, *([3] if ends else [])], *QUICKEST)
            self.assertTrue(failure["text"].endswith(f": {description}."), failure["text"])

        headings = ("Traceback", "Exception in thread", "panic", "thread")
        self.for_each([case for case in CRASHES if case[0].startswith(headings)], check)

    def test_a_main_thread_that_reads_nothing_after_its_traceback_has_crashed(self):
        script = self.new_script(DYING_MAIN_THREAD, "node.py")
        failure = self.failure([sys.executable, "-S", script], *QUICKEST)
        self.assertEqual(failure["kind"], "crash", failure["text"])
        self.assertTrue(failure["text"].endswith(": ValueError: no such type (node.py:8)."), failure["text"])

    def test_an_exception_that_the_node_has_handled_is_no_crash(self):
        self.assertEqual(self.play([*MISFIT, "request", "says", "".join(HANDLED)], *REAL_TIME).failures, [])
