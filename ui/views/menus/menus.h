// Context menus of servers, links and messages, and the menu of faults.
#pragma once

#include "ui/kit/view.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {

/// The menu of clients: those that are there, to remove, and one more.
void open_clients(Context& context, ImVec2 at);
/// What opens the faults of the whole world, or the sliders of its network. For keys.
Command faults_command(Memory& memory, ImVec2 at, bool network);
/// A card with one text field. Returns 0 when something was entered, kMenuOpen or kMenuClosed. `fresh`: opened in this
/// frame. `label` names the field in the semantic layer. Tab enters text that was edited, and otherwise closes the card.
/// With `enters_on_leaving`, so does a click beside the card.
int text_card(Context& context, ImVec2 at, std::string_view title, const char* hint, std::string_view label, char* words,
              size_t size, bool fresh, bool enters_on_leaving = false);
/// Draws the open menu, if any, over everything else.
void draw_menus(Context& context);

}  // namespace paxoscope::ui
