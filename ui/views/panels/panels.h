// The table of panels: the views that are tabs of the lab, below the stage or in the left column. A new one is a file in this folder and a row in
// panels.cpp; tabs, keys, the help card and a phone's pages read the table.
#pragma once

#include <cassert>
#include <span>
#include <string>
#include <string_view>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// What a phone shows between its title and its row of pages.
enum class PhonePage : uint8_t { stage, logs, futures, why, algorithm, setup };

/// Where the lab shows a panel.
enum class PanelPlace : uint8_t {
  below,  ///< Under the cluster.
  wide,   ///< Under the cluster and the inspector, with the timeline collapsed.
  side,   ///< In the left column, beside the Script tab. Where there is no such column, it is a tab under the cluster.
};

struct Panel {
  const char* name;  ///< of its tab; null: the word for ballots here ("Ballots", "Terms")
  char key = 0;      ///< that opens it, 0: none
  bool (*is_there)(const Frame&) = nullptr;  ///< null: always; see applies()
  PhonePage page = PhonePage::logs;  ///< whose tab it is on a phone
  /// `area`: the place below the tabs.
  void (*draw)(Context&, const Rect& area);
  std::string (*waiting)(const Observation&) = nullptr;  ///< how much waits there, beside its name; empty: nothing
  bool below_log = false;  ///< it speaks of entries, so that one server's log stands above it where there is room
  std::string_view protocols = {};  ///< The ids of the protocols that have this panel, separated by spaces; empty: all.
  PanelPlace place = PanelPlace::below;
  float side_width = 0;  ///< The width that a side panel wants for its column, in CSS pixels; 0: the usual one.
  StepView figure = StepView::logs;  ///< What the Share menu exports in place of the logs while this panel is open.
  bool folds_timeline = false;  ///< A side panel that needs the whole height collapses the timeline, unless the user opens it.
};

/// Returns whether the lab offers `panel` for this frame's protocol and run.
inline bool applies(const Panel& panel, const Frame& frame) {
  if (panel.is_there != nullptr && !panel.is_there(frame)) return false;
  return panel.protocols.empty() || (" " + std::string(panel.protocols) + " ").find(" " + frame.observation.protocol + " ") != std::string::npos;
}

/// In the order of the tabs.
std::span<const Panel> panels();

std::string name_of(const Panel& panel, const Observation& observation);
/// Its position in the table, which `cmd::ShowPanel` takes.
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
    if (panel.page == page && (panel.place == PanelPlace::below || page >= PhonePage::algorithm) && applies(panel, frame)) return &panel;
  return nullptr;
}

/// Below this width a panel puts below each other what else stands side by side, CSS pixels.
inline constexpr float kNarrowPanel = 600;

}  // namespace paxoscope::ui
