// The question in the lab's History panel: the choice of consistency model, and the verdict once it is
// revealed.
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

/// Draws the buttons that choose the model, and the question with its Reveal button, at the top of `area`.
/// Returns their height. Only a simulator has the complete history that sequential consistency needs, and a
/// recording asks no question.
float draw_consistency_choice(Context& context, const Rect& area);

/// Returns whether the verdict and its evidence may be shown. A recording's always may. A simulation's is
/// hidden again when the user changes the model, or moves to another history other than by playing.
bool shows_history_verdict(Context& context);
/// Returns the verdict on the run so far, or null unless the user has revealed it for sequential consistency.
const SequentialVerdict* sequential_verdict(Context& context);
/// Returns whether the simulator's history has been proved linearizable. It is not checked while playing.
bool is_proved_linearizable(Context& context);

}  // namespace paxoscope::ui
