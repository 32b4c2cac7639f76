// The rules that keep Paxos from choosing two values (Paxos Made Simple §2.2, §2.3), as pure functions.
//
// Suppose that a quorum accepts v in ballot n. The proposer of a higher ballot first collects promises from a
// quorum, so it hears from one of those acceptors. That acceptor accepted v before it promised, because
// afterwards it would have rejected n. It therefore reports ballot n or a later one, which by induction also
// has the value v. The proposer takes the highest report, so it proposes v again.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/ballot.h"
#include "paxos/config.h"
#include "paxos/messages.h"

namespace paxoscope::paxos::detail {

// ---- Phase 1a: the proposer picks a ballot

/// A ballot must have at most one value, so no two proposers may share one. The proposer's ID sees to that
/// (S1).
inline Ballot make_ballot(uint32_t round, ServerId proposer, const RuleSet& rules) {
  return {.n = round, .server = rules.has(Switch::S1_server) ? proposer : 0};
}

/// Returns the round above which a restarted proposer continues. It has forgotten which values it proposed,
/// so if it used a ballot again, it could give that ballot a second value (S1).
inline uint32_t round_after_restart(const Values& stable, const RuleSet& rules) {
  return rules.has(Switch::S1_restart) ? std::max(stable.number, stable.promised.n) : 0;
}

// ---- Phase 1b: the acceptor promises

/// The ballots on an acceptor's stable storage.
struct AcceptorBallots {
  Ballot promised;  ///< It takes part in no lower ballot.
  Ballot accepted;  ///< The highest ballot whose proposal it has accepted.
};

/// A ballot from a scenario's initial state has no proposer, and stands for every ballot of its round.
inline bool is_same_ballot(const Ballot& known, const Ballot& ballot) {
  return known == ballot || (known.server == 0 && known.n == ballot.n);
}

enum class PrepareOutcome : uint8_t { promise, reject, ignore_duplicate };

inline PrepareOutcome check_prepare(Ballot ballot, const AcceptorBallots& own, const RuleSet& rules) {
  // The proposer of the promised ballot relies on this acceptor to stay out of every lower one (S2).
  if (ballot < own.promised && rules.has(Switch::S2_lower)) return PrepareOutcome::reject;
  // The first Promise may have been lost, and repeating it is harmless. The paper's acceptor does not.
  if (rules.has(Optimization::ballot_retransmission)) return PrepareOutcome::promise;
  const bool is_duplicate = is_same_ballot(own.promised, ballot) || is_same_ballot(own.accepted, ballot);
  return is_duplicate ? PrepareOutcome::ignore_duplicate : PrepareOutcome::promise;
}

/// Returns the ballot that a Promise reports with the accepted value. The promised ballot will not do: it
/// would make an old value look newer than a chosen one (S3).
inline Ballot reported_ballot(const AcceptorBallots& own, const RuleSet& rules) {
  if (own.accepted && rules.is_disabled(Switch::S3_two)) return own.promised;
  return own.accepted;
}

// ---- Phase 2a: the proposer picks a value

/// Returns whether a reported proposal replaces the highest one so far. If any value is chosen, the highest
/// report has it. A lower one may be left over from a ballot that failed (S3).
inline bool is_highest_report(Ballot reported, Ballot highest, const RuleSet& rules) {
  if (highest && rules.is_disabled(Switch::S3_highest)) return false;
  return reported && reported > highest;
}

/// Fewer promises than a quorum could miss every acceptor of a chosen value (S3).
inline bool has_promise_quorum(ServerSet promised_by, uint32_t quorum, const RuleSet& rules) {
  return count_of(promised_by) >= quorum || rules.is_disabled(Switch::S3_quorum);
}

struct ValueInputs {
  bool is_value_reported = false;  ///< A Promise has reported an accepted proposal.
  bool has_own_value = false;      ///< A client has proposed a value at this server.
  bool is_reading = false;         ///< The first waiting request is a read.
};
enum class ValueChoice : uint8_t { reported_value, own_value, no_value, read_without_phase_two };

/// Decides what a proposer proposes once a quorum has promised (the paper's P2c).
inline ValueChoice choose_value(const ValueInputs& in, const RuleSet& rules) {
  // No lower ballot has chosen a value, and the promises ensure that none will. Any value is safe.
  if (!in.is_value_reported) return in.has_own_value ? ValueChoice::own_value : ValueChoice::no_value;

  if (in.has_own_value && rules.is_disabled(Switch::S3_own)) return ValueChoice::own_value;
  if (in.is_reading && rules.is_disabled(Switch::S7_read)) return ValueChoice::read_without_phase_two;
  // The reported value may be chosen, so no other is safe (S3). It also may not be, so even a read must get
  // it accepted before returning it (S7).
  return ValueChoice::reported_value;
}

// ---- Phase 2b: the acceptor accepts

enum class AcceptOutcome : uint8_t { accept, reject, accept_but_keep_higher };

/// Decides an Accept (the paper's P1a). The acceptor need not have seen that ballot's Prepare.
inline AcceptOutcome check_accept(Ballot ballot, const AcceptorBallots& own, const RuleSet& rules) {
  // Its Promise told a higher ballot's proposer what it had accepted, and that must stay true (S4).
  if (ballot < own.promised && rules.has(Switch::S4_lower)) return AcceptOutcome::reject;
  if (ballot == own.promised && rules.is_disabled(Switch::S4_equal)) return AcceptOutcome::reject;
  if (rules.has(Optimization::accept_promises)) return AcceptOutcome::accept;
  // In the paper, accepting promises nothing, so a lower ballot can follow a higher one. The higher one may
  // have chosen its value, so later Promises must still report it (S4).
  const bool keeps_higher = ballot < own.accepted && rules.has(Switch::S4_raise);
  return keeps_higher ? AcceptOutcome::accept_but_keep_higher : AcceptOutcome::accept;
}

/// Accepting a ballot also promises it, so that no lower ballot can overwrite its value (S4).
inline Ballot promise_after_accepting(Ballot ballot, Ballot promised, const RuleSet& rules) {
  const bool raises = rules.has(Optimization::accept_promises) && rules.has(Switch::S4_raise);
  return raises ? std::max(promised, ballot) : promised;
}

// ---- The learner finds out

/// The acceptors that a learner knows to have accepted one value.
struct Acceptances {
  ServerSet in_ballot = 0;      ///< In the ballot of the latest Accepted.
  ServerSet in_any_ballot = 0;  ///< Only a disabled rule counts these.
};

/// Acceptances from different ballots do not add up: a ballot between them may have had another value, which
/// a later proposer can still find to be the highest (S5).
inline uint32_t count_acceptances(const Acceptances& acceptances, const RuleSet& rules) {
  return count_of(rules.has(Switch::S5_across) ? acceptances.in_ballot : acceptances.in_any_ballot);
}

/// A value is chosen once a quorum has accepted it, because no later phase 1 can then miss it (S5).
inline bool is_chosen(const Acceptances& acceptances, uint32_t quorum, const RuleSet& rules) {
  return count_acceptances(acceptances, rules) >= quorum || rules.is_disabled(Switch::S5_one);
}

enum class QueryReply : uint8_t { decided, accepted, none };

/// Decides how to answer a learner that has missed the outcome (Paxos Made Simple §2.3).
inline QueryReply choose_query_reply(const Values& stable) {
  if (stable.decided) return QueryReply::decided;
  // A value may be chosen although no server knows it. The learner then has to count acceptances itself.
  return stable.accepted ? QueryReply::accepted : QueryReply::none;
}

}  // namespace paxoscope::paxos::detail
