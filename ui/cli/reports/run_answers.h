// The output of `paxoscope run --answers`.
#pragma once

#include <string>
#include <vector>

#include "base/json_writer.h"
#include "engine/run/run.h"

namespace paxoscope::command {

/// Returns the answers for the run's current moment, with a proof for each thing that can happen.
Json answers_json(const Run& run);
/// Returns the same answers as lines of text, without the proofs.
std::vector<std::string> answer_lines(const Run& run);

}  // namespace paxoscope::command
