// Says what a client has sent and been told.
#pragma once

#include "analysis/story/story_claim.h"

namespace paxoscope {

/// For both of these, the milestone must have a RequestDetail. `facts` is the state after its event.
Sentences request_headline(const Milestone& milestone);
Sentences request_reason(const ClusterFacts& facts, const Milestone& milestone);

}  // namespace paxoscope
