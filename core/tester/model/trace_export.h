// Writes a run of the program under test as a trace that the lab opens.
#pragma once

#include <cstdint>
#include <string>

#include "model/failure.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// What the trace says about the run, beside its events.
struct TraceInfo {
  uint64_t seed = 0;
  std::string program = {};         ///< What was tested, such as "raft1".
  std::string replay_command = {};  ///< "paxoscope test --replay seed-17.toml"
  std::string provenance = {};      ///< "shrunk from 23 faults to 2; repeats exactly"
};

/// Returns the run as JSON lines. `failure` is null if the run passed.
std::string export_trace(const Transcript& transcript, const Failure* failure, const TraceInfo& info);

}  // namespace paxoscope::testing
