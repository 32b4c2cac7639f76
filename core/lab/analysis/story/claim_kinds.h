// Everything that the story of a replicated log can assert, and its wording.
#pragma once

#include "analysis/story/story_claim.h"

namespace paxoscope::claims {

using enum ClaimSort;

// --- Milestones, rules and quotations

inline constexpr ClaimKind kMilestone{"", stage};    ///< A stage's headline.
inline constexpr ClaimKind kConsequence{"", stage};  ///< A sentence of its reason that is about this run.
inline constexpr ClaimKind kRule{"", rule};          ///< It holds unless a rule is disabled or a server lies.
inline constexpr ClaimKind kModelRule{"", rule};     ///< It is the simulator's, and always holds.
inline constexpr ClaimKind kStallRule{"", rule};     ///< The verdict on progress blames it.
inline constexpr ClaimKind kReport{"{text}", quote};
inline constexpr ClaimKind kScript{"{text}", quote};

// --- Faults. Links are those of {s}.

inline constexpr ClaimKind kCrash{"servers {set} crash"};
inline constexpr ClaimKind kRestart{"servers {set} restart"};
inline constexpr ClaimKind kPause{"servers {set} are paused"};
inline constexpr ClaimKind kResume{"servers {set} resume"};
inline constexpr ClaimKind kSparesStart{"servers {set} start as spares"};
inline constexpr ClaimKind kJustResumed{
    "{s} has only just resumed, and handled no message while it was paused"};
inline constexpr ClaimKind kDown{"{set} {is|are} down"};
inline constexpr ClaimKind kPaused{"{set} {is|are} paused"};
inline constexpr ClaimKind kLinksCut{"{s}'s {link|links} to {set} {is|are} cut"};
inline constexpr ClaimKind kLinksCutOneWay{"{s}'s {link|links} to {set} {is|are} cut in that direction"};
inline constexpr ClaimKind kCannotHear{"{s} cannot hear {set}"};
inline constexpr ClaimKind kDiskFull{"{set} {has a full disk|have full disks}"};
inline constexpr ClaimKind kKeepDisks{"each has only what is on its disk"};
inline constexpr ClaimKind kLoseState{
    "they have lost all their state, and must recover it from the others before they can take part"};
inline constexpr ClaimKind kLossyNetwork{"the network keeps losing messages at random"};
inline constexpr ClaimKind kFlappingLink{"a link keeps failing and recovering"};
inline constexpr ClaimKind kFailedAssertion{"{set} {has|have} failed an assertion"};

// --- Quorums, in the newest configuration that {s} knows

inline constexpr ClaimKind kMajoritySize{"a majority is {n}"};
inline constexpr ClaimKind kElectingSize{"a read quorum is {n}"};
inline constexpr ClaimKind kAcceptingSize{"a write quorum is {n}"};
inline constexpr ClaimKind kJointQuorum{"it takes a majority of {others} and a majority of {set}"};
inline constexpr ClaimKind kNobodyRuns{"no server is running"};
inline constexpr ClaimKind kMembersUnknown{"no server knows who the members are", belief};
inline constexpr ClaimKind kNoMemberRuns{"no member is running"};
inline constexpr ClaimKind kNoVoterRuns{"no running member can vote"};
inline constexpr ClaimKind kOnlyVoters{"of the running members, only {set} can vote"};
inline constexpr ClaimKind kOnlyRunning{"only {set} {is|are} running"};
inline constexpr ClaimKind kOnlyMembersRunning{"of the members, only {set} {is|are} running"};
inline constexpr ClaimKind kNoneReached{"no member reaches another"};
inline constexpr ClaimKind kNoneLinked{"no member has a two-way link to another"};
inline constexpr ClaimKind kFewReached{"no member reaches more than {n} members, counting itself"};
inline constexpr ClaimKind kFewLinked{
    "no member has a two-way link to more than {n} members, counting itself"};

// --- Leaders

inline constexpr ClaimKind kWasLeader{
    "{s} was the {leader}. The others are not told, and notice only that they no longer hear from it"};
inline constexpr ClaimKind kKeepsQuorum{"the {leader}, {s}, still"};
inline constexpr ClaimKind kLosesQuorum{"the {leader}, {s}, now"};
inline constexpr ClaimKind kReaches{"reaches {set}"};
inline constexpr ClaimKind kReachesOnly{"reaches only {set}"};
inline constexpr ClaimKind kReachesNobody{"reaches no other member"};
inline constexpr ClaimKind kExchanges{"exchanges messages with {set}"};
inline constexpr ClaimKind kExchangesOnly{"exchanges messages with only {set}"};
inline constexpr ClaimKind kExchangesWithNobody{"exchanges messages with no other member"};
inline constexpr ClaimKind kRepliesLost{"its messages still reach {set}, but the replies are lost"};
inline constexpr ClaimKind kInHigherEpoch{"{set} {has|have} {joined} a higher {epoch}"};  ///< Than {b}.
inline constexpr ClaimKind kLeads{"{s} is the {leader}"};
inline constexpr ClaimKind kDoesNotLead{"{s} is not the {leader} now"};
inline constexpr ClaimKind kFollowIt{"{set} {follows|follow} it"};
inline constexpr ClaimKind kDoNotFollow{"{set} {does|do} not follow {s}"};
inline constexpr ClaimKind kNoLeaderDecides{"no {leader} can {decide} anything"};
inline constexpr ClaimKind kLinksAllowMajority{"the links would let {set} reach a majority"};
inline constexpr ClaimKind kLinksAllowQuorum{"the links would let {set} reach a quorum"};
inline constexpr ClaimKind kBelieveTheyLead{"{set} still {believes that it leads|believe that they lead}",
                                            belief};
inline constexpr ClaimKind kDecideNothing{"can {decide} nothing"};
inline constexpr ClaimKind kNotToldOfEpoch{"no message has told {it|them} of {epoch} {b}", belief};

// --- Elections

inline constexpr ClaimKind kHeardNobody{"{s} heard no reply", belief};
inline constexpr ClaimKind kHeardOnly{"{s} heard {a reply|replies} only from {set}", belief};
inline constexpr ClaimKind kLeftConfiguration{
    "{set} {has|have} left its configuration, which it does not know"};
inline constexpr ClaimKind kLinksReachQuorum{
    "its links reach a quorum now, but only the replies within a round count"};
inline constexpr ClaimKind kRoundEnds{"this round is about to end"};
inline constexpr ClaimKind kHasHigherBallot{
    "{o} has the higher ballot {b}, but that did not count in {s}'s round"};
inline constexpr ClaimKind kOutbidsPromise{"{s} had promised ballot {b}, but its own is higher"};
inline constexpr ClaimKind kDifferentEpochs{"they stand in different {epoch}s"};
inline constexpr ClaimKind kStandsFor{"{s} for {epoch} {n}"};
inline constexpr ClaimKind kTooFewPreVotes{"{s} gets too few pre-votes for {epoch} {b}"};
inline constexpr ClaimKind kOwnSupport{"it has only its own {promise}"};
inline constexpr ClaimKind kOwnPreVote{"it has only its own pre-vote"};
inline constexpr ClaimKind kSupportOf{"{that|those} of {set}"};
inline constexpr ClaimKind kSupportMissing{"the {promise}{|s} of {set} {has|have} not reached it"};
inline constexpr ClaimKind kRefused{"{set} {has|have} refused"};
inline constexpr ClaimKind kNoAnswer{"no answer has come from {set}"};
inline constexpr ClaimKind kMoved{"{set} {has|have} moved to it"};
inline constexpr ClaimKind kOnlyMoved{"only {set} {has|have} moved to it"};
inline constexpr ClaimKind kLacksLogs{"its {leader}, {s}, does not get enough of their logs"};
inline constexpr ClaimKind kRecovering{"{set} {is|are} still recovering"};
inline constexpr ClaimKind kCannotTakeOver{"{s} is down, and so cannot take over"};
inline constexpr ClaimKind kWasInEpoch{"it was in {epoch} {b}"};
inline constexpr ClaimKind kLearnsOfEpoch{"has now learned of {epoch} {b}, which is higher", belief};
inline constexpr ClaimKind kLedInEpoch{"it led in {epoch} {b}"};
inline constexpr ClaimKind kHadJoinedHigher{"had already {joined} {epoch} {b}, which is higher"};
inline constexpr ClaimKind kToldBy{"from {o}"};
inline constexpr ClaimKind kSameLogs{"the {n} logs that it has compared are the same"};
inline constexpr ClaimKind kAdoptsSomeLog{"adopts a log"};
inline constexpr ClaimKind kKeepsOwnLog{"keeps its own log"};
inline constexpr ClaimKind kFindsEmptyLogs{"finds no entry to adopt"};
inline constexpr ClaimKind kAdoptsLog{"adopts {o}'s log"};
inline constexpr ClaimKind kOwnLogIsLonger{"its own is longer"};  ///< Than {o}'s, as for the next.
inline constexpr ClaimKind kLogIsLonger{"{s}'s is longer"};

// --- Catching up

inline constexpr ClaimKind kFollowNow{"{set} {follows|follow} {o} now"};
inline constexpr ClaimKind kHadMissed{"{s} had missed {n} {final} {#entry|entries}"};
inline constexpr ClaimKind kInstalledSnapshot{"{s} has installed a snapshot from {o}"};
inline constexpr ClaimKind kFollowsInEpoch{"{s} now follows {o} in {epoch} {b}"};
inline constexpr ClaimKind kKeepsPromise{"{s} follows without a new promise, so its promise is still {b}"};
inline constexpr ClaimKind kKnowsDecided{"knows what is {final} up to index {i}", belief};
inline constexpr ClaimKind kLogWasComplete{"its log was already complete up to there"};
inline constexpr ClaimKind kKeepLeftover{"{set} still {has|have} {e} at index {i}, and {o} does not"};

// --- Entries

inline constexpr ClaimKind kWaitedForLeader{"{s} had received the request before the {leader} change"};
inline constexpr ClaimKind kCopyOverwritten{"a copy of {e} is overwritten at {set}"};
inline constexpr ClaimKind kCopyDeleted{"a copy of {e} is deleted at {set}"};
inline constexpr ClaimKind kLostInCrash{"{s} loses {e}, which is not on its disk"};
inline constexpr ClaimKind kNewLeadersLog{"the new {leader}'s log"};
inline constexpr ClaimKind kLeadersLog{"the log of the {leader}, {s},"};
inline constexpr ClaimKind kServersLog{"{s}'s log"};
inline constexpr ClaimKind kHasInstead{"has {e} at index {i} instead"};
inline constexpr ClaimKind kHasRetryInstead{"has another attempt of {e} at index {i} instead"};
inline constexpr ClaimKind kAppendedAgain{
    "the log with which {s} took over lacked {e}, but {s} has appended it again at index {i}"};
inline constexpr ClaimKind kLacksIt{"does not have it"};
inline constexpr ClaimKind kNeverDecided{"that is safe, because {e} was never {final}"};
inline constexpr ClaimKind kCopyNeverDecided{"that is safe, because this copy of {e} was never {final}"};
inline constexpr ClaimKind kInNoLogThere{"no log has it there any more"};
inline constexpr ClaimKind kOnlyHolders{"only {set} still {has|have} it"};
inline constexpr ClaimKind kOnlyHoldersThere{"only {set} still {has|have} it there"};
inline constexpr ClaimKind kLaterLosses{"the same happens to {n} later {#entry|entries}"};
inline constexpr ClaimKind kInNoLog{"no log has {e}"};
inline constexpr ClaimKind kFutureResolves{"{s}'s future resolves"};
inline constexpr ClaimKind kCancelledBecause{"{s} reports that {text}", belief};
inline constexpr ClaimKind kAttemptIsVoid{"so this attempt has no effect, and a retry is safe"};
inline constexpr ClaimKind kStopsWaiting{
    "it has stopped waiting for the outcome, and tells its client that the outcome is unknown"};
inline constexpr ClaimKind kProposerCrashed{"it has crashed, so its client gets no answer"};

// --- Entries that wait at rest

inline constexpr ClaimKind kDecidedUnnoticed{"{e} is {final}, but {s} has not learned that"};
inline constexpr ClaimKind kWaitsOutsideLogs{"{e} waits at {s}, and is in no log"};
inline constexpr ClaimKind kOldCopy{
    "{e} is {final} at index {n}, and an old copy remains on {set} at index {i}"};
inline constexpr ClaimKind kDecisionForgotten{
    "{e} was {final} earlier, and is on {set}, but no running server knows that"};
inline constexpr ClaimKind kWillLearnAgain{"{s} will learn it again with an entry of its own {epoch}"};
inline constexpr ClaimKind kWillLearn{
    "{s} will learn that index {i} is {final} only with an entry of its own {epoch}"};
inline constexpr ClaimKind kDisplaced{"{e} remains only on {set}: another entry is {final} at index {i}"};
inline constexpr ClaimKind kWaitsInLog{"{e} waits in {set}'s log"};
inline constexpr ClaimKind kWaitsInLogs{"{e} waits in the logs of {set}"};
inline constexpr ClaimKind kLeaderLacksIt{"{s}'s log lacks it"};
inline constexpr ClaimKind kFromEarlierEpoch{
    "{e} is on {set}, but is from an earlier {epoch}, so {s} may {decide} it only together with a new entry"};
inline constexpr ClaimKind kUndecided{"{e} is on {set}, but is not {final} yet"};
inline constexpr ClaimKind kAlsoWaiting{"also waiting: {e}"};
inline constexpr ClaimKind kWaitingToo{"{e}"};
inline constexpr ClaimKind kMoreWaiting{"{n} more"};

// --- Members

inline constexpr ClaimKind kRemoved{"{set} {is no longer a member|are no longer members}"};
inline constexpr ClaimKind kNotInConfiguration{"{set} {is|are} not in {s}'s configuration"};
inline constexpr ClaimKind kUnawareOfRemoval{"{does|do} not know that", belief};
inline constexpr ClaimKind kCanBeShutDown{"can be shut down"};
inline constexpr ClaimKind kShouldBeStopped{"{it|they} can be shut down"};
inline constexpr ClaimKind kMissedChange{"{set} {has|have} missed the latest reconfiguration"};
inline constexpr ClaimKind kChangeWaits{"the membership change to {set} waits at {s}"};
inline constexpr ClaimKind kNotVoters{
    "{set} {is not a voter|are not voters} in the {leader}'s configuration"};
inline constexpr ClaimKind kCannotVoteYet{"{set} cannot vote yet"};
inline constexpr ClaimKind kAwaitRecovery{
    "{set} {has lost its|have lost their} state, and can recover it only from a majority of replicas that "
    "still have theirs"};

// --- Requests. {e} is the request, and {n} its client.

inline constexpr ClaimKind kAnswers{"{s} answers {e}"};
inline constexpr ClaimKind kAnswersClient{"{s} answers client k{n}'s {e}"};
inline constexpr ClaimKind kResult{"with {text}"};
inline constexpr ClaimKind kNoValue{"{text} has no value"};
inline constexpr ClaimKind kRequestFailed{"it has failed ({text})"};
inline constexpr ClaimKind kSwapped{"it has succeeded"};
inline constexpr ClaimKind kNotSwapped{"it has failed, because {text}"};
inline constexpr ClaimKind kValueWasNot{"was not {text}"};
inline constexpr ClaimKind kRepeatsResult{
    "it has applied that request before, so it repeats the result from the client's session"};
inline constexpr ClaimKind kResends{"client k{n} times out, and resends {e} to {s}"};
inline constexpr ClaimKind kTimesOutForGood{"client k{n} times out, and gives up on {e}"};
inline constexpr ClaimKind kGivesUp{"client k{n} gives up on {e}"};
inline constexpr ClaimKind kOutcomeUnknown{
    "it does not know whether the request has taken effect, or still will", belief};
inline constexpr ClaimKind kUnanswered{"it has had no answer from {s}"};
inline constexpr ClaimKind kNotRunning{"which is not running"};
inline constexpr ClaimKind kCannotTell{"cannot tell whether the request has taken effect", belief};
inline constexpr ClaimKind kTimesSent{"the client has sent it {n} {#time|times}"};
inline constexpr ClaimKind kCopiesInLog{"{s}'s log has it at indexes {i}"};
inline constexpr ClaimKind kCopyAt{"{i}"};
inline constexpr ClaimKind kSessionFilters{"the client's session lets it take effect only once"};
inline constexpr ClaimKind kNothingFilters{"without client sessions, nothing filters a duplicate"};
inline constexpr ClaimKind kReadsEmptyState{"it reads its own state, without a log entry"};
inline constexpr ClaimKind kReadsState{"it reads its own state after index {i}, without a log entry"};
inline constexpr ClaimKind kReadIsFresh{
    "that state has everything that was {final} when the read arrived, so the read is not stale"};
inline constexpr ClaimKind kReadMayBeStale{
    "index {i} was already {final} when the read arrived, so the read may be stale"};
inline constexpr ClaimKind kThroughLog{
    "the request has gone through the log, so its result reflects every entry before its own"};
inline constexpr ClaimKind kStillWaits{"client k{n} has resent {e}, and still waits for an answer"};
inline constexpr ClaimKind kClientsContinue{"the clients keep sending commands"};
inline constexpr ClaimKind kClientsUnanswered{"the clients get no answers"};

// --- Rest

inline constexpr ClaimKind kStuck{"still stuck"};
inline constexpr ClaimKind kRecovered{"recovered after {t}"};
inline constexpr ClaimKind kRecoveredOften{"recovered from {n} gaps of up to {t}"};
inline constexpr ClaimKind kGapLasted{"no {leader} could {decide} for {t}"};
inline constexpr ClaimKind kGapsLasted{"no {leader} could {decide} for up to {t} at a time"};
inline constexpr ClaimKind kRepair{"to repair the cluster, {text}"};
inline constexpr ClaimKind kRecordingEnds{"the recording ends here"};
inline constexpr ClaimKind kLimitReached{"the run has reached its limit, and has not come to rest"};
inline constexpr ClaimKind kRepeats{"from here on, the same thing happens again and again"};
inline constexpr ClaimKind kNothingNewForLong{"nothing new happens for a long time"};
inline constexpr ClaimKind kNothingNew{"nothing new happens until you act"};
/// No server's state changes, but messages other than heartbeats are still sent.
inline constexpr ClaimKind kOnlyResends{"nothing new happens until you act"};
inline constexpr ClaimKind kNothingMore{"nothing more happens until you act"};
inline constexpr ClaimKind kNoLeaderLasts{
    "no {leader} lasts: servers such as {set} keep taking over or starting {election}s"};
inline constexpr ClaimKind kKeepsComingBack{"{set} keeps losing its place as {leader}, and winning it back"};
inline constexpr ClaimKind kElectionsFail{"{set} {keeps|keep} starting {election}s that fail"};

}  // namespace paxoscope::claims
