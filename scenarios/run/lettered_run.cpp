#include "scenarios/run/lettered_run.h"

#include <utility>

#include "base/assert.h"

namespace paxoscope {

std::unique_ptr<Run> lettered_copy(const Run& run) {
  if (run.scenario().world.names.empty()) return nullptr;
  Scenario scenario = run.scenario();
  scenario.world.names.clear();
  RunOptions options = run.options();
  options.servers = 0;  // The scenario has that size already.
  options.right = RightSide{kNobody};
  if (const Run* right = run.beside())
    options.right =
        RightSide{right->options().protocol, right->options().switches_off, right->options().seed};
  Result<std::unique_ptr<Run>> copy = Run::create(scenario, options);
  PAXO_ASSERT(copy.has_value());
  const Result<void> loaded = (*copy)->load_journal(run.journal());
  PAXO_ASSERT(loaded.has_value());
  (*copy)->seek(run.event());
  return std::move(*copy);
}

}  // namespace paxoscope
