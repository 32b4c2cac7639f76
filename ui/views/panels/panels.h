// The table of panels: the views that share the place below the stage. A new one is a file in this folder and a row in
// panels.cpp; tabs, keys, the help card and a phone's pages read the table.
#pragma once

#include <cassert>
#include <span>
#include <string>
#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// What a phone shows between its title and its row of pages.
enum class PhonePage : uint8_t { stage, logs, futures, why };

struct Panel {
  const char* name;  ///< of its tab; null: the word for ballots here ("Ballots", "Terms")
  char key = 0;      ///< that opens it, 0: none
  bool (*is_there)(const Frame&);
  PhonePage page = PhonePage::logs;  ///< whose tab it is on a phone
  /// `area`: the place below the tabs.
  void (*draw)(Context&, const Rect& area);
  std::string (*waiting)(const Observation&) = nullptr;  ///< how much waits there, beside its name; empty: nothing
  bool below_log = false;  ///< it speaks of entries, so that one server's log stands above it where there is room
};

/// In the order of the tabs.
std::span<const Panel> panels();

std::string name_of(const Panel& panel, const Observation& observation);
/// Its position in the table, which `Command::Kind::show_panel` takes.
inline size_t position_of(const Panel& panel) { return static_cast<size_t>(&panel - panels().data()); }
/// Position of the one of this name; asserts that there is one.
inline size_t panel_named(std::string_view name) {
  for (const Panel& panel : panels())
    if (panel.name != nullptr && panel.name == name) return position_of(panel);
  assert(false);
  return 0;
}
/// The one that a phone's page is named after, and first shows; null: the page has no tabs.
inline const Panel* first_panel(const Frame& frame, PhonePage page) {
  for (const Panel& panel : panels())
    if (panel.page == page && panel.is_there(frame)) return &panel;
  return nullptr;
}

// What stands beside the stage has places of its own.

/// What must always hold, and whether it does.
void draw_checks(Context& context, const Rect& area);
/// Everything a server knows, old values beside new ones; or the fields of a message.
void draw_inspector(Context& context, const Rect& area);
/// Why the present event did what it did: the rule, the values it looked at, and the event that caused it.
void draw_why(Context& context, const Rect& area);

/// Below this width a panel puts below each other what else stands side by side, CSS pixels.
inline constexpr float kNarrowPanel = 600;

}  // namespace paxoscope::ui
