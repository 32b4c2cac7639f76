// Lookups in the table of built-in scenarios.
#pragma once

#include <algorithm>
#include <span>
#include <string_view>

#include "scenarios/builtin.h"

namespace paxoscope::ui {

/// Returns the lessons in the order of the course, followed by the experiments.
inline std::span<const BuiltinScenario> all_builtins() {
  size_t count = 0;
  const BuiltinScenario* first = builtin_scenarios(&count);
  return {first, count};
}

/// Returns null if no built-in scenario has this id.
inline const BuiltinScenario* find_builtin(std::string_view id) {
  const auto all = all_builtins();
  const auto found =
      std::find_if(all.begin(), all.end(), [&](const BuiltinScenario& entry) { return id == entry.id; });
  return found == all.end() ? nullptr : &*found;
}

}  // namespace paxoscope::ui
