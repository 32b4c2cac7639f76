"""The correct nodes pass, and each planted bug is found and named, in both kinds of time."""

import json
import unittest

from command import DEEP, HAS_VIRTUAL_TIME, PRIMARY, RAFT, REAL_TIME, NodeTest, planted_line

# For each bug, the check that must find it, and flags that lead to it sooner.
BUGS = {
    "keeps-leading": ("one-leader",),
    "votes-twice": ("one-vote",),
    "forgets-vote": ("one-vote", "--restarts", "--schedule", "crash-after-vote"),
    "follows-stale-leader": ("stale-term",),
    "forgets-term": ("one-vote", "--restarts", "--schedule", "crash-after-vote"),
    "counts-stale-votes": ("leader-majority", "--schedule", "stale-vote"),
    "votes-for-any-log": ("vote-restriction", "--schedule", "short-candidate"),
    "ignores-previous-term": ("log-matching",),
    "truncates-always": ("ack-kept", "--schedule", "late-append"),
    "forgets-log": ("ack-kept", "--restarts", "--schedule", "crash-after-ack"),
    "commits-without-majority": ("commit-majority",),
    "commits-old-terms": ("commit-term",),
    "leader-drops-tail": ("leader-complete",),
    "reads-locally": ("linearizable", "--schedule", "deposed-read"),
}


class BugTest(NodeTest):
    bugs = BUGS

    def assert_named(self, bug, *time_flags):
        """Plays seeds until one breaks the bug's rule. A bug may break others too."""
        rule, *flags = self.bugs[bug]
        flags = ["--json", "--no-shrink", "--keep-going", "--seeds", 60, "--servers", 3, *flags, *time_flags]
        process, temporary = self.start(RAFT, *flags, RAFT_BUG=bug)
        checks = set()
        for line in process.stdout:
            checks.add(json.loads(line).get("check"))
            if rule in checks:
                break
        process.terminate()
        self.assertIn(rule, checks, self.finish(process, temporary).errors)

    def assert_all_checks_hold(self, seeds, *flags, **variables):
        summary = self.passes(RAFT, "--seeds", seeds, *flags, **variables).summary
        self.assertEqual((summary["seeds"], summary["part"], summary["remarks"]), (seeds, "store", []))
        skipped = {check["check"] for check in summary["skipped"]}
        self.assertEqual(skipped & {rule for rule, *_ in BUGS.values()}, set())


@unittest.skipUnless(HAS_VIRTUAL_TIME, "virtual time needs Linux on x86-64")
class VirtualTimeTest(BugTest):
    def test_the_correct_raft_passes(self):
        self.assert_all_checks_hold(200 if DEEP else 6)
        self.assert_all_checks_hold(200 if DEEP else 6, "--restarts", RAFT_STATE="1")

    def test_each_broken_rule_is_named(self):
        self.for_each(BUGS, lambda bug: self.assert_named(bug, "--jobs", 1))

    def test_a_crash_is_located(self):
        failure = self.run_json(RAFT, "--seeds", 100, RAFT_BUG="reads-beyond-log").failures[0]
        self.assertEqual((failure["kind"], failure["location"]), ("crash", planted_line("reads-beyond-log")))
        self.assertRegex(failure["text"], r"^n\d crashed at .*: IndexError: list index out of range \(raft\.py:")

    def test_a_stall_is_reported(self):
        self.assertEqual(self.run_json(RAFT, "--seeds", 100, RAFT_BUG="never-backs-up").failures[0]["kind"], "stall")

    def test_a_shrunk_failure_repeats_until_the_bug_is_fixed(self):
        found = self.run_plain(RAFT, "--json", RAFT_BUG="commits-without-majority").failures[0]
        self.assertEqual((found["check"], found["repeats"]), ("commit-majority", True))
        again = self.run_json([], "--replay", found["case"], RAFT_BUG="commits-without-majority")
        self.assertEqual(again.failures[0]["text"], found["text"])
        self.passes([], "--replay", found["case"])

    def test_a_node_that_is_not_raft_is_checked_for_linearizability(self):
        skipped = {check["check"] for check in self.passes(PRIMARY, "--seeds", 4).summary["skipped"]}
        self.assertIn("one-leader", skipped)
        self.assertNotIn("linearizable", skipped)
        self.assertEqual(self.run_json(PRIMARY, PRIMARY_BUG="caches-reads").failures[0]["check"], "linearizable")


class RealTimeTest(BugTest):
    # Few seeds catch the commit itself, but nearly all runs of this schedule lose the entry afterwards.
    bugs = BUGS | {"commits-old-terms": ("leader-complete", "--schedule", "figure-8")}

    def test_the_correct_raft_passes_and_each_broken_rule_is_named(self):
        def check(bug):
            if bug == "none":
                self.assert_all_checks_hold(4, *REAL_TIME, "--jobs", 4, "--restarts")
            else:
                self.assert_named(bug, *REAL_TIME, "--jobs", 3)

        self.for_each(["none", *BUGS], check, at_once=16)
