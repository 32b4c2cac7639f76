// Moves the selection to the server that acts, until the user chooses a server.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Selects the server that acts in the current event, unless the user has chosen one. The "Follow" checkbox,
/// or clearing the selection, resumes following. Call it once per frame, before the views.
void follow_acting_server(Context& context);
/// Keeps the selected server, as if the user had chosen it.
void stop_following_servers(Memory& memory);
/// Returns whether the selection moves by itself.
bool follows_servers(Memory& memory);

/// Returns the server that was selected before following moved the selection. A view that explains one server
/// at length uses it, so that its subject does not change with every event.
ServerId chosen_server(const Context& context);

/// Returns the width of the "Follow" checkbox.
float follow_checkbox_width();
void draw_follow_checkbox(Context& context, ImVec2 right_middle);

}  // namespace paxoscope::ui
