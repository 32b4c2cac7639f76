"""Unusual but correct services get no verdict, and a bug gets a name only with its evidence."""

from command import DEEP, CommandTest, load_tests, place_of  # noqa: F401
from layouts import KV_APPENDS, SPINS, store_variant, substitute

NO_TABLE = ("return request.Number <= kv.Latest[request.Clerk]", "return false")
APPLIES_GET = "kv.reads[request.Clerk] = read{"
HANDLER = "submit := kv.rsm.Submit"
STATE = "type state struct {"


class VariantTest(CommandTest):
    def variant(self, *edits):
        return self.new_lab(store_variant(*edits)) / "src/kvraft"

    def test_a_spinning_handler_gets_one_remark(self):
        service = self.variant(*SPINS)
        (remark,) = self.passes(service, "--seeds", 500 if DEEP else 3).summary["remarks"]
        self.assertIn(place_of(" // spins", service.parent.glob("kvraft1/rsm/*.go")), remark)

    def test_only_the_outer_loop_is_busy_and_it_may_count_and_hold_a_lock(self):
        spins = r"""var mu sync.Mutex; var fired int32
            time.AfterFunc(6*time.Second, func() { atomic.StoreInt32(&fired, 1) })
            mu.Lock()
            for turns := 0; ck.number == 0 && atomic.LoadInt32(&fired) < 1; turns++ { // spins
                for i := 0; i != 3; { i++ }
            }
            mu.Unlock(); \g<0>"""
        service = self.variant(("ck.number++", spins), ('"6.5840/kvraft1/rsm"', r'\g<0>; "sync"; "sync/atomic"'))
        (remark,) = self.passes(service, "--seeds", 1).summary["remarks"]
        self.assertIn(place_of(" // spins", service.glob("*.go")), remark)

    def test_an_endless_loop_under_the_services_lock_is_one_hang(self):
        service = self.variant(("result := r.machine.DoOp", r"for r.applied == 3 {} // endless\n\g<0>"))
        (kind,) = self.run_json(service, "--seeds", 2, "--keep-going").summary["survey"]["kinds"]
        line = place_of(" // endless", service.parent.glob("kvraft1/rsm/*.go"))
        self.assertEqual((kind["kind"], kind["location"]), ("hang", f"../kvraft1/rsm/{line}"))

    def test_every_form_of_loop_still_compiles(self):
        loops = """func loops(marks []int) int {
            for rest := []int{1}; len(rest) > 0; rest = rest[1:] {}
            for rest := map[int]*int{}; len(rest) > 0; {}
            for func() bool { return false }() {}
            for marks[0] != len([]string{"for {"}) { marks[0]++ }
            switch len(marks) { case 1: for {for {}}; default: for false {} }
            var done chan int
            done: for { select { case <-done: for false {}; break done } }
            outer: for { continue outer }
        }
        """
        self.passes(self.variant((STATE, loops + STATE)), "--seeds", 1)

    def test_a_snapshot_may_hold_a_pending_request(self):
        service = self.variant(
            (STATE, r"\g<0> Pending string"),
            (HANDLER, r"\g<0>; kv.Pending = request.Value"),
            ("r.rf.Snapshot(r.applied,", r"go \g<0>"),
        )
        self.passes(service, "--seeds", 500 if DEEP else 3)

    def test_a_harmless_late_snapshot_gets_only_a_remark(self):
        (remark,) = self.passes(KV_APPENDS, "--seeds", 6, KV_BUG="snapshots-later").summary["remarks"]
        self.assertIn("A snapshot contains a value of an entry after its index", remark)

    def test_a_flag_on_the_first_command_of_a_type_is_no_gap(self):
        service = self.variant(
            ("CommandValid, SnapshotValid bool", r"\g<0>; WantsSnapshot bool"),
            ("ApplyMsg{CommandValid: true,", r"\g<0> WantsSnapshot: rf.role == leader && rf.lastApplied > 1,"),
            ("type outcome struct", r"type LaterOp Op; \g<0>"),
            ("labgob.Register(Op{})", r"\g<0>; labgob.Register(LaterOp{})"),
            ("index, term, leads := r.rf.Start(op)", r"var c any = op; if r.applied > 0 { c = LaterOp(op) }; \g<0>"),
            ("r.rf.Start(op)", "r.rf.Start(c)"),
            ("op := message.Command.(Op)", "c := message.Command; op, ok := c.(Op); if !ok { op = Op(c.(LaterOp)) }"),
        )
        self.passes(service, "--seeds", 3)

    def test_append_entries_may_carry_a_nested_snapshot(self):
        files = store_variant(("type AppendEntriesArgs struct {", r"type Part struct{ Data []byte }; \g<0> Part Part"))
        substitute(files, r"AppendEntriesArgs\{\n", r"\g<0>Part{},")
        substitute(
            files,
            r"sendSnapshot\(peer, InstallSnapshotArgs\{\n(.*) rf\.snapshot,",
            r"sendEntries(peer, AppendEntriesArgs{Part{rf.snapshot},\1 rf.entries(rf.snapshotIndex+1), rf.commitIndex,",
        )
        installs = r"""\g<0> if len(args.Part.Data) > 0 {
            part := InstallSnapshotArgs{args.Term, args.LeaderId, args.PrevLogIndex, args.PrevLogTerm, args.Part.Data}
            rf.InstallSnapshot(&part, &InstallSnapshotReply{})
        }"""
        substitute(files, r"func \(rf \*Raft\) AppendEntries\(.*\{", installs)
        self.passes(self.new_lab(files) / "src/kvraft", "--seeds", 3)

    def test_a_get_that_lowers_the_clerks_number_is_found(self):
        service = self.variant((APPLIES_GET, r"kv.Latest[request.Clerk] = request.Number; \g<0>"))
        self.assertEqual(self.first_failure(service, "--schedule", "late-get", "--seeds", 3)["bug"], "applied-twice")

    def test_a_handler_that_only_a_leader_wakes_is_found(self):
        service = self.variant(("done := r.waiting[", r"_, leads := r.rf.GetState(); !leads {} else if \g<0>"))
        failure = self.first_failure(service, "--schedule", "waiting-handler", "--seeds", 5, KV_BUG="matches-by-index")
        self.assertEqual(failure["bug"], "wrong-reply")

    def test_without_a_table_the_snapshot_is_not_blamed(self):
        outcome = self.run_json(self.variant(NO_TABLE), "--first-seed", 76, "--seeds", 9, "--keep-going")
        self.assertEqual({failure.get("bug") for failure in outcome.failures}, {"applied-twice"})
        self.assertIn("had erased", outcome.failures[-1]["text"])

    def test_a_snapshot_that_is_ahead_explains_a_repeated_entry(self):
        service = self.variant(NO_TABLE)
        outcome = self.run_json(service, "--first-seed", 90, "--seeds", 10, "--keep-going", KV_BUG="snapshots-later")
        self.assertIn("snapshot-ahead", [failure.get("bug") for failure in outcome.failures])

    def test_a_cache_for_retried_gets_is_no_local_read(self):
        service = self.variant(
            (STATE, r"\g<0> Last map[int64]string"),
            ("return state{", r"\g<0>Last: map[int64]string{}, "),
            ("if kv.isDuplicate(request)", r"\g<0> || kv.Last[request.Clerk] == request.Value"),
            ('if request.Action == "Put"', r"kv.Last[request.Clerk] = request.Value; \g<0>"),
            (HANDLER, r"r := kv.reads[request.Clerk]; \g<0>"),
            (HANDLER, r"if r.number == request.Number { reply.Value = r.value; return }; \g<0>"),
        )
        failure = self.first_failure(service, "--first-seed", 114)
        self.assertEqual(failure["bug"], "lost-write")
        self.assertIn("had appended it 2 times", failure["text"])

    def test_a_get_that_times_out_has_lost_no_write(self):
        service = self.variant(("return nil, false", "return nil, leads"))
        self.assertNotIn("bug", self.first_failure(service, "--seed", 9))

    def test_an_unregistered_command_is_not_blamed_on_raft(self):
        failure = self.first_failure(self.variant(("labgob.Register(Request{})", "")))
        self.assertEqual((failure["kind"], failure["layer"]), ("crash", "unknown"))

    def test_a_clerk_that_ignores_refusals_is_told_so(self):
        failure = self.first_failure(self.variant(('delivered || rsm.Bug != "stays-with-one-server"', "!delivered")))
        self.assertIn("refuses a request", failure["advice"])
        self.assertRegex(failure["stack"], r"rsm\.go:\d+: receiving from a channel \(1 at S0, 1 at S1")

    def test_a_crash_takes_the_part_at_fault_from_its_stack(self):
        service = self.variant(
            ("var reply Reply", r'\g<0>; if time.Since(start) > 10*time.Second { panic("no reply") }'),
            (HANDLER, r'\g<0>; if rsm.Bug == "panics" { panic("in a handler") }'),
        )
        failure = self.first_failure(service, "--schedule", "long-retry")
        self.assertEqual(failure["layer"], "clerk")
        self.assertRegex(failure["text"], r"^A Clerk crashed .* after the test had made \d+ calls of C4's Append")
        self.assertEqual(self.first_failure(service, KV_BUG="panics")["layer"], "service")
        self.assertEqual(self.first_failure(service, bug="panics-in-timer")["layer"], "raft")

    def test_a_compile_error_in_raft_cites_the_students_file(self):
        errors = self.refusal(self.variant(("func Make(", r"var _ = missing; \g<0>")))
        self.assertRegex(errors, r"(?m)^  \.\./raft1/raft\.go:\d+:\d+: undefined: missing$")
