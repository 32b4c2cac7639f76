// Explains a leader's reports on proposals, replication and commits.
#include "raft/explain/explainer.h"
#include "raft/explain/line_hooks.h"
#include "replica/command.h"

namespace paxoscope::raft::detail {

// ---- Proposals

void write_lines(const LineWriter& lines, const ProposalReceived<Command>& proposal) {
  lines.run("request.on", "{}", {proposal.entry});
}

void write_lines(const LineWriter& lines, const ProposalRouted& route) {
  lines.test("request.role", route.role != Role::leader, "leader {}", {line_server(route.leader)});
}

void write_lines(const LineWriter& lines, const ProposalsAppended& appended) {
  lines.run("request.append", "index {}", {appended.length});
  const bool writes_first = !lines.rules().has(Optimization::parallel_write) &&
                            lines.step("request.persist", Switch::R4_own, appended.writes_take_time);
  if (!writes_first || !appended.writes_take_time) lines.run("request.replicate");
}

void write_lines(const LineWriter& lines, const ProposalOverdue&) {
  lines.run("request.overdue");
}

// ---- Replies

void write_lines(const LineWriter& lines, const AppendReplyReceived<Command>& received) {
  const AppendAnswer& reply = received.reply;
  const Progress<Command>* follower = received.follower;
  // The textbook listing has one line for every reply that changes nothing.
  const bool is_ignored =
      follower == nullptr || (reply.taken && reply.match <= follower->match) ||
      check_append_reply(reply, *follower, received.length, lines.rules().has(Optimization::pipelining)) ==
          AppendReply::outdated_rejection;
  if (!lines.test("ack.ignored", is_ignored)) lines.test("ack.success", reply.taken);
  lines.test("ack.role", follower == nullptr);
}

void write_lines(const LineWriter& lines, const AppendReplyChecked& check) {
  if (!lines.test("ack.lost", check.outcome == AppendReply::lost_entries))
    lines.test("ack.rejected",
               check.outcome == AppendReply::rejected || check.outcome == AppendReply::outdated_rejection);
}

void write_lines(const LineWriter& lines, const NextIndexLowered& lowered) {
  lines.run("ack.back", "{} → {}",
            {lowered.previous_next, lowered.next, lowered.rejected_index,
             lines.rules().has(Optimization::rejection_hint)});
}

void write_lines(const LineWriter& lines, const MatchIndexReset& reset) {
  lines.run("ack.reset", "{} → 0", {reset.previous_match});
}

void write_notes(const NoteWriter& notes, const MatchIndexReset& reset) {
  notes.add(Rule::R15, "{s} resets {0}'s matchIndex: {0} has lost log entries that it had acknowledged",
            {note_server("follower", reset.follower), note_index("previous matchIndex", reset.previous_match),
             note_index("its log length", reset.follower_length)});
}

void write_lines(const LineWriter& lines, const SnapshotAcknowledged& snapshot) {
  lines.run("ack.snapshot", "\n{} → {}", {snapshot.previous_next, snapshot.next});
}

void write_lines(const LineWriter& lines, const MatchIndexChecked& check) {
  const AppendAnswer& reply = check.reply;
  if (!lines.test("ack.old", !check.has_advanced, "{} ≤ {}",
                  {reply.match, check.previous_match, reply.beat.routine}))
    lines.run("ack.match", "{} → {}\n{}", {check.previous_match, reply.match, check.next});
}

void write_lines(const LineWriter& lines, const AppendReplyHandled& handled) {
  lines.run("ack.advance", handled.previous_commit == handled.commit_index ? "still {}" : "{} → {}",
            {handled.previous_commit, handled.commit_index});
}

void write_lines(const LineWriter& lines, const HeartbeatReplyReceived& reply) {
  lines.test("beat-reply.role", !reply.is_from_follower);
}

void write_lines(const LineWriter& lines, const LossChecked& loss) {
  if (lines.rules().has(Switch::R15_window))
    lines.test("beat-reply.missing", loss.resends, "has {}", {loss.received});
  else
    lines.step("beat-reply.missing", Switch::R15_window, loss.blocks_follower, "has {}", {loss.received});
}

void write_notes(const NoteWriter& notes, const LossChecked& loss) {
  if (!loss.resends) return;
  notes.add(Rule::R15,
            "{s} resends the entries after index {0} to {1}: the heartbeat reply shows that they are missing",
            {note_index("follower's last index", loss.received), note_server("follower", loss.follower)});
}

// ---- Committing

/// A check that no reply has caused is shown only if a majority has something new.
void write_lines(const LineWriter& lines, const CommitChecked<Command>& check) {
  const LogIndex index = check.index;
  const LogIndex commit_index = check.values.commit;
  const Term term = check.values.term;
  const MarkLog& terms = check.terms;
  const bool is_old = index <= commit_index;
  if (index > terms.length() || (is_old && !check.follows_reply)) return;
  const auto would_prevent = [&](Switch rule) {
    const RuleSet rules = lines.rules().with(rule);
    const LogIndex own = own_match_index(terms.length(), check.durable_length, rules);
    return can_commit(index, commit_index, terms, term, lines.rules()) &&
           majority_index(check.membership, check.followers, lines.self(), own, rules) < index;
  };
  lines.run("commit.on");
  lines.step("commit.own", Switch::R4_own, would_prevent(Switch::R4_own), "{}", {check.durable_length});
  lines.step("commit.voter", Switch::R7_members, would_prevent(Switch::R7_members), "{}",
             {check.membership.votes(lines.self())});
  lines.run("commit.majority", "{}", {index});
  if (lines.test("commit.old", is_old, "{} ≤ {}", {index, commit_index})) return;
  if (lines.guard("commit.term", Switch::R5_term, !can_commit(index, commit_index, terms, term, {}),
                  "{} ≠ {}", {terms.at(index).term, term, terms.last_term() == term}))
    return;
  lines.run("commit.advance", "{} → {}", {commit_index, index});
}

void write_notes(const NoteWriter& notes, const Committed& commit) {
  notes.add(Rule::R5, "{s} commits up to index {0}: a majority has stored that entry, which is from term {1}",
            {note_index("commitIndex", commit.index), note_count("term", commit.term),
             note_index("log length", commit.length)});
}

// ---- Sending

void write_lines(const LineWriter& lines, const HeartbeatTimedOut& timeout) {
  lines.run("beat.on", "term {}", {timeout.term});
}

void write_lines(const LineWriter& lines, const HeartbeatWaitChecked& check) {
  lines.test("beat.wait", check.waits_for_disk);
}

void write_lines(const LineWriter& lines, const RoundStarted& start) {
  lines.run("beat.round", "{} → {}", {start.round - 1, start.round});
}

void write_lines(const LineWriter& lines, const FollowerDueHeartbeat& due) {
  lines.run("beat.each", "{}", {line_server(due.follower)});
}

void write_lines(const LineWriter& lines, const RequestUnanswered& request) {
  lines.step("beat.retry", Switch::R15_window, true, "{}", {line_server(request.follower)});
}

void write_lines(const LineWriter& lines, const CompactionChecked& check) {
  lines.test("send.compacted", check.needs_snapshot, "{} ≤ {}", {check.next, check.snapshot_index});
}

void write_lines(const LineWriter& lines, const AppendEntriesSent& sent) {
  lines.run("send.entries", "f = {}\n{}\n{}\n{}, {}\n{} {}, {}",
            {line_server(sent.follower), sent.prev_index, sent.term, sent.prev_index, sent.prev_term,
             sent.count, entries_noun(sent.count), sent.leader_commit});
}

void write_lines(const LineWriter& lines, const NextIndexAdvanced& next) {
  lines.run("send.next", "{} → {}", {next.previous, next.next});
}

void write_lines(const LineWriter& lines, const CommitAnnounced& commit) {
  lines.run("send.commit", "{}", {commit.commit_index, line_server(commit.follower)});
}

void write_lines(const LineWriter& lines, const HeartbeatSent& sent) {
  const Heartbeat& heartbeat = sent.message;
  const LineValue follower = line_server(sent.follower);
  if (heartbeat.wants_answer) lines.run("beat.each", "{}\n{}", {follower, sent.commit_index});
  lines.step(heartbeat.wants_answer ? "beat.cap" : "send.cap", Switch::R6_heartbeat,
             heartbeat.commit > heartbeat.match, "min({}, {})", {sent.commit_index, heartbeat.match});
  if (heartbeat.wants_answer)
    lines.run("beat.send", "{}, {}\n{}, {}", {sent.term, heartbeat.commit, sent.round, heartbeat.match});
  else
    lines.run("send.notice", "{}, {} to {}", {sent.term, heartbeat.commit, follower});
}

void write_lines(const LineWriter& lines, const SnapshotPartSent& sent) {
  lines.run("send.snapshot", "{} of {}", {sent.part + 1, sent.parts});
}

void write_notes(const NoteWriter& notes, const SnapshotPartSent& sent) {
  if (sent.part != 0) return;
  notes.add(Rule::R13, "{s} sends InstallSnapshot to {1}: the entries up to index {0} have been compacted",
            {note_index("snapshot", sent.index), note_server("follower", sent.follower)});
}

}  // namespace paxoscope::raft::detail
