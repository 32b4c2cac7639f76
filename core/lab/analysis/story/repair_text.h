// Says how a server has got the leader's log.
#pragma once

#include "analysis/story/story_claim.h"

namespace paxoscope {
namespace claims {

inline constexpr ClaimKind kIsNewServer{"{s} is a new server"};
inline constexpr ClaimKind kRefusedEntries{"{s} has refused {n} of {o}'s messages"};
inline constexpr ClaimKind kSentEntries{"{o} has sent {s} {n} {#entry, for index|entries, from index} {i}"};

}  // namespace claims

/// Says who has sent the server what, and after how many refusals. `caught_up` must have that stage.
Sentences describe_repair(const Milestone& caught_up);

}  // namespace paxoscope
