// Explains the reports on reads and leases.
#include "raft/explain/explainer.h"

namespace paxoscope::raft::detail {

void write_lines(const LineWriter& lines, const ReadReceived&) {
  lines.run("read.on");
}

void write_lines(const LineWriter& lines, const ReadRouted& route) {
  lines.test("read.role", route.role != Role::leader, "leader {}", {line_server(route.leader)});
}

void write_lines(const LineWriter& lines, const ReadQueued& read) {
  lines.test("read.log", read.is_logged);
}

void write_lines(const LineWriter& lines, const ReadChecked& check) {
  const LeaseStatus& lease = check.lease;
  if (lines.guard("read.term", Switch::R12_term, !check.has_committed_in_term, "", {check.has_entry_in_term}))
    return;
  if (lease.is_given_up) lines.step("read.transfer", Switch::R11_lease, lease.holds);
  if (lease.is_configured)
    lines.step("read.promised", Switch::R12_promise, lease.holds && !lease.is_promised, "\n{} ms",
               {lease.end});
}

void write_lines(const LineWriter& lines, const NoOpNeededForRead& no_op) {
  lines.step("read.no-op", Switch::R5_noop, true, "index {}", {no_op.index});
}

void write_lines(const LineWriter& lines, const ReadIndexChosen& read) {
  lines.run("read.index", "{}", {read.index});
  if (!read.has_lease) lines.step("read.round", Switch::R12_round, true, "{}", {read.next_round});
}

void write_lines(const LineWriter& lines, const LeadershipChecked& check) {
  if (!lines.test("read.lease", check.has_lease))
    lines.test("read.confirm", !check.is_confirmed, "{} < {}", {check.confirmed_round, check.needed_round});
}

void write_lines(const LineWriter& lines, const ReadAnswered& answer) {
  lines.run("read.reply", "{} to {}", {answer.read.index, line_server(answer.read.from)});
}

void write_notes(const NoteWriter& notes, const ReadAnswered& answer) {
  notes.add(
      Rule::R12,
      answer.read.logged
          ? "{s} answers {1}'s read: the read's log entry, at index {0}, is committed"
          : "{s} answers {1}'s read: it has confirmed that it is still leader, and the read index is {0}",
      {note_index("index", answer.read.index), note_server("requested by", answer.read.from)});
}

void write_lines(const LineWriter& lines, const ReadReleased& read) {
  lines.run("read.answer", "{}", {read.index});
}

void write_lines(const LineWriter& lines, const ReadsCancelled&) {
  lines.run("read.give-up");
}

void write_lines(const LineWriter& lines, const LeasePromiseRecorded& promise) {
  lines.run("beat-reply.promise", "{} ms", {promise.until});
}

void write_lines(const LineWriter& lines, const RoundCounted& count) {
  if (lines.test("round.new", count.is_new))
    lines.run("round.confirm", "{} → {}", {count.previous, count.round});
}

void write_lines(const LineWriter& lines, const LeaseExtended& lease) {
  const Config& config = lease.config;
  if (config.reads != ReadPath::lease) return;
  lines.step("lease.start", Switch::R12_send, lease.start != lease.sent_at, "{} ms", {lease.sent_at});
  lines.run("lease.length", "{} ms", {config.election_ticks});
  lines.step("lease.drift", Switch::R12_drift, config.clock_drift_permille != 0, "{} → {}",
             {config.election_ticks, config.lease_ticks()});
  lines.run("lease.extend", "{} ms", {lease.until});
}

}  // namespace paxoscope::raft::detail
