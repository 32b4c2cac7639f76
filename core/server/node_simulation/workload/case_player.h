// Plays a case: starts the cluster, runs the clients and the operator under the faults, and checks the
// result.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node_simulation/machine/cluster.h"
#include "node_simulation/workload/failure.h"
#include "node_simulation/workload/server_case.h"

namespace paxoscope::native::sim::workload {

struct CaseResult {
  std::optional<Failure> failure = {};
  bool undecided = false;  ///< The search for a linearization ran out of steps.
  uint64_t hash = 0;       ///< Equal for equal runs.
  TimeUs simulated_us = 0;
  std::vector<Counter> counters = {};  ///< The same names in the same order for every run.
};

/// May be called on several threads at once.
CaseResult play_server_case(const ServerCase& played);

struct CaseRecording {
  CaseResult result = {};
  std::string trace = {};  ///< In the trace format, with the verdict, if there is one, as its last line.
  std::string log = {};    ///< The faults and the servers' log messages.
};

/// Plays the same run as play_server_case(). The trace names `replay` as the command that repeats it.
CaseRecording record_server_case(const ServerCase& played, const std::string& replay);

}  // namespace paxoscope::native::sim::workload
