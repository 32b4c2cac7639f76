// The tabs above the lab's tool, and their More menu.
#pragma once

#include <span>

#include "ui/views/tools/panels.h"

namespace paxoscope::ui {

/// Draws a tab for each of the `offered` panels that always has one, and for `last_used` unless it is null.
/// The others, and tabs that do not fit, are in the More menu. `open` is null while no tool is shown.
void draw_tabs(Context& context, const Rect& row, std::span<const Panel* const> offered,
               const Panel* last_used, const Panel* open);

/// Draws the More menu if it is open. Call it in the same frame as `draw_tabs`, after everything that the
/// menu may cover: the accessibility mirror stacks items in the order of drawing.
void draw_more_menu(Context& context);

}  // namespace paxoscope::ui
