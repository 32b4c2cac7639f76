// Explains the reports on terms, elections and leadership.
#include <variant>

#include "raft/explain/explainer.h"
#include "raft/explain/line_hooks.h"
#include "raft/state/election_backoff.h"
#include "replica/command.h"

namespace paxoscope::raft::detail {
namespace {

/// Explains a refusal by the values that decided it. The last indexes matter only if the last terms are
/// equal.
void note_outdated_log(const NoteWriter& notes, const char* sentence, ServerId candidate,
                       const LogPosition& its_log, const LogPosition& own_log) {
  const NoteValue who = note_server("candidate", candidate);
  const NoteValue its_term = note_count("candidate's last term", its_log.term);
  const NoteValue own_term = note_count("own last term", own_log.term);
  if (its_log.term != own_log.term) return notes.add(Rule::R2, sentence, {who, its_term, own_term});
  notes.add(Rule::R2, sentence,
            {who, its_term, own_term, note_index("candidate's last index", its_log.index),
             note_index("own last index", own_log.index)});
}

bool is_refused_for_log(const VoteInputs& vote, const RuleSet& rules) {
  return check_vote(
             {.candidate = vote.candidate, .candidate_log = vote.candidate_log, .own_log = vote.own_log},
             rules) == VoteOutcome::outdated_log;
}

bool is_refused_for_vote(VoteOutcome outcome) {
  return outcome == VoteOutcome::already_voted || outcome == VoteOutcome::leader_known;
}

/// The listings compare the terms and the indexes on separate lines. Returns whether that refuses the vote.
bool write_log_comparison(const LineWriter& lines, const VoteInputs& vote) {
  const LogPosition& its = vote.candidate_log;
  const LogPosition& own = vote.own_log;
  const bool is_outdated = is_refused_for_log(vote, {});
  const bool has_same_term = its.term == own.term;
  if (lines.guard("vote.log-term", Switch::R2_uptodate, is_outdated && !has_same_term, "{} < {}",
                  {its.term, own.term}))
    return true;
  if (lines.test("vote.same-term", has_same_term, "{} = {}", {its.term, own.term}))
    lines.guard("vote.shorter", Switch::R2_uptodate, is_outdated, "{} < {}", {its.index, own.index});
  return lines.guard("vote.log-index", Switch::R2_uptodate, is_outdated && has_same_term, "{} = {}\n{} < {}",
                     {its.term, own.term, its.index, own.index});
}

}  // namespace

const char* describe(Invariant invariant) {
  switch (invariant) {
    case Invariant::committed_entries_stay:
      return "a committed entry is never truncated";
    case Invariant::match_index_within_log:
      return "matchIndex never exceeds the leader's log length";
    case Invariant::snapshot_covers_compacted_entries:
      return "a snapshot covers every compacted entry";
    case Invariant::membership_within_limit:
      return "an accepted membership change stays within the server limit";
    case Invariant::membership_change_possible:
      return "an accepted membership change can be carried out";
  }
  return "";
}

// ---- All servers

void write_lines(const LineWriter& lines, const Started& start) {
  lines.run("start.on", "\n{}, {}\nup to {}", {start.term, line_server(start.voted_for), start.length});
  lines.run(lines.rules().has(Optimization::stored_commit_index) ? "start.stored" : "start.volatile", "{}",
            {start.commit_index});
}

void write_lines(const LineWriter& lines, const DiskProgressed& disk) {
  lines.run("disk.on", "write {}", {disk.write});
}

void write_lines(const LineWriter& lines, const MessageReceived<Command>& received) {
  trace_arrival(lines.tracer(), received.message);
}

void write_lines(const LineWriter& lines, const TermChecked<Command>& check) {
  const TermInputs& in = check.inputs;
  const bool is_stale = check.outcome == TermOutcome::stale;
  if (in.term == 0) return;
  if (in.kind == TermKind::pre_vote_request) {
    if (is_stale) lines.test("prevote.stale", true, "{} ≤ {}", {in.term, in.current_term});
    return;
  }
  const TermLines ids = term_lines(check.message);
  if (lines.test(ids.stale, is_stale, "{} < {}", {in.term, in.current_term})) {
    if (in.kind == TermKind::from_leader)
      lines.step(ids.refuse, Switch::R9_free, true, "{}", {in.current_term});
    return;
  }
  if (!lines.test(ids.newer, in.term != in.current_term, "{} > {}", {in.term, in.current_term})) return;
  if (in.kind == TermKind::pre_vote_granted || in.kind == TermKind::pre_vote_refused)
    lines.test("term.prevote", check.outcome == TermOutcome::handle);
  if (check.checks_disruption)
    lines.guard("vote.sticky", Switch::R9_sticky, check_term(in, {}) == TermOutcome::ignore_candidate, "{}",
                {line_server(check.leader)});
  if (check.outcome == TermOutcome::adopt_term)
    lines.run(ids.adopt, "{} → {}\n{} → null", {in.current_term, in.term, line_server(check.voted_for)});
}

void write_notes(const NoteWriter& notes, const CandidateIgnored& ignored) {
  notes.add(Rule::R9, "{s} ignores {0}'s RequestVote: it has recently heard from the leader of term {1}",
            {note_server("candidate", ignored.candidate), note_count("term", ignored.term)});
}

// ---- Starting an election

void write_lines(const LineWriter& lines, const ElectionTimedOut& timeout) {
  lines.run("timeout.on", "term {}", {timeout.term});
  lines.test("timeout.lease", timeout.is_bound_by_lease);
}

void write_notes(const NoteWriter& notes, const ElectionTimedOut& timeout) {
  if (timeout.is_bound_by_lease)
    notes.add(
        Rule::R12,
        "{s} does not start an election: the leader's lease requires it to wait a full election timeout", {});
}

void write_lines(const LineWriter& lines, const CampaignChosen& choice) {
  lines.run("timeout.restart", "{} ms",
            {choice.timeout, line_server(choice.leader), choice.role == Role::candidate});
  if (lines.test("timeout.voter", !choice.inputs.is_voter, "{}", {line_value(choice.voters)}))
    lines.guard("timeout.removed", Switch::R7_removed, choice.inputs.is_being_removed);
  if (choice.campaign != Campaign::none && choice.inputs.has_pre_vote)
    lines.step("timeout.prevote", Switch::R8_prevote, true, "{}, {}\n{}, {}",
               {choice.term + 1, line_server(lines.self()), choice.log.index, choice.log.term});
}

void write_notes(const NoteWriter& notes, const PreVoteStarted& start) {
  notes.add(Rule::R8,
            "{s} sends PreVote for term {0}: it checks that it could win before it increments its term",
            {note_count("term", start.term)});
}

void write_lines(const LineWriter& lines, const ElectionStarted& start) {
  const LineValue self = line_server(lines.self());
  lines.run("elect.term", "{} → {}", {start.previous_term, start.term});
  lines.run("elect.vote", "{} → {}", {line_server(start.previous_vote), self});
  lines.step("elect.persist", Switch::R1_durable, !start.is_on_disk, "{}, {}", {start.term, self});
  lines.run("elect.send", "{}, {}\n{}, {}", {start.term, self, start.log.index, start.log.term});
}

void write_notes(const NoteWriter& notes, const ElectionStarted& start) {
  notes.add(Rule::R1, "{s} becomes a candidate in term {0}: it votes for itself and sends RequestVote",
            {note_count("term", start.term), note_index("log length", start.log.index),
             note_count("last term", start.log.term)});
}

// ---- Voting

void write_lines(const LineWriter& lines, const VoteChecked& vote) {
  const VoteInputs& in = vote.inputs;
  const RuleSet& rules = lines.rules();
  if (!in.is_voter && !lines.step("vote.learner", Switch::R10_vote, true)) return;
  // Disabling this rule changes nothing for a candidate that the election restriction refuses.
  const bool has_voted = is_refused_for_vote(check_vote(in, rules.with(Switch::R1_once))) &&
                         vote.outcome != VoteOutcome::outdated_log;
  if (lines.guard("vote.once", Switch::R1_once, has_voted,
                  rules.has(Optimization::known_leader_refusal) ? "{}\n{}" : "{}",
                  {line_server(in.voted_for), line_server(in.leader)}))
    return;
  if (write_log_comparison(lines, in) ||
      lines.test("vote.lease", vote.outcome == VoteOutcome::bound_by_lease))
    return;
  lines.run("vote.grant", "{} → {}", {line_server(in.voted_for), line_server(in.candidate)});
}

void write_notes(const NoteWriter& notes, const VoteChecked& vote) {
  const VoteInputs& in = vote.inputs;
  const NoteValue candidate = note_server("candidate", in.candidate);
  const NoteValue term = note_count("term", vote.term);
  if (vote.outcome == VoteOutcome::not_a_voter) return;
  // If there are two reasons to refuse, the log is the more instructive one.
  if (is_refused_for_log(in, notes.rules()))
    note_outdated_log(notes, "{s} refuses to vote for {0}: its own log is more up-to-date", in.candidate,
                      in.candidate_log, in.own_log);
  else if (vote.outcome == VoteOutcome::already_voted)
    notes.add(Rule::R1, "{s} refuses to vote for {0}: it has already voted for {2} in term {1}",
              {candidate, term, note_server("votedFor", in.voted_for)});
  else if (vote.outcome == VoteOutcome::leader_known)
    notes.add(Rule::R1, "{s} refuses to vote for {0}: {2} is already the leader of term {1}",
              {candidate, term, note_server("leader", in.leader)});
  else if (vote.outcome == VoteOutcome::bound_by_lease)
    notes.add(Rule::R12,
              "{s} ignores {0}'s RequestVote: a leader's lease may still rely on its promise not to vote",
              {candidate, term});
  else
    notes.add(Rule::R1, "{s} votes for {0} in term {1}", {candidate, term});
}

void write_lines(const LineWriter& lines, const VoteSent& vote) {
  lines.step("vote.persist", Switch::R1_durable, !vote.is_on_disk, "{}, {}",
             {vote.term, line_server(vote.candidate)});
  lines.run("vote.reply", "{}, true", {vote.term});
}

void write_lines(const LineWriter& lines, const PreVoteChecked& vote) {
  const PreVoteInputs& in = vote.inputs;
  if (lines.test("prevote.stale", vote.outcome == PreVoteOutcome::stale_term, "{} ≤ {}",
                 {in.term, in.current_term}))
    return;
  if (lines.test("prevote.leader", vote.outcome == PreVoteOutcome::hears_leader, "{}",
                 {line_server(vote.leader)}))
    return;
  if (lines.test("prevote.log", vote.outcome == PreVoteOutcome::outdated_log, "{}, {}",
                 {in.own_log.index, in.own_log.term}))
    return;
  lines.run("prevote.grant", "{}, true", {in.term});
}

/// A stale term needs no note, so this gives the reason that would apply without it.
void write_notes(const NoteWriter& notes, const PreVoteChecked& vote) {
  const PreVoteInputs& in = vote.inputs;
  const PreVoteOutcome reason = check_pre_vote({1, 0, in.hears_leader, in.candidate_log, in.own_log});
  if (reason == PreVoteOutcome::hears_leader)
    notes.add(Rule::R8, "{s} rejects {0}'s PreVote: it has recently heard from the leader of term {1}",
              {note_server("candidate", vote.candidate), note_count("term", in.current_term)});
  if (reason == PreVoteOutcome::outdated_log)
    note_outdated_log(notes, "{s} rejects {0}'s PreVote: its own log is more up-to-date", vote.candidate,
                      in.candidate_log, in.own_log);
}

// ---- Counting votes

void write_lines(const LineWriter& lines, const VoteReceived& vote) {
  if (lines.test("tally.role", !vote.is_awaited)) return;
  if (!vote.is_pre_vote) lines.test("tally.granted", vote.is_granted);
  lines.run("tally.add", "{}", {line_value(vote.tally.granted())});
}

/// A count that no reply has caused is shown only if it ends the election.
void write_lines(const LineWriter& lines, const VotesCounted& count) {
  const bool concedes = lines.rules().has(Optimization::early_concession);
  const bool is_lost = count.result == VoteResult::lost;
  if (!count.follows_reply && count.result != VoteResult::won && !(is_lost && concedes)) return;
  if (concedes && lines.test("tally.lost", is_lost, "{}", {line_value(count.tally.refused())})) return;
  if (lines.test("tally.pending", count.result != VoteResult::won, "{}",
                 {line_value(count.tally.granted()), majority(count.membership.voters.size()),
                  count.membership.joint(), count.counts_own_vote, is_lost}))
    return;
  lines.test("tally.prevote", count.role == Role::pre_candidate);
}

void write_lines(const LineWriter& lines, const BecameLeader& leader) {
  lines.run("lead.become", "term {}\n{}", {leader.term, leader.length + 1});
  if (lines.rules().has(Optimization::no_op))
    lines.step("lead.no-op", Switch::R5_noop, true, "index {}", {leader.length + 1});
  lines.run("lead.announce");
}

void write_notes(const NoteWriter& notes, const BecameLeader& leader) {
  notes.add(Rule::R1, "{s} becomes leader in term {0}: a majority voted for it",
            {note_count("term", leader.term), note_count("votes", leader.votes)});
}

// ---- Staying leader, and handing over

void write_lines(const LineWriter& lines, const LeaderTimedOut& timeout) {
  lines.run("check.on", "term {}", {timeout.term});
  lines.guard("check.transfer", Switch::R11_abort, timeout.transfer_target != 0, "{}",
              {line_server(timeout.transfer_target)});
}

void write_notes(const NoteWriter& notes, const LeaderTimedOut& timeout) {
  if (!timeout.aborts_transfer) return;
  notes.add(Rule::R11, "{s} aborts the leadership transfer: {0} did not take over in time",
            {note_server("to", timeout.transfer_target)});
}

void write_lines(const LineWriter& lines, const QuorumChecked& check) {
  if (check.is_enforced)
    lines.guard("check.quorum", Switch::R9_quorum, !check.has_heard_quorum, "{} of {}",
                {check.heard, check.voters});
}

void write_notes(const NoteWriter& notes, const QuorumChecked& check) {
  if (!check.steps_down) return;
  notes.add(
      Rule::R9,
      "{s} steps down in term {0}: it has not heard from a majority for an election timeout (CheckQuorum)",
      {note_count("term", check.term),
       with_id(kQuorumConnectedNote, note_boolean("quorum-connected", false))});
}

void write_lines(const LineWriter& lines, const LeaderDiskChecked& disk) {
  lines.guard("check.disk", Switch::R9_disk, disk.blocks_commits);
}

void write_notes(const NoteWriter& notes, const LeaderDiskChecked& disk) {
  if (!disk.steps_down) return;
  notes.add(Rule::R9, "{s} steps down in term {0}: it cannot commit because its own disk has stalled",
            {note_count("term", disk.term), note_index("commitIndex", disk.commit_index),
             note_index("log length", disk.length)});
}

void write_lines(const LineWriter& lines, const TransferStarted& transfer) {
  lines.run("transfer.on", "{}", {line_server(transfer.target)});
}

void write_notes(const NoteWriter& notes, const TransferStarted& transfer) {
  notes.add(Rule::R11, "{s} transfers leadership to {0}: it appends no proposals in the meantime",
            {note_server("to", transfer.target)});
}

void write_lines(const LineWriter& lines, const TransferTargetChecked& target) {
  lines.test("transfer.ready", target.is_ready, "{} = {}", {target.match_index, target.length});
}

void write_lines(const LineWriter& lines, const TimeoutNowReceived&) {
  lines.run("transfer.elect");
}

void write_notes(const NoteWriter& notes, const TimeoutNowReceived& timeout) {
  notes.add(Rule::R11,
            "{s} starts an election immediately: the leader sent TimeoutNow to transfer leadership",
            {note_count("term", timeout.term)});
}

// ---- Adaptive timeouts

void write_lines(const LineWriter& lines, const LateReplyReceived& late) {
  lines.run("late.on", "term {}", {late.term});
  if (lines.guard("late.chronic", Switch::R17_backoff, late.is_chronic))
    lines.run("late.lengthen", "{} → {} ms", {late.previous_timeout, late.timeout});
}

void write_notes(const NoteWriter& notes, const LateReplyReceived& late) {
  if (!late.lengthens) return;
  notes.add(Rule::R17,
            "{s} lengthens its election timeout to {0} times the configured one: replies keep arriving late",
            {note_count("factor", late.factor), note_server("late reply from", late.from)});
}

void write_lines(const LineWriter& lines, const TimeoutHalved& halved) {
  lines.run("late.relax", "\n{} ms", {halved.timeout});
}

void write_notes(const NoteWriter& notes, const TimeoutHalved& halved) {
  notes.add(Rule::R17, "{s} halves its election timeout: the leader has been stable for {0} timeouts",
            {note_count("timeouts", ElectionBackoff::kStableTimeouts), note_count("factor", halved.factor)});
}

void write_lines(const LineWriter& lines, const ElectionPostponed&) {
  lines.run("late.disk");
}

void write_notes(const NoteWriter& notes, const ElectionPostponed& postponed) {
  notes.add(Rule::R17, "{s} restarts its election timer: its slow disk is still writing its vote in term {0}",
            {note_count("term", postponed.term)});
}

}  // namespace paxoscope::raft::detail
