// A student's attempt as a Run that the lab can show.
#pragma once

#include <memory>
#include <vector>

#include "assignment/referee.h"
#include "engine/run/run.h"

namespace paxoscope::assignment {

/// Returns a run that stands after the opening and `moves`. Fails if a move is not permitted or impossible.
/// Each action is one event. The caller must never play beyond the last one, at which the simulator would
/// continue by itself: that is event `variant.start_event() + run.journal().size()`.
Result<std::unique_ptr<Run>> start_attempt(const Variant& variant, const std::vector<Action>& moves = {});

/// Performs `action` at the run's current event, if the assignment permits it there. In the past, it replaces
/// the later moves. An error is a sentence for the student, and changes nothing.
Result<void> play_move(const Variant& variant, Run& run, const Action& action);

/// Returns the actions of the run's current branch, including drops, for judge() and for the hand-in code.
std::vector<Action> moves_of(const Run& run);

}  // namespace paxoscope::assignment
