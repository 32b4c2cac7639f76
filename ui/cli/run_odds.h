// What `paxoscope run --odds` prints.
#pragma once

#include <vector>

#include "analysis/experiment/odds_report.h"

namespace paxoscope::command {

void print_odds(const std::vector<OddsReport>& reports);

}  // namespace paxoscope::command
