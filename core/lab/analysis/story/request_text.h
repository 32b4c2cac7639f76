// Says what a client has sent and been told.
#pragma once

#include <string>

#include "analysis/story/phrases.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// Returns "k1".
std::string client_label(const HistoryEvent& request);
/// For both of these, the milestone must have a request. `facts` is the state after its event.
std::string request_headline(const Phrases& phrases, const Milestone& milestone);
std::string request_reason(const Phrases& phrases, const ClusterFacts& facts, const Milestone& milestone);

}  // namespace paxoscope
