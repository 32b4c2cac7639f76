// Carries a run over to an edited version of its scenario.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "scenarios/run/run_types.h"

namespace paxoscope {

struct ReloadedRun {
  std::unique_ptr<Run> run;
  size_t skipped_actions = 0;  ///< The user's actions that no longer apply.
};

/// Plays `toml`, the file called `name`, with the actions of `before` and up to the same moment. `options`
/// are those of `before`. A protocol or a seed that the edit has changed replaces theirs.
Result<ReloadedRun> reload_run(Run& before, RunOptions options, std::string_view toml,
                               const std::string& name);

}  // namespace paxoscope
