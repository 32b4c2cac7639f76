// The help card: the current screen's keyboard shortcuts, and a link to the manual.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/chrome/topbar.h"

namespace paxoscope::ui {

struct KeyLine {
  std::string keys, what;
};

/// What the card says about one screen.
struct HelpWords {
  std::vector<KeyLine> keys;
  std::string_view label;  ///< The accessible name of `words`.
  std::string_view words;  ///< A paragraph about everything that is not a key.
};

/// Draws the open card at the right of `area`. The user may close it or switch `letter_keys`.
void draw_help_card(Context& context, const Rect& area, const HelpWords& what, TopBarView& bar,
                    bool& letter_keys);

}  // namespace paxoscope::ui
