// Makes a chosen server the leader of a trial run, in whichever way its protocol elects one.
#pragma once

#include "engine/answers/holdings.h"
#include "engine/answers/trial.h"

namespace paxoscope {

/// Returns the server that leads the highest term or ballot that anyone has heard of, or 0.
ServerId sitting_leader(const World& world);

/// Times `candidate` out until it stands in `term`, and lets it ask everyone who is not in a later term. For
/// RecoveryRule::by_votes. Returns whether it leads.
bool win_term(TrialRun& trial, const Holdings& holdings, ServerId candidate, uint64_t term);
/// Makes `candidate` the leader of a new term, ballot or view. Unless votes go by logs, it hears only
/// `quorum`. Returns whether it leads.
bool win_election(TrialRun& trial, const Holdings& holdings, ServerId candidate, ServerSet quorum);

/// Returns whether a timeout makes `candidate` ask for PreVotes instead of entering the next term.
bool asks_before_campaigning(const World& world, ServerId candidate);
/// Returns whether a server that wins an election appends an entry at once.
bool new_leaders_append(const World& world, const Holdings& holdings);

}  // namespace paxoscope
