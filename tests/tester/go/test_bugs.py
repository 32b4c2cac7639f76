"""The correct Raft passes, and each planted bug is found and named."""

import re

from command import DEEP, CommandTest, load_tests, planted_line  # noqa: F401
from layouts import LAB

# For each bug, the check that must find it, and flags that lead to it sooner.
VIOLATIONS = {
    "follower-claims-to-lead": ("one-leader",),
    "votes-twice": ("one-vote",),
    "forgets-vote": ("one-vote", "--schedule", "crash-after-vote"),
    "follows-stale-leader": ("stale-term",),
    "counts-stale-votes": ("leader-majority", "--schedule", "stale-vote"),
    "votes-for-any-log": ("vote-restriction", "--schedule", "short-candidate"),
    "ignores-previous-term": ("log-matching",),
    "truncates-always": ("ack-kept", "--schedule", "late-append"),
    "commits-without-majority": ("commit-majority",),
    "commits-old-terms": ("commit-term", "--schedule", "figure-8"),
    "leader-drops-tail": ("leader-complete",),
    "applies-wrong-command": ("decided-agree",),
    "applies-only-newest": ("apply-order",),
    "keeps-first-snapshot": ("snapshots-agree",),
}
# The first seed that shows each bug, if that is not 1. With another Go, the search may continue from there.
FIRST_SEEDS = {"votes-twice": 2, "ignores-previous-term": 13, "commits-old-terms": 4, "leader-drops-tail": 29}

# For each bug with a marked line, the kind of failure and a part of its sentence.
ENDINGS = {
    "loops": ("hang", "2 s of processor time"),
    "floods-output": ("limit", "the limit is 256 MB"),
    "floods-memory": ("limit", "the limit is 1 GB"),
    "panics-in-timer": ("crash", "the timer has fired"),
    "unlocks-twice": ("crash", "unlock of unlocked mutex"),
    "recurses": ("crash", "stack overflow"),
    "exits": ("crash", "os.Exit(3)"),
    "logs-fatal": ("crash", "log.Fatal: S"),
}


class BugTest(CommandTest):
    def test_the_correct_raft_passes_every_check(self):
        seeds = 200 if DEEP else 20
        summary = self.run_plain(LAB, "--json", "--seeds", seeds).summary
        self.assertEqual((summary["seeds"], summary["failures"]), (seeds, 0))
        self.assertEqual((summary["part"], summary["exact"]), ("snapshot", True))
        self.assertEqual([skipped["check"] for skipped in summary["skipped"]], ["linearizable"])
        self.assertEqual(summary["remarks"], [])

    def test_each_broken_rule_is_named(self):
        def check(bug):
            rule, *flags = VIOLATIONS[bug]
            found, seed = None, 1 if DEEP else FIRST_SEEDS.get(bug, 1)
            while found != rule and seed <= 200:  # A bug may break other rules too.
                failure = self.first_failure(LAB, "--first-seed", seed, "--seeds", 200, *flags, bug=bug)
                found, seed = failure["check"], int(failure["seed"]) + 1
            self.assertEqual(found, rule)

        self.for_each(VIOLATIONS, check)

    def test_a_program_that_ends_or_runs_away_is_located(self):
        def check(bug):
            kind, words = ENDINGS[bug]
            outcome = self.run_json(LAB, "--seeds", 1, bug=bug)
            self.assertEqual(outcome.code, 1, outcome.output + outcome.errors)
            failure = outcome.failures[0]
            self.assertEqual((failure["kind"], failure["location"]), (kind, planted_line(bug)), failure["text"])
            self.assertIn(words, failure["text"])
            # The prints before the end survive it, and tell who the culprit is.
            self.assertIn(f"{failure['server']}, term", self.last_print(outcome, "becomes leader"))

        self.for_each(ENDINGS, check)

    def last_print(self, outcome, words):
        return [line["text"] for line in outcome.trace if words in line.get("text", "")][-1]

    def test_a_panic_names_the_request_and_the_calls(self):
        failure = self.first_failure(LAB, "--seeds", 100, bug="reads-beyond-log")
        self.assertRegex(failure["text"], r"^S\d crashed .* while handling AppendEntries from S\d: index out of range")
        calls = re.findall(r"(?m)^(\S+) \((\w+\.go):\d+\)$", failure["stack"])
        self.assertEqual(calls[0], ("entryList.at", "entry_list.go"))
        self.assertEqual(calls[-1], ("(*Raft).AppendEntries", "replication.go"))

    def test_an_unknown_handler_is_named(self):
        failure = self.first_failure(LAB, "--seeds", 1, bug="calls-unknown-method")
        self.assertIn("Raft.heartbeat is not an exported method", failure["text"])

    def test_a_loop_that_sends_is_stopped(self):
        failure = self.first_failure(LAB, "--seeds", 1, bug="floods-messages")
        self.assertEqual(failure["kind"], "hang")
        self.assertIn("10,000 messages at one instant", failure["text"])
        self.assertRegex(failure["location"], r"^replication\.go:")

    def test_a_deadlock_is_located(self):
        def check(bug):
            failure = self.first_failure(LAB, "--seeds", 100, bug=bug)
            self.assertEqual(failure["kind"], "deadlock", failure["text"])
            self.assertIn(planted_line(bug), failure["text"] + failure["stack"])

        self.for_each(["locks-twice", "applies-under-lock"], check)

    def test_a_stall_is_no_deadlock(self):
        failure = self.first_failure(LAB, "--seeds", 100, bug="never-backs-up")
        self.assertEqual(failure["kind"], "stall")
        self.assertRegex(failure["stack"], r"raft\.go:\d+: sleeping \(1 at S0, 1 at S1")

    def test_a_paused_loop_that_stops_its_server_is_a_hang(self):
        failure = self.first_failure(LAB, "--seeds", 1, bug="spins-under-lock")
        self.assertEqual((failure["kind"], failure["location"]), ("hang", planted_line("spins-under-lock")))
