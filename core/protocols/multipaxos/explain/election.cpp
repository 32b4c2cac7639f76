// Explains the reports of elections and of phase 1.
#include <algorithm>

#include "multipaxos/explain/explainer.h"

namespace paxoscope::multipaxos::detail {

// ---- Elections

void write_lines(const LineWriter& lines, const CampaignStarted& campaign) {
  lines.run("campaign.on", "", {campaign.own.leader_ballot});
  lines.run("campaign.ballot", "{}", {campaign.own.ballot});
  lines.run("campaign.persist");
  lines.run("campaign.role");
}

void write_notes(const NoteWriter& notes, const CampaignStarted& campaign) {
  notes.add(Rule::M5, "{s} starts phase 1 with ballot {0}: its election timeout expired, so it sends Prepare",
            {note_ballot("ballot", campaign.own.ballot)});
}

void write_lines(const LineWriter& lines, const TimeoutLengthened& timeout) {
  lines.step("campaign.backoff", Switch::M5_backoff, true, "\n× {}", {timeout.factor});
}

void write_notes(const NoteWriter& notes, const TimeoutLengthened& timeout) {
  if (notes.rules().is_disabled(Switch::M5_backoff)) return;
  notes.add(Rule::M5,
            "{s} lengthens its election timeout: messages keep arriving after their ballot was abandoned",
            {note_count("timeout factor", timeout.factor)});
}

void write_lines(const LineWriter& lines, const HeartbeatSent& sent) {
  lines.run("beat.send", "{}, {}, {}", {sent.heartbeat.ballot, sent.heartbeat.decided, sent.heartbeat.round});
}

void write_lines(const LineWriter& lines, const Received<Heartbeat>& received) {
  const Heartbeat& heartbeat = received.message;
  lines.run("beat.on", "{}, {}, {}", {heartbeat.ballot, heartbeat.decided, heartbeat.round});
  lines.run("beat.learn");
}

void write_lines(const LineWriter& lines, const SenderChecked& check) {
  const auto& [ballot, own, outcome] = check;
  lines.run("hear.on", "{}", {ballot});
  if (lines.test("hear.lower", outcome == SenderOutcome::ignore, "{} < {}", {ballot, own.leader_ballot}))
    return;
  lines.test("hear.follow", outcome == SenderOutcome::follow, "{}, {} > {}",
             {role_name(own.role), ballot, own.ballot});
  lines.run("hear.leader", "{} → {}", {own.leader_ballot, ballot});
}

void write_lines(const LineWriter& lines, const BallotOvertaken& overtaken) {
  lines.step("beat.overtaken", Switch::M5_overtaken, true, "{}\n{}", {overtaken.ballot, overtaken.promised});
}

void write_notes(const NoteWriter& notes, const BallotOvertaken& overtaken) {
  if (notes.rules().is_disabled(Switch::M5_overtaken)) return;
  notes.add(Rule::M5, "{s} abandons ballot {0}: it has promised the higher ballot {1}",
            {note_ballot("ballot", overtaken.ballot), note_ballot("promised", overtaken.promised)});
}

void write_lines(const LineWriter& lines, const RefusalChecked& check) {
  const auto& [refused, own, steps_down] = check;
  lines.run("refused.on", "{}, {}", {refused.ballot, refused.promised});
  lines.test("refused.stale", is_stale(refused, own), "{}, {} ≠ {}",
             {role_name(own.role), refused.ballot, own.ballot});
  if (!steps_down) return;
  lines.run("refused.follow", "\n{} → {}",
            {own.leader_ballot, std::max(own.leader_ballot, refused.promised)});
}

void write_notes(const NoteWriter& notes, const RefusalChecked& check) {
  if (!check.steps_down) return;
  notes.add(Rule::M5, "{s} abandons ballot {0}: an acceptor has promised the higher ballot {1}",
            {note_ballot("ballot", check.own.ballot), note_ballot("promised", check.refused.promised)});
}

// ---- Phase 1

void write_lines(const LineWriter& lines, const PrepareSent& sent) {
  lines.run("campaign.prepare", "{}, {}\n{}",
            {sent.prepare.ballot, sent.prepare.from, line_servers(sent.recipients)});
}

void write_lines(const LineWriter& lines, const PrepareChecked& check) {
  const Ballot& ballot = check.prepare.ballot;
  lines.run("prepare.on", "{}, {}", {ballot, check.prepare.from});
  if (lines.test("prepare.lower", check.is_rejected, "{} < {}", {ballot, check.promised})) return;
  lines.run("prepare.promise", "{} → {}", {check.promised, ballot});
  lines.run("prepare.reply", "{}", {ballot});
}

void write_notes(const NoteWriter& notes, const PrepareChecked& check) {
  if (check.is_rejected || check.prepare.ballot == check.promised) return;
  notes.add(Rule::S2, "{s} promises ballot {0} for all slots: it will reject every lower ballot",
            {note_ballot("ballot", check.prepare.ballot)});
}

void write_lines(const LineWriter& lines, const LogReported& log) {
  const auto& [first, last, compacted_to, decided] = log;
  const LogIndex first_kept = std::max(first, compacted_to + 1);
  lines.run("report.on", "{}", {first});
  lines.guard("report.compacted", Switch::M1_dropped, reports_snapshot(first, compacted_to, {}), "{} ≤ {}",
              {first, compacted_to});
  lines.run("report.slots", "{}\nlength {}", {decided, first_kept > last ? 0 : last + 1 - first_kept});
}

void write_lines(const LineWriter& lines, const PromiseChecked<Command>& check) {
  const auto& [promise, own, is_stale] = check;
  lines.run("promise.on", "{}, length {}", {promise.ballot, promise.report.slots.size()});
  lines.test("promise.stale", is_stale, "{}, {} ≠ {}", {role_name(own.role), promise.ballot, own.ballot});
  if (!is_stale) lines.run("promise.adopt");
}

void write_lines(const LineWriter& lines, const EntryCompared<Command>& entry) {
  lines.run("promise.each", "{}, {}, {}", {entry.reported.ballot, entry.reported.value, entry.slot});
  lines.test("promise.highest", entry.is_highest, "{} > {}", {entry.reported.ballot, entry.highest});
}

void write_lines(const LineWriter& lines, const PromiseCounted& count) {
  lines.run("promise.count", "{}", {line_servers(count.promised_by)});
  lines.test("promise.quorum", !is_quorum(count.promised_by, count.quorum), "{} < {}",
             {count_of(count.promised_by), count.quorum});
}

void write_lines(const LineWriter& lines, const BecameLeader& leader) {
  lines.run("lead.role");
  lines.run("lead.inherited", "{}", {leader.inherited});
}

void write_notes(const NoteWriter& notes, const BecameLeader& leader) {
  notes.add(Rule::M2,
            "{s} becomes leader with ballot {0}: it has {1} promises, and re-proposes the entries that they "
            "report for undecided slots",
            {note_ballot("ballot", leader.ballot), note_count("promises", count_of(leader.promised_by)),
             note_index("first undecided slot", leader.decided + 1),
             note_index("last reported slot", leader.inherited)});
}

void write_lines(const LineWriter& lines, const SlotRecovered& recovered) {
  lines.run("lead.each", "{}", {recovered.slot});
  if (lines.test("lead.found", recovered.is_reported)) return;
  lines.step("lead.gap", Switch::M2_gaps, true, "{}", {recovered.slot});
}

}  // namespace paxoscope::multipaxos::detail
