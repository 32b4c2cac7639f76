// The moments to which an action of an experiment can be moved: the story as it would go without that action.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "engine/run/placed_actions.h"
#include "engine/run/run.h"

namespace paxoscope {

class ActionTrack {
 public:
  struct Stop {
    uint64_t event = 0;
    TimeUs time_us = 0;
    std::string label;
  };

  /// `actions` are those of `run`, whose protocol must have a story.
  static Result<ActionTrack> create(const Run& run, const PlacedActions& actions, size_t position);

  /// The first stop is the previous action or the start, and the last is rest.
  [[nodiscard]] std::span<const Stop> stops() const { return stops_; }
  /// Returns the place of an action at that stop.
  [[nodiscard]] ScenarioStep place_at(const Stop& stop) const;
  /// Returns the place of an action after all events up to `time_us`, but not before the first stop.
  ScenarioStep place_at(TimeUs time_us);

 private:
  ActionTrack() = default;

  std::unique_ptr<Run> run_;  ///< It has only the earlier actions.
  std::vector<Stop> stops_;
};

/// Returns a run of `scenario` with the protocol, seed, rules and right side of `model`, at event 0.
Result<std::unique_ptr<Run>> run_like(const Run& model, const Scenario& scenario, bool with_right_side);

}  // namespace paxoscope
