// The choice of consistency model in the lab's History panel, and its verdict on sequential consistency.
#pragma once

#include <string>
#include <vector>

#include "history/sequential_consistency.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

struct SequentialVerdict {
  ConsistencyVerdict verdict = ConsistencyVerdict::undecided;
  std::string text;  ///< With marks, for paragraph().
  /// For each operation of the observation: its position in the order, from 1, or 0 if it has none.
  std::vector<uint32_t> positions;
  std::vector<bool> conflicting;  ///< For each operation of the observation.
};

/// Draws the buttons that choose the model at the top of `area`, and returns their height. That is 0 if the
/// frame has no simulated run, whose complete history the check needs.
float draw_consistency_choice(Context& context, const Rect& area);

/// Returns the verdict on the run so far, or null if the user has not chosen sequential consistency.
const SequentialVerdict* sequential_verdict(Context& context);

}  // namespace paxoscope::ui
