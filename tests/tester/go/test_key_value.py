"""The key/value lab: both correct services pass, and each planted bug is named with the part that is at fault."""

import json
import subprocess

from command import DEEP, PROGRAM, CommandTest, load_tests, place_of  # noqa: F401
from layouts import KV_APPENDS, KV_VERSIONS, LAB, course_store_files, lab_files, substitute

# For each planted bug: the service, the first seed that shows it, and what the report must say.
BUGS = {
    "compares-for-equality": (KV_APPENDS, 63, "applied-twice", "service"),
    "expires-table": (KV_APPENDS, 10, "applied-twice", "service"),
    "saves-no-table": (KV_APPENDS, 13, "table-not-in-snapshot", "service"),
    "matches-by-index": (KV_APPENDS, 2, "wrong-reply", "service"),
    "counts-operations": (KV_VERSIONS, 11, "wrong-reply", "service"),
    "returns-cached": (KV_APPENDS, 1, "cached-result", "service"),
    "reads-locally": (KV_VERSIONS, 4, "local-read", "service"),
    "blocks-applier": (KV_VERSIONS, 5, "blocked-applier", "service"),
    "waits-for-ever": (KV_VERSIONS, 2, "handler-waits", "service"),
    "stays-with-one-server": (KV_APPENDS, 8, "clerk-stays", "clerk"),
    "omits-maybe": (KV_VERSIONS, 5, "omits-maybe", "clerk"),
    "installs-stale-snapshots": (KV_APPENDS, 14, "stale-snapshot", "service"),
    "gives-up": (KV_APPENDS, 52, "gives-up", "clerk"),
    "takes-no-snapshots": (KV_APPENDS, 13, "state-size", "service"),
    "keeps-history": (KV_APPENDS, 16, "snapshot-size", "service"),
    "returns-nothing": (KV_APPENDS, 1, "misreports", "clerk"),
    "shares-one-id": (KV_APPENDS, 1, "lost-write", "unknown"),
    "appends-twice": (KV_APPENDS, 1, "replayed-entry", "unknown"),
}


class KeyValueTest(CommandTest):
    def test_both_correct_services_pass_and_finish_every_schedule(self):
        def check(service):
            seeds = 2000 if DEEP else 20
            summary = self.run_plain(service, "--json", "--seeds", seeds).summary
            self.assertEqual((summary["seeds"], summary["failures"], summary["part"]), (seeds, 0, "snapshot"))
            self.assertEqual([skipped["check"] for skipped in summary["skipped"]], ["leader-complete"])
            self.assertEqual([count["completed"] > 0 for count in summary["schedules"].values()], [True] * 14)

        self.for_each([KV_APPENDS, KV_VERSIONS], check)

    def test_each_bug_is_named(self):
        def check(bug):
            service, seed, name, layer = BUGS[bug]
            raft_bug = "delivers-stale-snapshots" if name == "stale-snapshot" else ""
            failure = self.first_failure(service, "--first-seed", seed, bug=raft_bug, KV_BUG=bug)
            self.assertEqual((failure.get("bug"), failure["layer"], failure["repeats"]), (name, layer, True), failure)
            if name in ("blocked-applier", "handler-waits"):
                self.assertEqual(failure["location"], "rsm/" + place_of(f" // {bug}", service.glob("rsm/*.go")))
            if DEEP:
                outcome = self.run_json(service, "--seeds", 200, "--keep-going", bug=raft_bug, KV_BUG=bug)
                # Without evidence that the table has ever worked, the more general name stands.
                general = "applied-twice" if name == "table-not-in-snapshot" else None
                self.assertLessEqual({one.get("bug") for one in outcome.failures}, {name, general, None})
                self.assertLessEqual(min(int(one["seed"]) for one in outcome.failures if one.get("bug") == name), 100)

        self.for_each(BUGS, check)

    def test_a_bug_in_raft_is_blamed_on_raft(self):
        for bug in ("commits-without-majority", "applies-wrong-command", "applies-only-newest", "never-backs-up"):
            failure = self.first_failure(KV_APPENDS, bug=bug)
            self.assertEqual(failure["layer"], "raft", failure)

    def test_a_failure_is_shrunk_replayed_and_traced(self):
        found = self.run_plain(KV_APPENDS, "--json", "--no-survey", "--seed", 13, KV_BUG="saves-no-table")
        (failure,) = found.failures
        self.assertLess(failure["faults"], failure["original_faults"])
        replayed = self.run_plain(KV_APPENDS, "--replay", failure["case"], KV_BUG="saves-no-table")
        report = " ".join(replayed.output.split())
        self.assertIn("The bug: the snapshot lacks the duplicate table (table-not-in-snapshot). The service is", report)
        self.assertLessEqual({"ask", "answer", "state", "print", "story"}, {line.get("k") for line in found.trace})
        (verdict,) = (line for line in found.trace if line.get("k") == "violation")
        self.assertIn("(table-not-in-snapshot). The service is at fault.", json.dumps(verdict))
        checked = subprocess.run([PROGRAM, "check-trace", "--json", failure["trace"]], capture_output=True, text=True)
        self.assertEqual(checked.returncode, 1, checked.stderr)
        result = json.loads(checked.stdout)
        violated = [check["check"] for check in result["checks"] if check["result"] == "violated"]
        self.assertEqual((violated, result["warnings"]), (["linearizable"], []))

    def test_the_courses_tester_is_left_out_and_snapshots_are_optional(self):
        files = course_store_files()
        files["kvraft1/rsm/rsm.go"] = (
            files["kvraft1/rsm/rsm.go"]
            .replace("r.persister.RaftStateSize() < r.maxRaftState", "true")
            .replace("persister.ReadSnapshot()", "[]byte{}")
        )
        lab = self.new_lab(files) / "src/kvraft1"
        self.assertEqual(self.passes(lab, "--seeds", 3).summary["part"], "persist")

    def test_a_flag_in_apply_msg_may_be_a_hint_or_mark_a_snapshot(self):
        files = course_store_files()
        substitute(files, r"CommandValid, SnapshotValid bool", r"\g<0>; ForSnapshot bool")
        # S1 flags some of its commands, and S2 sends a flagged value of another type before each.
        substitute(
            files,
            r"(messages = append\(messages, raftapi.ApplyMsg\{CommandValid: true,)( Command: command,)(.*)",
            r'if rf.me == 2 { \1 ForSnapshot: true, Command: struct{ Data string }{"state"},\3 }; '
            r"\1 ForSnapshot: rf.me == 1 && rf.lastApplied%3 == 0,\2\3",
        )
        substitute(files, r"op := message.Command.\(Op\)", "op, isOp := message.Command.(Op); if !isOp { return }")
        self.passes(self.new_lab(files) / "src/kvraft1", "--part", "log", "--seeds", 2)

    def test_a_case_with_a_schedule_of_one_lab_is_refused_for_the_other(self):
        failure = self.first_failure(KV_APPENDS, "--schedule", "isolated-get", KV_BUG="reads-locally")
        self.assertIn("does not fit the program", self.run_plain(LAB, "--replay", failure["case"]).errors)

    def test_an_autograder_gets_a_case_for_each_part(self):
        results = self.scratch / "results.json"
        self.run_plain(KV_APPENDS, "--gradescope", results, "--seeds", 9, "--no-shrink", KV_BUG="saves-no-table")
        scores = [(test["name"], test["score"]) for test in json.loads(results.read_text())["tests"]]
        self.assertEqual(scores, [("log", 1), ("persist", 1), ("snapshot", 0)])

    def test_what_is_not_supported_is_named(self):
        lab = self.new_lab(lab_files(2025) | {"shardkv1/client.go": "package shardkv\n"})
        self.assertIn("sharded key/value lab, which is not supported", self.refusal(lab / "src/shardkv1"))
        self.assertIn("log, persist or snapshot", self.run_plain(KV_APPENDS, "--part", "B").errors)
        self.assertIn("is not for the key/value lab", self.run_plain(KV_APPENDS, "--schedule", "figure-8").errors)
        self.assertIn("is only for the key/value lab", self.run_plain(LAB, "--schedule", "long-log").errors)
