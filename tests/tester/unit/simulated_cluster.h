// Our simulator's Raft behind the Cluster interface. It tests the checks against a Raft whose rules can be
// turned off one by one.
#pragma once

#include <optional>
#include <string>

#include "base/rules.h"
#include "model/cluster.h"
#include "tests/tester/unit/simulated_messages.h"

namespace paxoscope::testing {

/// The typical election timeout of the simulated servers, for TestPlan.
inline constexpr TimeUs kSimulatedElectionTimeoutUs = 450'000;

struct SimulatedRaft {
  std::string protocol = "raft";  ///< The ID of one of Raft's variants.
  bool textbook = false;
  SwitchSet switches = {};
  TimeUs disk_latency_us = 0;
  bool shows_logs = true;  ///< False: its states have no log, as if reflection had found none.
  /// It sends a PreVote as a RequestVote that only a field with a meaningless name tells apart.
  bool disguises_pre_votes = false;
  /// If it is set, the servers are Maelstrom nodes: they show only their messages and their answers to
  /// clients. Only the leader serves, and it reads with ReadIndex.
  std::optional<NodeDialect> nodes = {};
};

/// Returns the variant that a seed tests. Consecutive seeds cover all combinations, with every rule on.
SimulatedRaft simulated_variant(uint64_t seed);

/// Returns the same for nodes, in all their dialects.
SimulatedRaft simulated_node_variant(uint64_t seed);

ClusterFactory simulated_cluster(const SimulatedRaft& raft);

}  // namespace paxoscope::testing
