// The rules for terms and votes (Raft §5.1, §5.2, §5.4.1), as pure functions.
#pragma once

#include <compare>
#include <cstdint>

#include "raft/log/marks.h"
#include "raft/rules/rule_set.h"

namespace paxoscope::raft::detail {

// ---- Figure 2, all servers: the term of a message

/// The kinds of message whose terms are treated differently.
enum class TermKind : uint8_t {
  pre_vote_request,
  pre_vote_granted,
  pre_vote_refused,
  vote_request,
  from_leader,
  other
};

struct TermInputs {
  Term term = 0;  ///< 0: the message has no term.
  Term current_term = 0;
  TermKind kind = TermKind::other;
  /// The message is a RequestVote, and this server uses CheckQuorum and still hears a leader.
  bool disrupts_leader = false;
};
enum class TermOutcome : uint8_t { handle, stale, adopt_term, ignore_candidate };

inline TermOutcome check_term(const TermInputs& in, const RuleSet& rules) {
  if (in.term == in.current_term || in.term == 0) return TermOutcome::handle;
  if (in.term < in.current_term) return TermOutcome::stale;
  // These two name a term that has not begun. Adopting it would cause the disruption that PreVote prevents
  // (R8).
  if (in.kind == TermKind::pre_vote_request || in.kind == TermKind::pre_vote_granted)
    return TermOutcome::handle;
  // A server that has merely lost its own link to the leader must not depose it (R9).
  if (in.disrupts_leader && rules.has(Switch::R9_sticky)) return TermOutcome::ignore_candidate;
  return TermOutcome::adopt_term;
}

// ---- Figure 2, RequestVote

/// The end of a log. The greater one is the more up-to-date: the later last term wins, and then the longer
/// log.
struct LogPosition {
  Term term = 0;
  LogIndex index = 0;
  auto operator<=>(const LogPosition&) const = default;
};

struct VoteInputs {
  ServerId candidate = 0;
  LogPosition candidate_log;
  LogPosition own_log;
  ServerId voted_for = 0;  ///< Its vote in the current term, or 0.
  ServerId leader = 0;     ///< The current term's leader, or 0.
  bool is_voter = true;    ///< This server votes in its own configuration.
  bool is_bound_by_lease = false;
};
enum class VoteOutcome : uint8_t {
  granted,
  already_voted,
  leader_known,
  outdated_log,
  bound_by_lease,
  not_a_voter
};

/// Decides a RequestVote of the current term.
inline VoteOutcome check_vote(const VoteInputs& in, const RuleSet& rules) {
  // This refusal is a deliberate mistake. A learner must vote, because it may have been promoted in a
  // configuration that only the candidate has (R10).
  if (rules.is_disabled(Switch::R10_vote) && !in.is_voter) return VoteOutcome::not_a_voter;

  // Two majorities share a server, so with one vote each a term has at most one leader (R1).
  const bool repeats_vote = in.voted_for == in.candidate;
  if (rules.has(Switch::R1_once) && !repeats_vote) {
    if (in.voted_for != 0) return VoteOutcome::already_voted;
    if (in.leader != 0 && rules.has(Optimization::known_leader_refusal)) return VoteOutcome::leader_known;
  }
  // A committed entry is on a majority, so one of a winner's voters has it, and would refuse a log that lacks
  // it (R2).
  if (rules.has(Switch::R2_uptodate) && in.candidate_log < in.own_log) return VoteOutcome::outdated_log;
  // A leader may be answering reads alone, because this server has promised not to vote for a while (R12).
  if (in.is_bound_by_lease && !repeats_vote) return VoteOutcome::bound_by_lease;
  return VoteOutcome::granted;
}

// ---- PreVote (dissertation §9.6)

struct PreVoteInputs {
  Term term = 0;  ///< The term in which the sender would be a candidate.
  Term current_term = 0;
  bool hears_leader = false;
  LogPosition candidate_log;
  LogPosition own_log;
};
enum class PreVoteOutcome : uint8_t { granted, stale_term, hears_leader, outdated_log };

/// Says whether this server would vote. That binds it to nothing (R8).
inline PreVoteOutcome check_pre_vote(const PreVoteInputs& in) {
  if (in.term <= in.current_term) return PreVoteOutcome::stale_term;
  if (in.hears_leader) return PreVoteOutcome::hears_leader;
  if (in.candidate_log < in.own_log) return PreVoteOutcome::outdated_log;
  return PreVoteOutcome::granted;
}

// ---- Figure 2, followers and candidates: the election timeout

struct CampaignInputs {
  bool is_voter = true;
  bool is_being_removed = false;  ///< An uncommitted configuration has removed this server.
  bool has_pre_vote = false;      ///< PreVote is configured, and no leader has asked for this election.
};
enum class Campaign : uint8_t { election, pre_vote, none };

inline Campaign choose_campaign(const CampaignInputs& in, const RuleSet& rules) {
  // A server that is being removed may be the only one left whose log can win (R7).
  if (!in.is_voter && !(in.is_being_removed && rules.has(Switch::R7_removed))) return Campaign::none;
  return in.has_pre_vote && rules.has(Switch::R8_prevote) ? Campaign::pre_vote : Campaign::election;
}

}  // namespace paxoscope::raft::detail
