// Says how a cluster stands, after an action and at rest.
#pragma once

#include <string>

#include "analysis/story/cluster_standing.h"
#include "analysis/story/story.h"
#include "analysis/story/story_claim.h"

namespace paxoscope {

/// Says "a majority is 3", in the newest configuration that server `id` knows.
Sentences quorum_size(const ClusterFacts& facts, ServerId id, QuorumUse use);
/// Says which of `servers` are down, paused or cut off from `from`, and removes them from `servers`.
Sentences why_unreached(const World& world, ServerId from, ServerSet& servers);

/// Says what a fault leaves of the leader's quorum. `leader` led just before it, or is 0. The result is empty
/// if the fault changes nothing about that. It has crashed or paused the servers `stopped`.
Sentences describe_fault(const ClusterFacts& facts, ServerId leader, ServerSet stopped);

/// Returns the running servers that a committed change has removed, and that still act as members.
ServerSet unaware_of_removal(const ClusterFacts& facts, const ClusterStanding& standing);

/// Returns whether describe_rest() cannot say by itself why the cluster makes no lasting progress.
bool needs_stall_rule(const ClusterStanding& standing, const Milestone& rest);
Sentences rest_headline(const Story& story, const World& world, const Milestone& rest);
/// Says who leads, who is out of reach, what still waits and what repeats. `stall_rule` may be empty.
Sentences describe_rest(const Phrases& phrases, const ClusterFacts& facts, const ClusterStanding& standing,
                        const Milestone& rest, const char* stall_rule);

}  // namespace paxoscope
