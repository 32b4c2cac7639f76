// The menu with which a step-by-step view adds, replaces and removes members.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

void open_members_menu(Context& context, ImVec2 at);
/// Draws the menu while it is open. Call it after everything that the menu covers.
void draw_members_menu(Context& context, const Rect& view);

}  // namespace paxoscope::ui
