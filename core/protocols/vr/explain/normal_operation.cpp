// Explains the reports of the client proxy, the primary and the backups.
#include <algorithm>

#include "vr/explain/explainer.h"

namespace paxoscope::vr::detail {

// ---- Requests

void write_lines(const LineWriter& lines, const OperationProposed& proposal) {
  lines.run("client.on", "{}", {proposal.operation});
  lines.run("client.keep");
}

void write_lines(const LineWriter& lines, const RequestOffered& offer) {
  lines.test("client.send", offer.is_sent);
}

void write_lines(const LineWriter& lines, const RequestReceived& received) {
  lines.run("request.on", "{}", {received.request.value});
  lines.test("request.backup", !received.is_primary);
}

void write_lines(const LineWriter& lines, const RequestChecked& check) {
  const auto& [own, request, outcome] = check;
  const bool is_prepared = check_request(request.origin, own, {}) == RequestOutcome::ignore_prepared;
  if (lines.test("request.committed", outcome == RequestOutcome::ignore_committed)) return;
  if (lines.guard("request.prepared", Switch::V9_prepared, is_prepared)) return;
  if (lines.test("request.early", outcome == RequestOutcome::hold)) return;
  const LogIndex number = own.op_number() + 1;
  lines.run("request.append", "{} → {}\n{}", {own.op_number(), number, request.value});
  lines.run("request.persist");
  lines.run("request.prepare", "{}, {}, {}\n{}", {own.view(), request.value, number, own.commit_number()});
  lines.run("request.own");
}

void write_notes(const NoteWriter& notes, const RequestChecked& check) {
  if (check.outcome != RequestOutcome::append) return;
  notes.add(Rule::V1, "{s} assigns op-number {0} in view {1} and sends Prepare",
            {note_index("op-number", check.own.op_number() + 1), note_count("view", check.own.view())});
}

// ---- Prepare and PrepareOk

void write_lines(const LineWriter& lines, const PrepareChecked& check) {
  const auto& [own, prepare, outcome] = check;
  lines.run("prepare.on", "{}, {}, {}, {}",
            {prepare.view, prepare.operation.value, prepare.number, prepare.commit});
  if (lines.guard("prepare.leaving", Switch::V1_status, is_leaving(prepare.view, own), "{}\n{} = {}",
                  {status_name(own), prepare.view, own.last_normal_view()}))
    return;
  if (lines.test("prepare.other", outcome == PrepareOutcome::other_view, "{} ≠ {}\n{}",
                 {prepare.view, own.view(), status_name(own)}))
    return;
  const bool appends = outcome == PrepareOutcome::append;
  const LogIndex op_number = appends ? prepare.number : own.op_number();
  lines.test("prepare.next", appends, "{} = {}", {prepare.number, own.op_number() + 1});
  if (lines.test("prepare.gap", outcome == PrepareOutcome::gap, "{} > {}", {prepare.number, op_number}))
    return;
  lines.run("prepare.persist");
  lines.run("prepare.reply", "{}, {}", {prepare.view, op_number});
  if (own.status == Status::normal) lines.run("prepare.hear");
}

void write_notes(const NoteWriter& notes, const PrepareChecked& check) {
  if (check.outcome != PrepareOutcome::append) return;
  notes.add(Rule::V1, "{s} appends operation {0} in view {1}",
            {note_index("op-number", check.prepare.number), note_count("view", check.prepare.view)});
}

void write_lines(const LineWriter& lines, const PrepareOkReceived& received) {
  const auto& [own, ok, is_stale] = received;
  lines.run("ok.on", "{}, {}", {ok.view, ok.number});
  lines.test("ok.stale", is_stale, "{}\n{} ≠ {}",
             {own.is_primary() ? "primary" : "not primary", ok.view, own.view()});
}

void write_lines(const LineWriter& lines, const PrepareOkCounted& count) {
  const ReplicaState& own = count.own;
  lines.run("ok.keep", "{}: {} → {}", {line_server(count.sender), count.prepared_before, count.prepared});
  lines.run("ok.quorum", "{}", {count.by_majority, own.majority()});
  if (lines.test("ok.old", !count.commits, "{} ≤ {}", {count.by_majority, own.commit_number()})) return;
  lines.run("ok.commit", "{} → {}", {own.commit_number(), count.by_majority});
  if (lines.rules().has(Optimization::commit_notice))
    lines.run("ok.announce", "{}, {}", {own.view(), count.by_majority});
}

void write_notes(const NoteWriter& notes, const PrepareOkCounted& count) {
  if (!count.commits) return;
  notes.add(Rule::V2, "{s} commits up to op-number {0}: {1} replicas have prepared it in view {2}",
            {note_index("commit-number", count.by_majority), note_count("servers", count.own.majority()),
             note_count("view", count.own.view())});
}

// ---- Commit, heartbeats and retransmission

void write_lines(const LineWriter& lines, const CommitReceived& received) {
  lines.run("commit.on", "{}, {}", {received.view, received.commit});
}

void write_lines(const LineWriter& lines, const CommitChecked& check) {
  const auto& [own, view, commit, outcome] = check;
  lines.run("hear.on", "{}, {}", {view, commit});
  if (lines.test("hear.old", outcome == CommitOutcome::ignore_old_view, "{} < {}", {view, own.view()}))
    return;
  lines.run("hear.timer");
  if (lines.test("hear.newer", outcome == CommitOutcome::fetch_view, "{} > {}, {}",
                 {view, own.view(), status_name(own)}))
    return;
  const LogIndex learned = std::max(own.commit_number(), std::min(commit, own.op_number()));
  lines.run("hear.commit", "{} → {}", {own.commit_number(), learned});
  lines.test("hear.missing", outcome == CommitOutcome::learn_and_fetch, "{} > {}", {commit, own.op_number()});
}

void write_lines(const LineWriter& lines, const HeartbeatDue& due) {
  const LogIndex commit = due.own.commit_number();
  lines.run("beat.on");
  lines.test("beat.primary", true);
  if (lines.guard("beat.disk", Switch::V3_disk, due.is_stalled)) return;
  if (lines.rules().has(Optimization::heartbeat_message))
    return lines.run("beat.heartbeat", "{}\n{}", {due.own.view(), commit});
  lines.run("beat.commit", "{}\n{}", {due.own.view(), commit, commit > due.announced});
}

void write_notes(const NoteWriter& notes, const HeartbeatDue& due) {
  if (!due.is_withheld || due.was_stalled) return;
  notes.add(
      Rule::V3,
      "{s} stops sending heartbeats in view {0}: its disk has stalled, so it lets the backups replace it",
      {note_count("view", due.own.view())});
}

void write_lines(const LineWriter& lines, const ResendTimedOut& timeout) {
  lines.run("resend.on");
  if (timeout.overdue_requests != 0) lines.run("resend.request", "{}", {timeout.overdue_requests});
}

void write_lines(const LineWriter& lines, const PrepareResent& resent) {
  lines.run("resend.prepare", "op-number {}", {resent.op_number});
}

}  // namespace paxoscope::vr::detail
