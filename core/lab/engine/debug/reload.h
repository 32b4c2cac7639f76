// Carries a run over to an edited version of its scenario.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/run/run_types.h"

namespace paxoscope {

struct ReloadedRun {
  std::unique_ptr<Run> run;
  size_t skipped_actions = 0;  ///< The user's actions that no longer apply.
};

/// Plays `toml`, the file called `name`, with the actions of `before` and up to the same moment. `options`
/// are those of `before`, and `old_toml` is the file's earlier text. What the user chose in the app stays,
/// unless the edit has changed it.
Result<ReloadedRun> reload_run(Run& before, RunOptions options, std::string_view old_toml,
                               std::string_view toml, const std::string& name);

}  // namespace paxoscope
