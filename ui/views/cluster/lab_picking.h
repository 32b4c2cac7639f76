// Connects the lab's ActionPicker, which is part of its selection, to screen readers and to the run.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void toggle_pick(Context& context, PickableAction action);
void cancel_pick(Context& context);
/// Performs the partition that waits. Requires the picker's can_apply().
void apply_pick(Context& context);
/// Gives the waiting action a server that the user has chosen. Returns false if none is waiting.
bool pick_server(Context& context, ServerId id);

}  // namespace paxoscope::ui
