// Actions that the user chooses in the control bar and then applies by clicking servers.
#pragma once

#include <string>

#include "base/address.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns a write that the user has not proposed before, so that it can be told apart in the logs: x=1, y=2,
/// z=3, x=4.
std::string next_write(const Observation& observation);

/// Makes `action` wait for clicks, or cancels it if it is waiting already.
void toggle_armed(Context& context, ArmedAction action);
void disarm(Context& context);

/// Returns what the user should do next; empty if no action is waiting.
std::string armed_prompt(const Context& context);
/// Applies the waiting action to a server that the user has clicked. Returns false if none is waiting.
bool act_on_server(Context& context, ServerId id);

/// Returns the servers and twins that have been clicked for a partition's first side.
inline InstanceSet picked_instances(const Selection& selection) {
  return {selection.picked, selection.picked_twins};
}
/// Returns "A, A′, B".
std::string instance_labels(const InstanceSet& instances, const std::vector<std::string>& names);
Action partition_between(const InstanceSet& one, const InstanceSet& other);

/// Returns whether the picked servers leave someone on each side of a partition.
bool can_apply_partition(const Context& context);
void apply_partition(Context& context);

}  // namespace paxoscope::ui
