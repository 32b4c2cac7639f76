// The table of the lab's tools. A new one is a file with a drawing function and a row in panels.cpp; the tabs,
// the More menu, the keys and the help card read the table.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "ui/kit/panel_id.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

using DrawPanel = void(Context&, const Rect& area);

/// Where the user finds a panel. One without a tab of its own gets the last tab once it has been opened.
enum class PanelPlace : uint8_t {
  more,      ///< In the More menu.
  tab,       ///< It always has a tab.
  unlisted,  ///< A button elsewhere opens it.
};

/// The heading under which the More menu lists a panel.
enum class PanelPurpose : uint8_t { protocol, clients, experiment, debugging, count };

/// What a panel shows of a comparison.
enum class PanelScope : uint8_t {
  left_run,   ///< It needs the simulator, which only the left side's frame has.
  each_run,   ///< It is drawn once for each side.
  both_runs,  ///< It is drawn once, across the whole width.
};

/// The size in CSS pixels that a panel is laid out for. When it is maximized, that much is magnified to fill the stage.
enum class PanelSize : uint8_t {
  two_columns,
  two_wide_columns,
  one_column,
  one_column_per_run,  ///< A comparison needs two.
  any,                 ///< It adapts to a large area by itself.
};

struct Panel {
  PanelId id = PanelId::first_custom;
  const char* name = nullptr;        ///< Null: the protocol's word for its epochs, such as "Terms".
  const char* short_name = nullptr;  ///< For a tab that has no room for `name`.
  char key = 0;                      ///< The shortcut that opens it; 0 if there is none.
  PanelPlace place = PanelPlace::more;
  PanelScope scope = PanelScope::left_run;
  bool (*applies)(const Frame&) = nullptr;  ///< Null if the panel is offered for every run.
  /// Draws the panel into the tool column, which is at least 390 CSS pixels wide except on small phones.
  DrawPanel* draw = nullptr;
  /// If the timeline is open, these two replace `draw`: the plots take the timeline's place, and the summary
  /// the tool column. Both are null for a panel without plots.
  DrawPanel* draw_plots = nullptr;
  DrawPanel* draw_summary = nullptr;
  /// Returns how many items are waiting in the panel; empty if none are.
  std::string (*waiting)(const Observation&) = nullptr;
  StepView figure = StepView::logs;  ///< What the Share menu exports in place of the logs while it is open.
  PanelSize size = PanelSize::two_columns;
  bool in_assignments =
      false;  ///< It neither looks ahead nor changes the setup, so an assignment can offer it.
  bool lists_events = false;  ///< Choosing one of its rows closes a phone's sheet.
  PanelPurpose purpose = PanelPurpose::protocol;
};

/// Returns all panels, in the order of the tabs and of the More menu.
std::span<const Panel> panels();

/// Returns the panel with this id, which must be in the table.
const Panel& panel_of(PanelId id);
std::string name_of(const Panel& panel, const Observation& observation);

/// Returns whether the lab offers `panel` for this frame's protocol and run.
inline bool applies(const Panel& panel, const Frame& frame) {
  if (frame.task != nullptr && !panel.in_assignments) return false;
  return panel.applies == nullptr || panel.applies(frame);
}

/// Below this width, in CSS pixels, a panel stacks the parts that it would otherwise put side by side.
inline constexpr float kNarrowPanel = 600;

}  // namespace paxoscope::ui
