// When a shadow entry may be cancelled, as pure functions. Each rule proves that the entry can never be
// decided. By default, its proposal is then resubmitted under the same future.
//
// Both rest on one fact: only the leader of a shadow entry's own ballot appends it, and it appends each
// proposer's entries in the order of their counters (F1, F2; see forwarding_rules.h).
#pragma once

#include "base/ballot.h"
#include "omnipaxos/config/rule_set.h"

namespace paxoscope::omnipaxos::detail {

/// F4: a later shadow entry of the same proposer has been decided, and this one has not.
///
/// In the same ballot or a lower one, this entry could only have come before the later one in the log, and
/// that part of the log is decided now. In a higher ballot, or without one, it may still be appended after
/// it.
inline bool is_overtaken(const Ballot& ballot, const Ballot& decided_ballot, const RuleSet& rules) {
  return rules.is_disabled(Switch::F4_tag) || (ballot && ballot <= decided_ballot);
}

/// F5: a write quorum has accepted the log that the leader of `synced_ballot` adopted.
///
/// Later leaders extend that log, and add only entries of their own ballots. So an older ballot's entry that
/// it lacks is lost for good.
///
/// The design proposal cancels as soon as a higher ballot's AcceptSync arrives. That is too early: if its
/// leader fails before a quorum has accepted it, the next leader can adopt another log that has the entry.
inline bool is_left_behind(const Ballot& ballot, bool is_in_log, const Ballot& synced_ballot) {
  return ballot && ballot < synced_ballot && !is_in_log;
}

}  // namespace paxoscope::omnipaxos::detail
