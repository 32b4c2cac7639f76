// Lets a screen leave the keyboard to whichever menu is open.
#pragma once

namespace paxoscope::ui {

/// Returns whether a menu or a modal card covered the whole view in the last frame. It handles Escape itself.
bool menu_is_open();

}  // namespace paxoscope::ui
