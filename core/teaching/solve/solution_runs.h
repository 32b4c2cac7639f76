// The runs that a solution offers as evidence.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/answers/origins.h"
#include "solve/solution.h"

namespace paxoscope::solve {

/// Returns the run for a RunOffer::claim of the question's solution.
Result<ProofRun> find_run(const Question& question, std::string_view claim);

struct LogProtocol {
  std::string id;
  std::string name;  ///< Short enough for a segmented control: "VR".
};

/// Returns the protocols whose logs can be typed. The first is the default.
std::vector<LogProtocol> log_protocols();

}  // namespace paxoscope::solve
