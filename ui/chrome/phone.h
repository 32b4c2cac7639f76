// The bars that only a phone has. Everything that can be pressed is at least 44 CSS pixels wide and high.
#pragma once

#include "ui/chrome/topbar.h"

namespace paxoscope::ui {

/// What covers the logs on a phone.
enum class PhoneSheet : uint8_t { none, actions, tools };

/// Draws the logo, the scenario and protocol, Share and Menu.
void draw_phone_bar(Context& context, const Rect& area, TopBarView& view);
/// Draws Back, Play and Step, and the buttons that open and close the sheets.
void draw_phone_controls(Context& context, const Rect& row, PhoneSheet& sheet);

}  // namespace paxoscope::ui
