// Judges a typed history under each consistency model, and explains a violation.
#pragma once

#include "history/causal_consistency.h"
#include "solve/plain/typed_history.h"
#include "solve/solution.h"

namespace paxoscope::solve::history {

/// The topics linearizable, sequential and causal name the models.
using Model = Topic;

Set all_operations(const History& history);
/// Returns the `kept` operations as the checkers take them.
ProcessHistory checkable(const History& history, Set kept);

/// Returns whether the forced orderings of `model` form a cycle. That proves a violation without a search.
/// With appends, it returns false.
bool has_forced_cycle(const History& history, Model model);

/// Fills in the reason, the details and the evidence for a history that violates `model`.
///
/// The marked operations include every write that a marked read could have seen, so they refute the whole
/// history. Unless a check runs out of steps, no smaller set with that property is a violation.
void explain_violation(const History& history, Model model, Answer& answer);

/// Returns a sentence if other definitions of causal consistency disagree with causal memory's verdict.
std::string other_definitions(const History& history, bool is_causal_memory);

}  // namespace paxoscope::solve::history
