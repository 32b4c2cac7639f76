// The lab's single-key shortcuts, and their description in the help card.
#pragma once

#include "ui/chrome/help_card.h"
#include "ui/views/menus/run_menu.h"

namespace paxoscope::ui {

/// Handles the keys that act on the run, and takes their characters from those that were typed. Call it
/// before the other shortcuts, because a waiting action takes a server's letter whatever else that means.
void take_action_keys(Context& context, bool letter_keys);
/// Does the same for the keys that a lecture in the lab shares with a lesson's.
void take_lecture_keys(Context& context, bool letter_keys);
/// Lets PageDown and PageUp step.
void take_clicker_keys(Context& context);

/// Carries out the shortcut `character`, mostly by issuing a command. `speed` is the playback speed.
void handle_lab_key(Context& context, unsigned character, float speed, RunMenu& menu);

HelpWords lab_help(const Frame& frame);

}  // namespace paxoscope::ui
