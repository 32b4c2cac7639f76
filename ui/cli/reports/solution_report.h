// The output of `paxoscope solve`.
#pragma once

#include "base/json_writer.h"
#include "solve/solution.h"

namespace paxoscope::command {

/// Prints the answers with their evidence, and a link to each run that they offer.
void print_solution(const solve::Question& question, const solve::Solution& solution);
/// Returns the diagram and the answers, with the scenario, the actions and the link of each run.
Json solution_json(const solve::Question& question, const solve::Solution& solution);

}  // namespace paxoscope::command
