// The lab's controls: playback on the left, then the actions on the cluster, and Undo.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/menus/run_menu.h"
#include "ui/views/menus/speeds.h"

namespace paxoscope::ui {

/// Draws the row of controls. In a narrow row, the playback buttons lose their words before the actions do.
void draw_transport(Context& context, const Rect& area, float speed, RunMenu& menu);
/// Draws the actions as a grid of buttons, for a phone.
void draw_act_sheet(Context& context, const Rect& area);
/// Draws the controls of a step-by-step view. Returns whether a phone's button for the actions was pressed.
bool draw_subject_controls(Context& context, const Rect& area, RunMenu& menu, bool shows_actions);
/// Draws that view's actions as a grid of buttons, for a phone.
void draw_subject_act_sheet(Context& context, const Rect& area);
/// Draws the menu of the Replace button while it is open. Call it after everything that the menu covers.
void draw_replace_menu(Context& context, const Rect& view);

}  // namespace paxoscope::ui
