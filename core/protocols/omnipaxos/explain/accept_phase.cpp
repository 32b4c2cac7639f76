// Explains the reports of the accept phase, of retransmission and of compaction.
#include <algorithm>
#include <optional>

#include "omnipaxos/explain/explainer.h"
#include "omnipaxos/log/snapshot.h"

namespace paxoscope::omnipaxos::detail {
namespace {

/// Returns the leader's chosen index after a count under `rules`, or nothing if no quorum has its log yet.
std::optional<LogIndex> chosen_after(const AcceptancesCounted& count, const RuleSet& rules) {
  const auto chosen = chosen_length(count.leader, own_acceptance(count.disk, rules), count.quorum);
  if (!chosen && !count.leader.sync_decided) return std::nullopt;
  return std::max(chosen.value_or(0), count.leader.chosen);
}

}  // namespace

// ---- Accept and Accepted

void write_lines(const LineWriter& lines, const AcceptSent& sent) {
  lines.run("send.accept", "{}\n{}, {}..{}\n{}, {}",
            {line_server(sent.follower), sent.ballot, sent.entries.from,
             sent.entries.from + sent.entries.count - 1, sent.decision.index, sent.decision.sync_decided});
}

void write_lines(const LineWriter& lines, const AcceptReceived& accept) {
  const AcceptInputs& in = accept.inputs;
  lines.run("accept.on", "{}, length {}\n{}, {}, {}",
            {in.ballot, in.count, in.from, accept.decision.index, accept.decision.sync_decided});
  if (lines.test("accept.ballot", accept.outcome == AcceptOutcome::other_ballot, "{} ≠ {}",
                 {in.ballot, in.promised}))
    return;
  if (lines.guard("accept.phase", Switch::P6_phase, check_accept(in, {}) == AcceptOutcome::not_synchronized,
                  "{}", {phase_name(in.phase)}))
    return;
  if (lines.test("accept.gap", accept.outcome == AcceptOutcome::gap, "{} > {}", {in.from, in.length + 1}))
    return;
  lines.test("accept.new", accept.outcome == AcceptOutcome::append, "{} > {}",
             {in.from + in.count - 1, in.length});
}

void write_lines(const LineWriter& lines, const EntriesAccepted& accepted) {
  lines.run("accept.append", "length {} → {}", {accepted.previous_length, accepted.length});
  lines.run("accept.persist");
}

void write_notes(const NoteWriter& notes, const EntriesAccepted& accepted) {
  notes.add(Rule::P6,
            accepted.length == accepted.previous_length + 1
                ? "{s} accepts entry {0} in ballot {1}"
                : "{s} accepts entries up to index {0} in ballot {1}",
            {note_index("log length", accepted.length), note_ballot("ballot", accepted.ballot),
             note_index("from index", accepted.previous_length + 1)});
}

void write_lines(const LineWriter& lines, const AcceptedSent& sent) {
  lines.run("accept.reply", "\n{}, {}", {sent.ballot, sent.length});
}

void write_lines(const LineWriter& lines, const AcceptedReceived& received) {
  const Accepted& accepted = received.message;
  lines.run("accepted.on", "{}, {}\n{}", {accepted.ballot, accepted.length, accepted.gap});
  lines.test("accepted.stale", !received.is_current, "{}, {}\n{} ≠ {}",
             {role_name(received.state.role), phase_name(received.state.phase), accepted.ballot,
              received.state.ballot});
}

void write_lines(const LineWriter& lines, const AcceptanceRecorded& record) {
  const LogIndex length = record.message.length;
  lines.run("accepted.keep", "{}: {} → {}",
            {line_server(record.from), record.previous_length, std::max(record.previous_length, length)});
  lines.test("accepted.gap", record.message.gap);

  // The paper's listing asks how many servers have this very length. Ours looks for the highest that a quorum
  // has.
  uint32_t holders = record.disk.accepted_length && *record.disk.accepted_length >= length ? 1 : 0;
  for (const FollowerProgress& follower : record.leader.followers)
    holders += follower.has_accepted && follower.accepted >= length ? 1 : 0;
  lines.test("accepted.majority", length > record.decided && holders >= record.quorum, "{} > {}\n{} of {}",
             {length, record.decided, holders, record.leader.followers.size() + 1});
}

void write_lines(const LineWriter& lines, const AcceptancesCounted& count) {
  const bool own_log_matters = chosen_after(count, lines.rules()) != chosen_after(count, {});
  lines.run("count.on");
  if (lines.step("count.own", Switch::P7_own, own_log_matters, "{} of {}",
                 {count.disk.durable_length, count.disk.length}))
    lines.step("count.own-ballot", Switch::P7_own_ballot, own_log_matters, "{}",
               {count.disk.accepted_length.has_value()});
  if (lines.test("count.quorum", !count.chosen)) return;
  lines.run("count.chosen", "{} → {}", {count.leader.chosen, std::max(count.leader.chosen, *count.chosen)});
  if (!lines.test("count.first", !count.leader.sync_decided)) return;
  lines.step("count.announce", Switch::P7_first, !count.completes_sync, "{} ≤ {}",
             {*count.chosen, count.decided});
  if (count.completes_sync) lines.run("count.synced", "\n{}", {count.leader.ballot});
}

// ---- Deciding

void write_lines(const LineWriter& lines, const DecideSent& sent) {
  lines.run("send.decide", "{}\n{}, {}\n{}",
            {line_server(sent.follower), sent.ballot, sent.decision.index, sent.decision.sync_decided});
}

void write_lines(const LineWriter& lines, const DecideReceived& decide) {
  const DecideInputs& in = decide.inputs;
  lines.run("decide.on", "{}, {}\n{}", {in.ballot, decide.decision.index, decide.decision.sync_decided});
  if (lines.test("decide.ballot", decide.outcome == DecideOutcome::other_ballot, "{} ≠ {}",
                 {in.ballot, in.promised}))
    return;
  lines.guard("decide.phase", Switch::P7_phase, check_decide(in, {}) == DecideOutcome::not_synchronized, "{}",
              {phase_name(in.phase)});
}

void write_lines(const LineWriter& lines, const DecisionLearned& learned) {
  using From = DecisionLearned::From;
  const Decision& decision = learned.decision;
  if (learned.from == From::decide)
    lines.run("decide.learn");
  else
    lines.run(learned.from == From::accept ? "accept.learn" : "accept-sync.learn", "{}, {}",
              {decision.index, decision.sync_decided});
  lines.run("learn.on", "{}, {}", {decision.index, decision.sync_decided});
  lines.run("learn.chosen", "{} → {}", {learned.previous_chosen, learned.chosen});
}

void write_lines(const LineWriter& lines, const SyncFlagChecked& flag) {
  lines.test("learn.synced", flag.is_news);
}

void write_notes(const NoteWriter& notes, const SyncDecided& sync) {
  if (sync.cancelled == 0) return;
  notes.add(Rule::F5,
            sync.resubmits ? "{s} resubmits its shadow entries from older ballots: a quorum accepted the log "
                             "of ballot {0} without them"
                           : "{s} cancels its shadow entries from older ballots: a quorum accepted the log "
                             "of ballot {0} without them",
            {note_ballot("ballot", sync.ballot), note_count("cancelled", sync.cancelled)});
}

void write_lines(const LineWriter& lines, const DecidedIndexChecked& check) {
  lines.run("deliver.on", "{} > {}", {check.chosen, check.decided});
  lines.run("deliver.chosen", "{}", {check.chosen});
  lines.step("deliver.clip", Switch::P7_clip,
             check.decidable != decidable_index(check.chosen, check.disk, {}), "{}, {}",
             {check.chosen, check.disk.accepted_length.value_or(0)});
  if (!lines.test("deliver.nothing", check.decidable <= check.decided, "{} ≤ {}",
                  {check.decidable, check.decided}))
    lines.run("deliver.decided", "{} → {}", {check.decided, check.decidable});
}

void write_notes(const NoteWriter& notes, const DecidedIndexChecked& check) {
  if (check.decidable <= check.decided) return;
  notes.add(Rule::P7,
            check.role == ServerRole::leader
                ? "{s} decides up to index {0}: a quorum accepted it in ballot {1}"
                : "{s} learns that index {0} is decided in ballot {1}",
            {note_index("decided index", check.decidable), note_ballot("ballot", check.ballot),
             note_index("before", check.decided), note_index("log length", check.disk.length)});
}

// ---- Retransmission

void write_lines(const LineWriter& lines, const ResendTimedOut& timeout) {
  lines.run("resend.on");
  lines.test("resend.leader", timeout.role == ServerRole::leader);
}

void write_lines(const LineWriter& lines, const RetransmissionChosen& resend) {
  const LineValue follower = line_server(resend.follower.id);
  switch (resend.choice) {
    case Retransmission::prepare:
      return lines.run("resend.prepare", "{}", {follower});
    case Retransmission::accept_sync:
      return lines.run("resend.sync", "{}", {follower});
    case Retransmission::entries:
      return lines.run("resend.accept", "{}: from {}", {follower, resend.follower.next});
    case Retransmission::probe:
      return lines.run("resend.probe", "{}", {follower});
    case Retransmission::nothing:
      return;
  }
}

void write_lines(const LineWriter& lines, const FollowerResent& resend) {
  if (!lines.test("resend.recover", resend.requests_prepare, "{}", {phase_name(resend.phase)}))
    lines.test("resend.promise", resend.repeats_promise, "{}", {phase_name(resend.phase)});
  lines.run("resend.forward", "{}", {resend.unsettled});
}

void write_lines(const LineWriter& lines, const PrepareRepeatedForSnapshot& repeat) {
  lines.run("send.prepare", "{} ≤ {}\n{}",
            {repeat.follower.next, repeat.trimmed_to, line_server(repeat.follower.id)});
}

// ---- Compaction

void write_lines(const LineWriter& lines, const CompactReceived& compact) {
  const CompactInputs& in = compact.inputs;
  const bool is_stranded = compact.outcome == CompactOutcome::stranded;
  lines.run("compact-request.on", "{}", {in.request.index});
  if (lines.test("compact-request.phase", is_stranded || compact.outcome == CompactOutcome::wait_for_sync,
                 "{}", {phase_name(in.phase)})) {
    lines.test("compact-request.lost", is_stranded, "{} > {}", {in.request.index, in.decided});
    return lines.run("compact-request.return");
  }
  if (!lines.guard("compact-request.needed", Switch::C10_keep,
                   check_compact(in, {}) == CompactOutcome::keep_for_new_members))
    lines.run("compact-request.compact", "{}", {in.index});
}

void write_notes(const NoteWriter& notes, const CompactReceived& compact) {
  if (compact.outcome != CompactOutcome::stranded || compact.was_stranded) return;
  notes.add(Rule::C8,
            "{s} cannot catch up: it has lost its disk, and {0} has trimmed the log up to index {1} without "
            "a snapshot",
            {note_server("leader", compact.from), note_index("trimmed up to", compact.inputs.request.index)});
}

void write_lines(const LineWriter& lines, const LogCompacted& compaction) {
  ProposerTable by_the_rules =
      compaction.previous_records != nullptr ? *compaction.previous_records : ProposerTable{};
  record_shadow_entries(by_the_rules, compaction.shadow_entries, compaction.sealed, compaction.trimmed_to + 1,
                        compaction.index, {});
  lines.run("compact.on", "{}", {compaction.index});
  lines.run("compact.state", compaction.has_state ? "snapshot" : "trimmed");
  lines.step("compact.records", Switch::F8_records, !compaction.records.same_records(by_the_rules));
  lines.step("compact.last", Switch::F8_last, !compaction.records.same_last_counters(by_the_rules));
  lines.run("compact.drop", "{}..{}", {compaction.trimmed_to + 1, compaction.index});
}

void write_notes(const NoteWriter& notes, const LogCompacted& compaction) {
  notes.add(Rule::P11,
            compaction.has_state
                ? "{s} compacts its log up to index {0} into a snapshot"
                : "{s} trims its log up to index {0}: every member has decided those entries",
            {note_index("up to", compaction.index), note_index("decided index", compaction.log.decided),
             note_index("log length", compaction.log.length)});
}

void write_lines(const LineWriter& lines, const SnapshotReceived& snapshot) {
  lines.run("install.on", "up to {}", {snapshot.index});
  lines.test("install.delta", snapshot.is_delta);
}

void write_lines(const LineWriter& lines, const DeltaMerged& merge) {
  lines.step("install.records", Switch::F8_merge, !merge.merged.same_records(merge.delta));
}

void write_lines(const LineWriter& lines, const SnapshotInstalled& snapshot) {
  lines.run("install.drop", "length {}", {snapshot.previous.length});
  lines.run("install.decided", "{}, {}", {snapshot.previous.decided, snapshot.index});
}

}  // namespace paxoscope::omnipaxos::detail
