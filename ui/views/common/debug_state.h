// What the lab's debugger lets views read. Views change it through commands.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/debug/diagnosis.h"
#include "engine/debug/listings.h"

namespace paxoscope::ui {

/// What the user has chosen in the Algorithm panel. Unlike a view's memory, it outlasts the run.
struct AlgorithmChoices {
  std::optional<Listing> listing;  ///< Unset: the run's default_listing().
  std::optional<bool> breaking;    ///< Whether Break a rule is on. Unset: only while a rule is disabled.
};

struct DebugState {
  const std::vector<Stop>* breakpoints = nullptr;  ///< Never null in a frame.
  bool can_trap = false;                           ///< The platform can stop in an attached debugger.
  bool has_source = false;                         ///< The platform can open and debug the C++ source.
  bool traps = true;                               ///< Breakpoints do so.

  std::optional<Stop> watched;  ///< What the watch bar shows.

  bool searching = false;
  uint64_t explored_states = 0;
  std::string inconclusive;  ///< What the last search covered, if it ended without a counterexample.
  /// Set while the lab shows a counterexample in which the user has not acted.
  std::optional<Diagnosis> diagnosis;

  std::string requested_line;  ///< The id of the line that the Algorithm panel was last asked to show.
  uint32_t line_requests = 0;  ///< Counts those requests, so that the panel follows each of them once.

  mutable AlgorithmChoices choices;  ///< They affect no run, so the panel sets them without a command.

  [[nodiscard]] Listing listing(const Run& run) const {
    return choices.listing && has_textbook_listing(run) ? *choices.listing : default_listing(run);
  }
  [[nodiscard]] bool breaks_rules(const Run& run) const {
    return choices.breaking ? *choices.breaking : !disabled_switches(run).empty();
  }
  [[nodiscard]] bool breaks_at(const Stop& stop) const {
    return std::find(breakpoints->begin(), breakpoints->end(), stop) != breakpoints->end();
  }
  [[nodiscard]] bool breaks_at_line(const std::string& line_id) const {
    return breaks_at({StepUnit::line, line_id});
  }
};

}  // namespace paxoscope::ui
