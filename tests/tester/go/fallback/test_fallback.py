"""With a Go older than 1.22, from $PAXOSCOPE_OLD_GO_BIN, the command works and says that runs may not repeat."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from command import CommandTest, planted_line, tree_state  # noqa: E402
from layouts import KV_APPENDS, LAB, SPINS, lab_files, store_variant  # noqa: E402


class FallbackTest(CommandTest):
    go_variable = "PAXOSCOPE_OLD_GO_BIN"

    def test_the_report_says_that_runs_may_not_repeat(self):
        outcome = self.run_plain(LAB, "--seeds", 10)
        self.assertEqual(outcome.code, 0, outcome.output + outcome.errors)
        report = " ".join(outcome.output.split())
        self.assertIn("Runs may not repeat. Exact replay needs Go 1.22 or later", report)
        self.assertRegex(report, "Install Go 1.22 or later.* its replay can pass although the bug remains")
        self.assertIn("loop variables behave differently", report)

    def test_the_layouts_without_a_module_or_without_kill_pass(self):
        def check(year):
            lab = self.new_lab(lab_files(year))
            before = tree_state(lab)
            self.assertFalse(self.passes(lab, "--seeds", 3).summary["exact"])
            self.assertEqual(tree_state(lab), before)

        self.for_each([2018, 2020, 2026], check)

    def test_a_solution_that_does_not_compile_gets_the_advice_to_upgrade(self):
        lab = self.new_lab(lab_files(2026) | {"raft1/newer.go": "package raft\n\nvar _ = max(1, 2)\n"})
        self.assertRegex(self.refusal(lab), r"(?s)undefined: max.*may be too old for it\. Install Go 1\.22")

    def test_a_key_value_bug_is_found_but_its_layer_is_unknown(self):
        failure = self.first_failure(KV_APPENDS, "--schedule", "isolated-get", KV_BUG="reads-locally")
        self.assertEqual((failure["check"], failure["layer"]), ("linearizable", "unknown"))

    def test_busy_loops_make_progress(self):
        service = self.new_lab(store_variant(*SPINS)) / "src/kvraft"
        self.assertIn("rsm.go", self.passes(service, "--seeds", 2).summary["remarks"][0])

    def test_a_violation_is_found(self):
        failure = self.first_failure(LAB, "--schedule", "late-append", "--seeds", 50, bug="truncates-always")
        self.assertEqual(failure["check"], "ack-kept")

    def test_an_endless_loop_is_traced_to_its_function(self):
        failure = self.first_failure(LAB, "--seeds", 1, bug="loops")
        self.assertEqual(failure["kind"], "hang", failure["text"])
        # If an old Go preempts the loop at its first instruction, it prints the line of the instruction before that.
        self.assertRegex(failure["stack"], r"^\(\*Raft\)\.misbehaveAsLeader \(bugs\.go:\d+\)")

    def test_an_endless_loop_is_traced_on_another_thread_too(self):
        # This keeps the loop off the main thread, which gets a process's signals. It also keeps the runtime from
        # preempting the loop, as a busy machine does.
        pins = """package raft
            import ("os/signal"; "runtime"; "syscall")
            func init() { runtime.LockOSThread(); signal.Ignore(syscall.SIGURG) }
        """
        failure = self.first_failure(self.new_lab(lab_files(2025) | {"raft1/pins.go": pins}), "--seeds", 1, bug="loops")
        self.assertRegex(failure["stack"], r"^\(\*Raft\)\.misbehaveAsLeader \(bugs\.go:\d+\)")

    def test_a_crash_or_a_deadlock_is_located(self):
        kinds = {"panics-in-timer": "crash", "logs-fatal": "crash", "locks-twice": "deadlock"}

        def check(bug):
            failure = self.first_failure(LAB, "--seeds", 1, bug=bug)
            self.assertEqual(failure["kind"], kinds[bug], failure["text"])
            self.assertIn(planted_line(bug), failure["text"] + failure["stack"])

        self.for_each(kinds, check)

    def test_prints_are_kept(self):
        trace = self.passes(LAB, "--seed", 1, "--servers", 3, bug="prints-everywhere").trace
        prints = {line["text"]: line["s"] for line in trace if line.get("k") == "print"}
        self.assertLessEqual({"stdout of S0", "stderr of S1", "println of 2"}, prints.keys())
        self.assertEqual(len({server for text, server in prints.items() if "term 0: starts" in text} - {0}), 3)
