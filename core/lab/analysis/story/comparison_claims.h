// What the closing sentences of a comparison can assert.
#pragma once

#include "analysis/story/story_claim.h"

namespace paxoscope::claims {

// These say which sides the claims after them are about. {n} is 0 for the left side, and 1 for the right.
inline constexpr ClaimKind kSide{"{text}"};
inline constexpr ClaimKind kInSide{"in {text}"};
inline constexpr ClaimKind kBothSides{"both end alike: each"};

// The times in which no leader could decide, which the strip shows.
inline constexpr ClaimKind kStillStarting{"is still starting"};
inline constexpr ClaimKind kNoGap{"can decide throughout"};
inline constexpr ClaimKind kOneGap{"cannot decide for {t}"};
inline constexpr ClaimKind kOpenGap{"cannot decide for {t} so far"};
inline constexpr ClaimKind kSeveralGaps{"cannot decide for up to {t} at a time"};
inline constexpr ClaimKind kWhileReconfiguring{"while it changes configuration"};
inline constexpr ClaimKind kLeadsQuorum{"{s} leads a quorum"};
inline constexpr ClaimKind kNoServerHasQuorum{"no server reaches a quorum"};

// The figures of the Metrics tool.
inline constexpr ClaimKind kEndsDown{"still down"};
inline constexpr ClaimKind kIsDown{"is still down"};
inline constexpr ClaimKind kIsDownForClients{"is still down for its clients"};
inline constexpr ClaimKind kSlowRequest{"one request takes {t}"};
inline constexpr ClaimKind kRequestWaits{"a request waits for the last {t} of the run"};
inline constexpr ClaimKind kClientDowntime{"downtime for clients: {t}"};
inline constexpr ClaimKind kKeepsLeader{"keeps its leader"};
inline constexpr ClaimKind kTakesOver{"{s} takes over"};
inline constexpr ClaimKind kChangesLeader{"changes its leader {n} times"};
inline constexpr ClaimKind kChangesLeaderOnce{"changes its leader once"};
inline constexpr ClaimKind kLater{"later on"};
inline constexpr ClaimKind kKeepsChangingLeader{"keeps changing its leader"};

inline constexpr ClaimKind kLogsTransferred{"new servers get the log"};
inline constexpr ClaimKind kSendsAlone{"{s} alone sends {n} {#entry|entries}"};
inline constexpr ClaimKind kSends{"{s} sends {n} {#entry|entries}"};
inline constexpr ClaimKind kSendsToo{"{s} {n}"};
inline constexpr ClaimKind kTransferTakes{"in {t}"};

}  // namespace paxoscope::claims
