"""The correct nodes pass, and each planted bug is found and named, in both kinds of time."""

import json
import unittest

from command import DEEP, HAS_VIRTUAL_TIME, PATIENCE_S, PRIMARY, RAFT, REAL_TIME, NodeTest, planted_line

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
# The first seed that shows each bug, if that is not 1. With another Python, the search may continue from there.
FIRST_SEEDS = {
    "follows-stale-leader": 2,
    "ignores-previous-term": 4,
    "forgets-log": 2,
    "commits-old-terms": 11,
    "reads-beyond-log": 3,
    "never-backs-up": 4,
}


class BugTest(NodeTest):
    def assert_all_checks_hold(self, seeds, *flags, **variables):
        summary = self.passes(RAFT, "--seeds", seeds, *flags, **variables).summary
        self.assertEqual((summary["seeds"], summary["part"]), (seeds, "store"))
        if summary["inconclusive"] == seeds and not summary["exact"]:
            self.skipTest("the machine was so busy that the checks may have seen nothing")
        self.assertEqual(summary["remarks"], [])
        skipped = {check["check"] for check in summary["skipped"]}
        self.assertEqual(skipped & {rule for rule, *_ in BUGS.values()}, set())


@unittest.skipUnless(HAS_VIRTUAL_TIME, "virtual time needs Linux on x86-64")
class VirtualTimeTest(BugTest):
    def first_failure(self, bug, *flags, first_seed=None):
        """The deep run shows that a search from seed 1 finds the bug."""
        first_seed = first_seed or (1 if DEEP else FIRST_SEEDS.get(bug, 1))
        outcome = self.run_json(RAFT, "--first-seed", first_seed, "--seeds", 60, "--jobs", 1, *flags, RAFT_BUG=bug)
        self.assertEqual(outcome.code, 1, outcome.output)
        return outcome.failures[0]

    def test_the_correct_raft_passes(self):
        self.assert_all_checks_hold(200 if DEEP else 4)
        self.assert_all_checks_hold(200 if DEEP else 4, "--restarts", RAFT_STATE="1")

    def test_each_broken_rule_is_named(self):
        def check(bug):
            rule, *flags = *BUGS[bug], "--servers", 3
            failure = self.first_failure(bug, *flags)
            while failure["check"] != rule and int(failure["seed"]) < 60:  # A bug may break other rules too.
                failure = self.first_failure(bug, *flags, first_seed=int(failure["seed"]) + 1)
            self.assertEqual(failure["check"], rule)

        self.for_each(BUGS, check)

    def test_a_crash_is_located(self):
        failure = self.first_failure("reads-beyond-log")
        self.assertEqual((failure["kind"], failure["location"]), ("crash", planted_line("reads-beyond-log")))
        self.assertRegex(failure["text"], r"^n\d crashed at .*: IndexError: list index out of range \(raft\.py:")

    def test_a_stall_is_reported(self):
        self.assertEqual(self.first_failure("never-backs-up")["kind"], "stall")

    def test_a_shrunk_failure_repeats_until_the_bug_is_fixed(self):
        outcome = self.run_plain(RAFT, "--json", "--jobs", 1, RAFT_BUG="commits-without-majority")
        (found,) = outcome.failures
        self.assertEqual((found["check"], found["repeats"]), ("commit-majority", True))
        self.assertEqual(outcome.summary["survey"]["seeds"], 12)
        again = self.run_json([], "--replay", found["case"], RAFT_BUG="commits-without-majority")
        self.assertEqual(again.failures[0]["text"], found["text"])
        self.passes([], "--replay", found["case"])

    def test_a_node_that_is_not_raft_is_checked_for_linearizability(self):
        skipped = {check["check"] for check in self.passes(PRIMARY, "--seeds", 4).summary["skipped"]}
        self.assertIn("one-leader", skipped)
        self.assertNotIn("linearizable", skipped)
        stale = self.run_json(PRIMARY, "--jobs", 1, PRIMARY_BUG="caches-reads").failures[0]
        self.assertEqual(stale["check"], "linearizable")


class RealTimeTest(BugTest):
    # Few seeds catch the commit itself, but nearly all runs of this schedule lose the entry afterwards.
    bugs = BUGS | {"commits-old-terms": ("leader-complete", "--schedule", "figure-8")}

    def assert_named(self, bug):
        """Plays seeds until one breaks the bug's rule. How many that takes depends on the machine."""
        rule, *flags = self.bugs[bug]
        search = ["--json", "--no-shrink", "--keep-going", "--time-budget", f"{PATIENCE_S}s", "--jobs", 2]
        process, temporary = self.start(RAFT, *search, "--servers", 3, *flags, *REAL_TIME, RAFT_BUG=bug)
        checks = set()
        for line in process.stdout:
            checks.add(json.loads(line).get("check"))
            if rule in checks:
                break
        process.terminate()
        self.assertIn(rule, checks, self.finish(process, temporary).errors)

    def test_the_correct_raft_passes_and_each_broken_rule_is_named(self):
        def check(bug):
            if bug == "none":
                self.assert_all_checks_hold(4, *REAL_TIME, "--jobs", 4, "--restarts")
            else:
                self.assert_named(bug)

        # The checks are the same in both kinds of time. This sample needs a cut and a restart.
        bugs = BUGS if DEEP or not HAS_VIRTUAL_TIME else ["commits-without-majority", "forgets-log"]
        self.for_each(["none", *bugs], check, at_once=4)
