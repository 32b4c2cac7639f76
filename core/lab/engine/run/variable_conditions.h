// Evaluates and checks comparisons of the variables that State shows.
#pragma once

#include <string>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

/// `subject` stands for a server that is not named. A comparison is false while a variable does not exist,
/// as a leader's does not on a follower.
bool holds(const VariableComparison& comparison, const World& world, ServerId subject);

/// Some variables exist only at a leader, so this plays a little from the present, and from a start without
/// faults. It returns one example of each variable.
std::vector<Field> example_variables(const Simulation& simulation);
/// Returns the example of the variable `name`, or an error that lists the choices.
Result<Field> find_example_variable(const std::vector<Field>& examples, const std::string& name,
                                    const World& world);
/// Refuses the comparisons in `conditions` that name an unknown variable, or compare different kinds of
/// values.
Result<void> check_comparisons(const std::vector<const Condition*>& conditions, const Simulation& simulation);

}  // namespace paxoscope
