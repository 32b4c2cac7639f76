// What the stories of the protocols without a leader can assert, and its wording.
#pragma once

#include "analysis/story/claim_kinds.h"

namespace paxoscope::claims {

// --- Both storylines

/// It holds unless a safety rule is disabled, or an invariant is violated.
inline constexpr ClaimKind kSafetyRule{"", rule};
inline constexpr ClaimKind kCountsOnly{"it has counted only {set}, and needs {n}"};
inline constexpr ClaimKind kCountsNobody{"it has counted no reply, and needs {n}"};
inline constexpr ClaimKind kOutOfReach{"{set} cannot exchange messages with a quorum of {n}"};
inline constexpr ClaimKind kAllReachQuorum{"every running {leader} still reaches a quorum"};
inline constexpr ClaimKind kNobodyServes{"no {leader} is running"};
inline constexpr ClaimKind kRequestIsStuck{"still stuck"};
inline constexpr ClaimKind kWaitsAt{"{e} waits at {s}"};
inline constexpr ClaimKind kGetsNoAnswer{"{s}'s client gets no answer to {e}"};
inline constexpr ClaimKind kReturns{"{s} answers {e} with {text}"};
inline constexpr ClaimKind kReturnsNothing{"{s} answers {e}: {text} has no value"};

// --- One value. {e} is a value, and {s} the proposer unless a comment says otherwise.

inline constexpr ClaimKind kStartsBallot{"{s} starts ballot {b}"};
inline constexpr ClaimKind kTriesAgain{"{s} tries again with ballot {b}"};
inline constexpr ClaimKind kWantsValue{"its client proposes {e}"};
inline constexpr ClaimKind kWantsToRead{"its client asks which value is chosen"};
inline constexpr ClaimKind kAsksForPromises{"in phase 1 it asks {set} for a promise, and needs {n}"};
inline constexpr ClaimKind kBallotWasRefused{"its ballot {b} was refused"};
inline constexpr ClaimKind kBallotTimedOut{"it has stopped waiting for replies to ballot {b}"};
inline constexpr ClaimKind kHavePromised{"{set} {has|have} promised ballot {b}"};
inline constexpr ClaimKind kHadAcceptedNothing{"{it had not|none of them had} accepted a value"};
inline constexpr ClaimKind kHadAccepted{"{o} had accepted {e} in ballot {b}"};
inline constexpr ClaimKind kRefusesPromise{"{o} refuses to promise ballot {b}"};
inline constexpr ClaimKind kRefusesValue{"{o} refuses to accept {e} in ballot {b}"};
inline constexpr ClaimKind kRefusesPhaseTwo{"{o} refuses to accept the value of ballot {b}"};
inline constexpr ClaimKind kPromisedHigher{"it has promised ballot {b}, which is higher"};  ///< It is {o}.
inline constexpr ClaimKind kTellsProposer{"tells {s} so"};
inline constexpr ClaimKind kSendsNoReply{"sends no reply"};
inline constexpr ClaimKind kProposesOwn{"{s} proposes its own value, {e}, in ballot {b}"};
inline constexpr ClaimKind kProposes{"{s} proposes {e} in ballot {b}"};
inline constexpr ClaimKind kMustAdopt{"{s} must propose {e} in ballot {b}, instead of its own {text}"};
inline constexpr ClaimKind kHasPromises{"it has {a promise|promises} from {set}"};
inline constexpr ClaimKind kHighestReport{"that is the highest accepted ballot among them"};
inline constexpr ClaimKind kIsChosen{"{e} is chosen"};
inline constexpr ClaimKind kQuorumAccepted{"{set} {has|have} accepted it in ballot {b}, and a quorum is {n}"};
inline constexpr ClaimKind kNobodyKnows{"no server knows that yet"};
inline constexpr ClaimKind kHaveLearned{"{set} {has|have} learned that {e} is chosen"};
inline constexpr ClaimKind kBelieveChosen{"{set} {believes|believe} that {e} is chosen", belief};
inline constexpr ClaimKind kLearnedFrom{"{o} has told {s}"};
inline constexpr ClaimKind kCountedAcceptances{"{s} has counted a quorum of acceptances for one ballot"};
inline constexpr ClaimKind kTellsSuccess{"{s} tells its client that {e} is chosen", belief};
inline constexpr ClaimKind kTellsDefeat{"{s} tells its client that {e} has lost to another proposal", belief};
inline constexpr ClaimKind kFoundNoValue{"no promise in its quorum has reported an accepted value"};
inline constexpr ClaimKind kTooFewPromises{"{s} has too few promises for ballot {b}"};
inline constexpr ClaimKind kTooFewAcceptances{"{s} hears of too few acceptances of {e} in ballot {b}"};
inline constexpr ClaimKind kChosenUnnoticed{"{e} is chosen, but {s} does not know that"};
inline constexpr ClaimKind kDuel{"{set} duel: they keep overtaking each other's ballots"};
inline constexpr ClaimKind kBallotsFail{"{set} {keeps|keep} starting ballots that choose nothing"};
inline constexpr ClaimKind kNothingChosen{"no value is chosen"};
inline constexpr ClaimKind kKnowChosen{"{set} {knows|know} that"};
inline constexpr ClaimKind kHaveNotLearned{"{set} {has|have} not learned it"};
inline constexpr ClaimKind kOnlyAccepted{"{set} {has|have} accepted {e}"};

// --- Registers. {e} is an operation, and {s} its coordinator. {text} is a key, or a key with its value.

inline constexpr ClaimKind kBeginsWrite{"{s} begins the write {e}"};
inline constexpr ClaimKind kBeginsRead{"{s} begins the read {e}"};
inline constexpr ClaimKind kQueries{
    "in phase 1 it asks every server for its copy of {text}, and needs {n} {#reply|replies}"};
inline constexpr ClaimKind kStamps{"{s} gives {e} the timestamp {b}"};
inline constexpr ClaimKind kHasReplies{"it has {a reply|replies} from {set}"};
inline constexpr ClaimKind kHighestStamp{"the highest timestamp in them is {b}"};
inline constexpr ClaimKind kNoStamp{"none of them has a timestamp"};
inline constexpr ClaimKind kStores{
    "in phase 2 it sends the value to every server, and needs {n} {#acknowledgement|acknowledgements}"};
inline constexpr ClaimKind kWritesBack{"{s} finds {text} with timestamp {b}, and writes it back"};
inline constexpr ClaimKind kFindsNothing{"{s} finds no value for {text}"};
inline constexpr ClaimKind kHaveStored{"{set} {has|have} stored {text} with timestamp {b}"};
inline constexpr ClaimKind kQuorumUnnoticed{"that is a quorum, but {s} does not know it yet"};
inline constexpr ClaimKind kAcknowledges{"{s} acknowledges the write {e}"};
inline constexpr ClaimKind kHasAcknowledgements{"it has {an acknowledgement|acknowledgements} from {set}"};
inline constexpr ClaimKind kFindsEarlierAttempt{
    "a retry has found that another attempt had a timestamp, and has not chosen a second one"};
inline constexpr ClaimKind kHold{"{set} {holds|hold} {text}, with timestamp {b}"};
inline constexpr ClaimKind kOnlyHold{"only {set} {holds|hold} {text}, and a quorum is {n}"};
inline constexpr ClaimKind kHoldNewer{"{set} already {holds|hold} a newer value, which wins"};
inline constexpr ClaimKind kLagBehind{"{set} {does|do} not have it"};
inline constexpr ClaimKind kReadsOwnCopy{"it has read its own copy, without asking another server"};
inline constexpr ClaimKind kIsStale{
    "that is stale: an operation had completed with {text}, at timestamp {b}, before the read began"};
inline constexpr ClaimKind kIsFresh{
    "that is not stale: no operation had completed with a newer value before the read began"};
inline constexpr ClaimKind kHalfWritten{"the write is half finished"};
inline constexpr ClaimKind kLacksQuorum{"{e} waits at {s}, without a quorum"};
inline constexpr ClaimKind kTriesElsewhere{"client k{n} times out, and resends {e} to {s}"};
inline constexpr ClaimKind kNothingWritten{"no server holds a value for {text}"};
inline constexpr ClaimKind kNoOperation{"no operation has begun"};
inline constexpr ClaimKind kReadWasStale{"{s}'s answer to {e} was stale"};
inline constexpr ClaimKind kNoReadWasStale{"no read was stale"};

}  // namespace paxoscope::claims
