// "Is there a run in which …?", asked in the words of scenarios.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "explore/explorer.h"
#include "engine/run/run.h"

namespace paxoscope {

/// All of these hold at one moment: "violation", "violation decided-agree", "two leaders", and what state_claim.h reads. Fails with a sentence for what
/// needs more than a moment, such as "recovers within 2s".
Result<ExploreGoal> parse_goal(const std::vector<std::string>& claims);

/// The search of the lab, for one claim from the run's present moment: two timers may end, a server may crash, and two requests may come.
/// It takes some 200 MB at most. Fails with a sentence where writes take time.
Result<std::unique_ptr<Explorer>> search_from(const Run& run, const std::string& claim);

/// Over so many threads, the calling one included; 0: one for each processor. Not on the page.
Spread spread_over(uint32_t threads);

}  // namespace paxoscope
