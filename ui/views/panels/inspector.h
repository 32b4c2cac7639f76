// The inspector: one scrolling column with the selected server's state, the reasons for the current event,
// and the invariants.
#pragma once

#include <string_view>

#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// The height of the row of shortcuts at the column's foot, in CSS pixels. Its right end is left free.
inline constexpr float kInspectorFoot = 40;

void draw_inspector(Context& context, const Rect& area);

/// Returns the column's scrolling, by which its sections clip what they register.
Scroll& inspector_scroll(const Context& context);

/// Scrolls `rect` into view in the frame in which the control `key` gets the keyboard focus.
void reveal_when_focused(Context& context, std::string_view key, const Rect& rect);

// The sections. Each draws from the top of `area` and returns the y at which it ends.

/// Draws the rule behind the current event, the values that it read, and the chain of causes.
float draw_why(Context& context, const Rect& area);
/// Draws each invariant and whether it holds.
float draw_checks(Context& context, const Rect& area);

}  // namespace paxoscope::ui
