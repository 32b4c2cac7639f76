// Explains the reports of phase 2, of learning and of reads.
#include "multipaxos/explain/explainer.h"

namespace paxoscope::multipaxos::detail {

// ---- Phase 2

void write_lines(const LineWriter& lines, const RequestReceived<Command>& request) {
  if (request.value == nullptr)
    lines.run("request.on", "read");
  else
    lines.run("request.on", "{}", {*request.value});
  lines.run("request.keep", "{}", {request.number});
}

void write_lines(const LineWriter& lines, const RequestOffered& offer) {
  if (lines.test("offer.leaderless", offer.leader == 0, "{}", {line_server(offer.leader)})) return;
  lines.test("offer.read", offer.bypasses_log);
}

void write_lines(const LineWriter& lines, const ForwardChecked<Command>& check) {
  const Origin& origin = check.forward.origin;
  lines.run("forward.on", "{}.{}, {}", {line_server(origin.server), origin.number, check.forward.value});
  if (lines.test("forward.follower", check.outcome == ForwardOutcome::not_leader)) return;
  if (lines.test("forward.repeat", check.outcome == ForwardOutcome::duplicate)) return;
  if (lines.test("forward.wait", check.outcome == ForwardOutcome::queue)) return;
  lines.run("forward.propose");
}

void write_lines(const LineWriter& lines, const Proposed<Command>& proposed) {
  const auto& [entry, slot, decided] = proposed.accept;
  lines.run("propose.on", "{}, {}", {slot, entry.value});
  lines.run("propose.reset");
  lines.run("propose.accept", "{}, {}, {}, {}", {entry.ballot, slot, entry.value, decided});
}

void write_lines(const LineWriter& lines, const AcceptChecked<Command>& check) {
  const auto& [entry, slot, decided] = check.accept;
  lines.run("accept.on", "{}, {}, {}, {}", {entry.ballot, slot, entry.value, decided});
  if (lines.test("accept.lower", check.is_rejected, "{} < {}", {entry.ballot, check.promised})) return;
  lines.run("accept.learn");
}

void write_lines(const LineWriter& lines, const EntryAccepted& entry) {
  lines.run("accept.promise", "{} → {}", {entry.promised, entry.ballot});
  lines.test("accept.slot", entry.slot > entry.decided, "{} > {}", {entry.slot, entry.decided});
  lines.run("accept.persist");
  lines.run("accept.reply", "{}, {}", {entry.ballot, entry.slot});
}

void write_notes(const NoteWriter& notes, const EntryAccepted& entry) {
  if (!entry.is_new) return;
  notes.add(Rule::S4, "{s} accepts slot {0} in ballot {1}",
            {note_index("slot", entry.slot), note_ballot("ballot", entry.ballot)});
}

void write_lines(const LineWriter& lines, const AcceptedChecked& check) {
  const auto& [ballot, slot] = check.accepted;
  lines.run("accepted.on", "{}, {}", {ballot, slot});
  lines.test("accepted.stale", check.is_stale, "{}, {} ≠ {}\n{} ≤ {}",
             {role_name(check.own.role), ballot, check.own.ballot, slot, check.decided});
}

void write_lines(const LineWriter& lines, const AcceptanceCounted& count) {
  lines.run("accepted.count", "{}", {line_servers(count.accepted_by)});
}

void write_lines(const LineWriter& lines, const QuorumChecked& check) {
  lines.test("accepted.quorum", check.is_chosen, "\n{} ≥ {}", {count_of(check.accepted_by), check.quorum});
  if (check.is_chosen) lines.run("accepted.decide", "{} → {}", {check.slot - 1, check.slot});
}

void write_lines(const LineWriter& lines, const SlotsDecided& slots) {
  lines.test("accepted.grown", slots.decided != slots.before);
}

void write_notes(const NoteWriter& notes, const SlotsDecided& slots) {
  if (slots.decided == slots.before) return;
  notes.add(Rule::S5,
            "{s} decides the slots up to {0}: {1} acceptors have accepted each of them in ballot {2}",
            {note_index("decided", slots.decided), note_count("servers", slots.quorum),
             note_ballot("ballot", slots.ballot)});
}

void write_lines(const LineWriter& lines, const ResendTimedOut&) {
  lines.run("resend.on");
}

void write_lines(const LineWriter& lines, const AcceptResent& resent) {
  lines.run("resend.accept", "slot {}\n{}", {resent.slot, line_servers(resent.recipients)});
}

void write_lines(const LineWriter& lines, const RequestResent& resent) {
  lines.run("resend.request", "{}", {resent.number});
}

// ---- Learning

void write_lines(const LineWriter& lines, const Received<Decide>& received) {
  lines.run("decide.on", "{}, {}", {received.message.ballot, received.message.decided});
  lines.run("decide.learn");
}

void write_lines(const LineWriter& lines, const DecisionHeard& decision) {
  lines.run("learn.on", "{}, {}", {decision.ballot, decision.leader_decided});
}

void write_lines(const LineWriter& lines, const OwnEntryChecked& check) {
  lines.run("learn.each", "{}", {check.slot});
  lines.guard("learn.ballot", Switch::M4_ballot, !holds_chosen_entry(check.accepted_in, check.ballot, {}),
              "{} ≠ {}", {check.accepted_in, check.ballot});
  if (check.is_chosen) lines.run("learn.decide", "{} → {}", {check.slot - 1, check.slot});
}

void write_lines(const LineWriter& lines, const LagChecked& lag) {
  lines.test("learn.missing", lag.fetches, "{} < {}\n{}", {lag.decided, lag.leader_decided, lag.may_fetch});
}

void write_notes(const NoteWriter& notes, const LagChecked& lag) {
  if (!lag.fetches) return;
  notes.add(
      Rule::M4,
      "{s} requests slots {1} to {2} from {0}: they are decided, but it has not accepted them in ballot {3}",
      {note_server("leader", lag.leader), note_index("first", lag.decided + 1),
       note_index("last", lag.leader_decided), note_ballot("ballot", lag.ballot)});
}

void write_lines(const LineWriter& lines, const LearnChecked& check) {
  lines.run("fetch.on", "{}", {check.first_slot});
  lines.test("fetch.known", check.is_known, "{} ≤ {}", {check.first_slot, check.decided});
}

void write_lines(const LineWriter& lines, const Received<Learnt<Command>>&) {
  lines.run("fetched.on");
}

void write_lines(const LineWriter& lines, const SnapshotChecked& check) {
  lines.run("adopt.on");
  lines.test("adopt.snapshot", check.installs, "{} > {}", {check.index, check.decided});
}

void write_notes(const NoteWriter& notes, const SnapshotChecked& check) {
  if (!check.installs) return;
  notes.add(Rule::M6, "{s} installs a snapshot of the slots up to {0}", {note_index("index", check.index)});
}

void write_lines(const LineWriter& lines, const SlotsAdopted& slots) {
  lines.run("adopt.slots", "{} → {}", {slots.before, slots.decided});
}

void write_lines(const LineWriter& lines, const SlotsCompacted& slots) {
  lines.run("compact.on", "{}", {slots.last_slot});
  lines.run("compact.state");
  lines.run("compact.drop", "{}..{}", {slots.first_slot, slots.last_slot});
}

void write_notes(const NoteWriter& notes, const SlotsCompacted& slots) {
  notes.add(Rule::M6, "{s} compacts the slots up to {0} into a snapshot",
            {note_index("index", slots.last_slot)});
}

// ---- Reads

void write_lines(const LineWriter& lines, const ReadChecked& check) {
  lines.run("read.on", "{}.{}", {line_server(check.read.name.server), check.read.name.number});
  lines.test("read.follower", check.is_ignored);
}

void write_lines(const LineWriter& lines, const ReadRoundStarted& read) {
  const bool waits_longer = read_index(read.decided, read.inherited, {}) != read.decided;
  lines.run("read.index", "{}", {read.decided});
  lines.step("read.inherited", Switch::M7_read, waits_longer, "{}, {}", {read.decided, read.inherited});
  lines.run("read.round", "{} → {}", {read.round - 1, read.round});
}

void write_lines(const LineWriter& lines, const ConfirmationChecked& check) {
  lines.test("beat.confirm", check.confirms);
}

void write_lines(const LineWriter& lines, const ConfirmationCounted& count) {
  lines.run("confirm.on", "{}, {}\n{}",
            {count.answer.ballot, count.answer.round, line_server(count.acceptor)});
}

void write_lines(const LineWriter& lines, const ReadConfirmed& read) {
  lines.run("read.reply", "{} ≥ {}\n{} ≤ {}", {read.confirmations, read.quorum, read.index, read.decided});
}

void write_lines(const LineWriter& lines, const ReadIndexReceived& read) {
  lines.run("readable.on", "{}\n{} ≤ {}", {read.index, read.index, read.decided});
}

}  // namespace paxoscope::multipaxos::detail
