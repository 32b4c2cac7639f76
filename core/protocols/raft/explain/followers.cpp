// Explains a follower's reports, and those on snapshots.
#include <algorithm>

#include "raft/explain/explainer.h"

namespace paxoscope::raft::detail {

void write_lines(const LineWriter& lines, const LeaderMessageReceived& received) {
  using Kind = LeaderMessageReceived::Kind;
  lines.test(received.kind == Kind::append_entries ? "append.yield"
             : received.kind == Kind::heartbeat    ? "heartbeat.yield"
                                                   : "install.yield",
             received.role != Role::follower);
}

// ---- AppendEntries

void write_lines(const LineWriter& lines, const ConsistencyChecked& check) {
  const ConsistencyInputs& in = check.inputs;
  const Consistency by_the_rules = check_consistency(in, {});
  lines.run("append.follow", "leader {}",
            {line_server(check.leader), check.beat.round != 0, check.beat.match});
  if (lines.test("append.covered", check.outcome == Consistency::covered_by_snapshot)) return;
  if (lines.test("append.gap",
                 check.outcome == Consistency::gap || check.outcome == Consistency::lost_entries, "{} > {}",
                 {in.prev_index, in.length})) {
    if (by_the_rules == Consistency::lost_entries)
      lines.step("append.lost", Switch::R15_reset, true, "{} > {}", {in.match_index, in.length});
  } else if (in.prev_index >= in.snapshot_index) {
    lines.guard("append.prev-term", Switch::R3_previous, by_the_rules == Consistency::other_term, "{} ≠ {}",
                {in.own_prev_term, in.prev_term});
  }
}

void write_notes(const NoteWriter& notes, const AppendEntriesRejected& rejection) {
  const char* const sentence = "{s} rejects AppendEntries: it has no entry at index {0} with term {1}";
  const NoteValue index = note_index("prevLogIndex", rejection.prev_index);
  const NoteValue term = note_count("prevLogTerm", rejection.prev_term);
  if (rejection.hint)
    notes.add(Rule::R3, sentence, {index, term, note_index("retry after", *rejection.hint)});
  else
    notes.add(Rule::R3, sentence, {index, term});
}

void write_lines(const LineWriter& lines, const MergePlanned& plan) {
  const MergeInputs& in = plan.inputs;
  // Without the rule, entries after the message's last one are lost. Matching ones are deleted and appended
  // again, which matters only if they are committed or have to be written again.
  const bool loses_entries = in.first_missing > in.last_new && in.length > in.last_new;
  const bool rewrites_entries =
      in.first_missing > in.first_sent && (in.first_sent <= plan.commit_index || plan.writes_take_time);
  lines.run("append.first", "{}", {in.first_sent});
  lines.step("append.skip", Switch::R3_conflict, loses_entries || rewrites_entries, "{} → {}",
             {in.first_sent, in.first_missing});
  if (lines.test("append.conflict", plan.merge.truncates) && !plan.is_refused)
    lines.run("append.truncate", "{} to {}", {plan.merge.first, in.length});
}

void write_notes(const NoteWriter& notes, const MergePlanned& plan) {
  if (!plan.merge.truncates || plan.is_refused) return;
  notes.add(Rule::R3,
            "{s} truncates its log after index {0}: entry {1} conflicts with the leader's, which has a "
            "different term",
            {note_index("kept", plan.merge.first - 1), note_index("conflict", plan.merge.first)});
}

void write_lines(const LineWriter& lines, const LogTruncated& truncation) {
  lines.step("append.unpersist", Switch::R4_number, truncation.had_written_more);
  if (truncation.loses_membership)
    lines.step("append.restore", Switch::R7_restore, true, "index {}", {truncation.membership_index});
}

void write_lines(const LineWriter& lines, const MembershipInEffect& membership) {
  lines.run("change.role", "\nindex {}", {membership.index});
}

void write_notes(const NoteWriter& notes, const MembershipReverted& membership) {
  notes.add(Rule::R7, "{s} reverts to the configuration at index {0}: the newer one was truncated",
            {note_index("configuration entry", membership.index)});
}

void write_lines(const LineWriter& lines, const EntriesAppended& entries) {
  lines.run("append.append", "{} to {}", {entries.first, entries.last});
}

void write_notes(const NoteWriter& notes, const EntriesAppended& entries) {
  notes.add(Rule::R3,
            entries.first == entries.last ? "{s} appends entry {0} (term {1})"
                                          : "{s} appends entries up to index {0} (term {1})",
            {note_index("log length", entries.last), note_count("term", entries.term),
             note_index("from index", entries.first)});
}

void write_lines(const LineWriter& lines, const LeaderCommitReceived& commit) {
  const auto after = [&](const RuleSet& rules) {
    return std::max(commit.commit_index,
                    follower_commit_index(commit.leader_commit, commit.last_new, commit.length, rules));
  };
  lines.run("append.leader-commit", "{}", {commit.leader_commit});
  lines.step("append.cap", Switch::R6_last_new, after(lines.rules()) > after({}), "min({}, {})",
             {commit.leader_commit, commit.last_new});
}

void write_lines(const LineWriter& lines, const CommitIndexAdvanced& commit) {
  if (commit.is_replay) lines.run("apply.again", "from index {}", {commit.previous + 1});
}

void write_notes(const NoteWriter& notes, const CommitLearned& commit) {
  notes.add(Rule::R6, "{s} learns that index {0} is committed",
            {note_index("commitIndex", commit.index), note_count("term", commit.term)});
}

void write_lines(const LineWriter& lines, const AppendEntriesHandled& handled) {
  lines.run("append.commit", "{} → {}", {handled.previous_commit, handled.commit_index});
}

void write_lines(const LineWriter& lines, const ReplyDelayed&) {
  lines.run("append.persist", "waiting for the disk");
}

void write_lines(const LineWriter& lines, const AppendReplySent& reply) {
  lines.step("append.persist", Switch::R4_durable,
             reply.match_index > reply.durable_length || !reply.is_term_on_disk, "up to {}",
             {reply.durable_length});
  lines.run("append.reply", "{}, true, {}", {reply.term, reply.match_index});
}

// ---- Heartbeat

void write_lines(const LineWriter& lines, const HeartbeatReceived& heartbeat) {
  lines.run("heartbeat.follow", "leader {}", {line_server(heartbeat.leader)});
}

void write_lines(const LineWriter& lines, const HeartbeatChecked& check) {
  lines.run("heartbeat.commit", "{} → {}", {check.previous_commit, check.commit_index});
  if (!lines.test("heartbeat.notice", !check.message.wants_answer))
    lines.guard("heartbeat.lost", Switch::R15_reset, check.has_lost_entries, "{} > {}",
                {check.message.match, check.length});
}

void write_lines(const LineWriter& lines, const LeasePromised& promise) {
  lines.run("heartbeat.promise", "\n{} ms", {promise.ticks});
}

void write_lines(const LineWriter& lines, const HeartbeatAnswered& reply) {
  lines.run("heartbeat.reply", "{}, {}\n{}", {reply.term, reply.round, reply.matched_index});
}

// ---- Snapshots

void write_lines(const LineWriter& lines, const SnapshotTaken& snapshot) {
  lines.run("snapshot.take", "{}", {snapshot.index});
}

void write_notes(const NoteWriter& notes, const SnapshotTaken& snapshot) {
  notes.add(Rule::R13, "{s} compacts its log up to index {0} into a snapshot",
            {note_index("up to", snapshot.index)});
}

void write_lines(const LineWriter& lines, const SnapshotChecked& check) {
  lines.run("install.follow", "leader {}", {line_server(check.leader)});
  if (lines.rules().has(Switch::R13_commit))
    lines.test("install.old", check.is_old, "{} ≤ {}", {check.index, check.commit_index});
  else
    lines.step("install.old", Switch::R13_commit, check.is_old && !check.is_identical, "{} ≤ {}",
               {check.index, check.commit_index});
}

void write_lines(const LineWriter& lines, const SnapshotPartStored& part) {
  lines.test("install.chunk", !part.is_complete, "{} of {}", {part.stored, part.parts});
}

void write_lines(const LineWriter& lines, const SnapshotInstalling& install) {
  lines.test("install.keep", install.keeps_log);
}

void write_notes(const NoteWriter& notes, const SnapshotInstalling& install) {
  notes.add(Rule::R13,
            install.keeps_log ? "{s} installs a snapshot up to index {0} and keeps the entries after it"
                              : "{s} installs a snapshot up to index {0} and discards its log",
            {note_index("snapshot", install.index), note_index("commitIndex", install.commit_index)});
}

void write_lines(const LineWriter& lines, const SnapshotInstalled& install) {
  lines.run("install.reset");
  lines.run("install.commit", "{} → {}", {install.previous_commit, install.commit_index});
}

}  // namespace paxoscope::raft::detail
