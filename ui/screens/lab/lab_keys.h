// The lab's single-key shortcuts, and their description in the help card.
#pragma once

#include "ui/chrome/help_card.h"
#include "ui/views/menus/run_menu.h"

namespace paxoscope::ui {

/// Carries out the shortcut `character`, mostly by issuing a command. `speed` is the playback speed.
void handle_lab_key(Context& context, unsigned character, float speed, RunMenu& menu);

HelpWords lab_help(const Frame& frame);

}  // namespace paxoscope::ui
