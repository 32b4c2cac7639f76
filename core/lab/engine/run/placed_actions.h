// A run's actions, the script's and the user's, each with a place that another run can find again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

struct PlacedAction {
  /// Its timing and condition are the place, relative to the step before it. It has an author, and one action
  /// unless it is a remark.
  ScenarioStep step;

  // What became of it in the run.
  uint64_t after_event = 0;  ///< The last event before it was performed or passed over.
  TimeUs time_us = -1;       ///< -1 if the run ends before that.
  std::string failure = {};  ///< Why it was not performed. It is empty if it was, or is switched off.
  /// For an action on numbered messages: the same with their names, for a run that numbers them otherwise.
  std::vector<Action> portable = {};
  /// For a user's partition that has healed no link: the cut that heals none in any run.
  std::optional<Action> cut = {};
  size_t number = 0;    ///< Its number in the list, from 1. It is 0 unless the action is listed.
  uint64_t pauses = 0;  ///< How many of the events before it are a lesson's pauses, which a script lacks.

  [[nodiscard]] const Action& action() const { return step.actions.front(); }
  [[nodiscard]] bool is_listed() const { return step.author != StepAuthor::setup && !step.actions.empty(); }
};

/// In the order in which the run comes to them. As a script, they replay the same events.
using PlacedActions = std::vector<PlacedAction>;

struct PlacingOptions {
  bool keeps_script_times = false;  ///< A step that the script has given only a time gets no condition.
  bool keeps_remarks = false;       ///< The script's narration stays, without its questions.
  /// An action that the run does not have. It is listed where it would happen, and the later actions get the
  /// places that they have after it.
  std::optional<JournalEntry> insertion = {};
};

/// Replays a copy of `simulation` up to its last action. Of a comparison's script, it takes that side's
/// actions. Steps that an ordinary script never reaches are switched off.
PlacedActions place_actions(const Simulation& simulation, const PlacingOptions& options = {});
/// Returns the position of the inserted action in the result of place_actions().
size_t inserted_position(const PlacedActions& actions, const JournalEntry& insertion);

}  // namespace paxoscope
