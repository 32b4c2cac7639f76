// A search result that opens one of the lab's tools. The search itself knows no tools, so a target without a
// scenario carries the tool's ID in place of a lesson's step.
#pragma once

#include <optional>

#include "reference/search_documents.h"
#include "ui/kit/panel_id.h"

namespace paxoscope::ui {

inline reference::SearchTarget tool_target(PanelId tool) {
  return {.step = static_cast<size_t>(tool), .screen = reference::TargetScreen::lab};
}

/// Returns the tool that `target` opens, if any.
inline std::optional<PanelId> targeted_tool(const reference::SearchTarget& target) {
  if (!target.scenario.empty() || !target.step) return std::nullopt;
  return static_cast<PanelId>(*target.step);
}

}  // namespace paxoscope::ui
