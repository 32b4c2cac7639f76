// The small edits of an experiment that may change its outcome.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "analysis/experiment/scripted_experiment.h"

namespace paxoscope {

inline constexpr TimeUs kSmallestMoveUs = 1000;

struct ExperimentEdit {
  enum class Kind : uint8_t { none, leave_out, earlier, later, spare_link, cut_link, crash };

  Kind kind = Kind::none;
  size_t position = 0;  ///< The action that it changes, or right after which it adds one.
  TimeUs delay_us = 0;  ///< How much earlier or later that comes.
  ServerId a = 0;       ///< The server that crashes, or one end of the link.
  ServerId b = 0;
  Action action = {};  ///< What it adds, or for `spare_link` the cut of the other links.
};

/// Returns the edits of each action that was performed. It is left out, or moved by a doubling delay. It cuts
/// one link more or less, or one more server crashes after it.
std::vector<ExperimentEdit> small_edits(const ScriptedExperiment& experiment);
/// The later actions keep their places.
PlacedActions edited_actions(PlacedActions actions, const ExperimentEdit& edit);
/// Returns "“Server A crashes” comes 9 ms later".
std::string edit_text(const ExperimentEdit& edit, const ScriptedExperiment& experiment);
/// Returns an action's label in quotation marks, with its number if another has the same label.
std::string quoted_action(const ScriptedExperiment& experiment, size_t position);

}  // namespace paxoscope
