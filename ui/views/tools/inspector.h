// The State, Why and Invariants tools. Each is one column that scrolls.
#pragma once

#include <string_view>

#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// Draws the state of the selected server, or the fields of the selected message.
void draw_state(Context& context, const Rect& area);
void draw_why_panel(Context& context, const Rect& area);
void draw_invariants(Context& context, const Rect& area);

/// Returns the column's scrolling, by which its sections clip what they register.
Scroll& inspector_scroll(const Context& context);

/// Scrolls `rect` into view in the frame in which the control `key` gets the keyboard focus.
void reveal_when_focused(Context& context, std::string_view key, const Rect& rect);

// The tools' contents. Each draws from the top of `area` and returns the y at which it ends.

/// Draws the rule behind the current event, the values that it read, and the chain of causes.
float draw_why(Context& context, const Rect& area);
/// Draws each invariant and whether it holds.
float draw_checks(Context& context, const Rect& area);

}  // namespace paxoscope::ui
