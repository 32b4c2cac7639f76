// Explains the reports of restarts, recovery, state transfer and snapshots.
#include "vr/explain/explainer.h"

namespace paxoscope::vr::detail {

// ---- Restart and recovery

void write_lines(const LineWriter& lines, const RestartedFromDisk& restart) {
  const auto& [own, restored, op_number, is_changing] = restart;
  lines.run("restart.on");
  lines.step("restart.normal", Switch::V5_write, restored.last_normal != own.last_normal_view(), "{}",
             {own.last_normal_view()});
  lines.step("restart.view", Switch::V6_view, restored.view != own.view(), "{}", {own.view()});
  lines.step("restart.log", Switch::V6_log, op_number < own.op_number(), "op-number {}", {own.op_number()});
  lines.test("restart.changing", is_changing, "{} > {}", {restored.view, restored.last_normal});
}

void write_lines(const LineWriter& lines, const RecoveryStarted& recovery) {
  lines.run("recover.on");
  lines.run("recover.nonce", "{}", {recovery.nonce});
  lines.run("recover.status");
}

void write_lines(const LineWriter& lines, const RecoverySent&) {
  lines.run("beat.on");
  lines.test("beat.primary", false);
  lines.test("beat.recovering", true);
}

void write_lines(const LineWriter& lines, const OldIncarnationHeard& heard) {
  lines.run("recover.outdated", "{} < {}", {heard.incarnation, heard.newest_incarnation});
  lines.step("recover.drop", Switch::V7_starts, true);
}

void write_lines(const LineWriter& lines, const CountedReplicaRestarted& restart) {
  lines.run("recover.restarted", "{}", {line_server(restart.replica)});
  lines.step("recover.forget", Switch::V7_starts, true);
}

void write_lines(const LineWriter& lines, const ReceivedWhileRecovering& received) {
  lines.run("recover.message", "from {}", {line_server(received.sender)});
  lines.step("recover.silent", Switch::V7_silent, received.is_view_change);
}

void write_lines(const LineWriter& lines, const RecoveryReceived& received) {
  const auto& [own, nonce] = received;
  lines.run("recovery.on", "{}", {nonce});
  if (lines.test("recovery.abnormal", own.status != Status::normal)) return;
  if (lines.guard("recovery.backup", Switch::V7_primary, !replies_with_log(own, {}))) return;
  lines.run("recovery.reply", "{}\n{}, log, {}, {}",
            {own.view(), nonce, own.op_number(), own.commit_number()});
}

void write_lines(const LineWriter& lines, const RecoveryReplyReceived& received) {
  const auto& [own, reply] = received;
  lines.run("response.on", "{}, {}, l, {}, {}", {reply.view, reply.nonce, reply.log.length(), reply.commit});
  if (lines.test("response.done", own.status != Status::recovering)) return;
  lines.guard("response.nonce", Switch::V7_nonce, !has_current_nonce(reply, own, {}), "{} ≠ {}",
              {reply.nonce, own.incarnation()});
}

void write_lines(const LineWriter& lines, const RecoveryRepliesCounted& count) {
  const auto& [own, replies, chosen] = count;
  const uint32_t quorum = recovery_quorum(own);
  const View highest = highest_view(replies);
  lines.run("response.keep", "{}", {line_server(replies.back().sender)});
  if (lines.guard("response.quorum", Switch::V7_quorum, replies.size() < quorum, "{} < {}",
                  {replies.size(), quorum}))
    return;
  lines.step("response.highest", Switch::V7_highest, chosen != nullptr && chosen->message.view != highest,
             "{}", {highest});
  lines.test("response.log", chosen != nullptr);
}

void write_notes(const NoteWriter& notes, const RecoveryRepliesCounted& count) {
  if (count.chosen == nullptr) return;
  notes.add(Rule::V7, "{s} recovers into view {0} with {1}'s log: {2} replicas answered its Recovery message",
            {note_count("view", count.chosen->message.view), note_server("server", count.chosen->sender),
             note_count("answers", count.replies.size())});
}

// ---- State transfer and snapshots

void write_lines(const LineWriter& lines, const StateNeeded& need) {
  const auto& [own, view, sends_request] = need;
  lines.run("transfer.on", "{}", {view});
  lines.run("transfer.after", "{}", {own.op_number()});
  if (lines.test("transfer.newer", is_newer_than_log(view, own), "{} > {}", {view, own.last_normal_view()})) {
    const LogIndex after = transfer_start(view, own, {});
    lines.step("transfer.together", Switch::V8_together, true);
    lines.step("transfer.cut", Switch::V8_cut, after != own.op_number(), "{} → {}", {own.op_number(), after});
  }
  lines.test("transfer.send", sends_request);
}

void write_lines(const LineWriter& lines, const GetStateReceived& received) {
  lines.run("get-state.on", "{}, {}", {received.request.view, received.request.after});
  lines.test("get-state.stale", !received.can_answer);
}

void write_lines(const LineWriter& lines, const NewStateSent& sent) {
  lines.run("get-state.reply", "{}, after {}\n{}, {}",
            {sent.state.view, sent.state.after, sent.op_number, sent.state.commit});
}

void write_lines(const LineWriter& lines, const NewStateReceived& received) {
  const auto& [own, state, is_accepted] = received;
  lines.run("new-state.on", "{}, l, {}, {}",
            {state.view, state.after + state.operations.size(), state.commit});
  lines.test("new-state.stale", !is_accepted, "{} < {}, {}", {state.view, own.view(), status_name(own)});
}

void write_lines(const LineWriter& lines, const LogsMerged& merge) {
  const auto& [own, state, merged] = merge;
  lines.test("new-state.snapshot", merged.has_new_snapshot);
  if (lines.test("new-state.gap", merged.has_gap)) return;
  if (lines.test("new-state.newer", is_newer_than_log(state.view, own), "{} > {}",
                 {state.view, own.last_normal_view()}))
    return;
  const LogIndex op_number = merged.log.length();
  const bool acknowledges = acknowledges_log(state.commit, op_number, lines.rules());
  lines.run("new-state.append", "{} → {}", {own.op_number(), op_number});
  if (!lines.rules().has(Optimization::eager_prepare_ok))
    lines.test("new-state.uncommitted", acknowledges, "{} < {}", {state.commit, op_number});
  if (acknowledges) lines.run("new-state.reply", "{}, {}", {state.view, op_number});
  lines.run("new-state.commit", "{}, {}", {own.commit_number(), state.commit});
}

void write_notes(const NoteWriter& notes, const LogsMerged& merge) {
  if (merge.merged.has_gap) return;
  notes.add(Rule::V8,
            "{s} catches up by state transfer: it receives the operations after op-number {0} in view {1}",
            {note_index("op-number", merge.merged.kept), note_count("view", merge.state.view)});
}

void write_lines(const LineWriter& lines, const SnapshotTaken& snapshot) {
  lines.run("compact.on", "{}", {snapshot.last});
  lines.run("compact.state");
  lines.run("compact.drop", "{}..{}", {snapshot.first, snapshot.last});
}

}  // namespace paxoscope::vr::detail
