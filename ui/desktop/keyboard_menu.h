// A popup menu that the arrow keys, Enter and Escape operate.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// Works like popup_menu(). `focus` is the entry that Enter chooses.
int keyboard_menu(Context& context, std::string_view key, ImVec2 at, std::string_view title,
                  const std::vector<MenuEntry>& entries, std::optional<size_t>& focus);
/// Call this in each frame after which a menu is open. The screen is drawn before the menu, and would step
/// its run.
void keep_keys_from_screen();
/// Also sees a key that is kept from the screen.
bool is_menu_key_pressed(ImGuiKey key);
/// Returns whether the last frame called keep_keys_from_screen(). Call it between frames.
bool has_menu_kept_keys();

}  // namespace paxoscope::ui
