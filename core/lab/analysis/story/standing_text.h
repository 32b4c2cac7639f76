// Says how a cluster stands, after an action and at rest.
#pragma once

#include <string>

#include "analysis/story/cluster_standing.h"
#include "analysis/story/phrases.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// Says what a fault leaves of the leader's quorum. `leader` led just before it, or is 0. The result is empty
/// if the fault changes nothing about that.
std::string describe_fault(const Phrases& phrases, const ClusterFacts& facts, ServerId leader);

/// Returns whether describe_rest() cannot say by itself why the cluster makes no lasting progress.
bool needs_stall_rule(const ClusterStanding& standing, const Milestone& rest);
const char* rest_headline(const World& world, const Milestone& rest);
/// Says who leads, who is out of reach, what still waits and what repeats. `stall_rule` may be empty.
std::string describe_rest(const Phrases& phrases, const ClusterFacts& facts, const ClusterStanding& standing,
                          const Milestone& rest, const std::string& stall_rule);

}  // namespace paxoscope
