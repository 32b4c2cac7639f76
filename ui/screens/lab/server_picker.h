// A button for each server, with which an armed action is completed while the cluster is not shown.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the height that the picker needs at this width, in device pixels; 0 if no action is armed.
float server_picker_height(const Context& context, float width);
void draw_server_picker(Context& context, const Rect& area);

}  // namespace paxoscope::ui
