// The texts that the lab's Share menu hands to the platform.
#pragma once

#include <string>

#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Returns the text of a share request about `frame`; empty where the platform makes the content itself.
/// `run` is the frame's simulator, if any. `sight` is the visible part of the timeline, and `lesson` the
/// scenario from which a handout is made.
Result<std::string> export_text(ShareKind kind, const Frame& frame, Run* run, const TimelineView& sight,
                                const Scenario& lesson);
/// Returns the shadow log, with the life of the selected future, or the election as an SVG document.
std::string export_view(const Frame& frame, StepView view, const Selection& selection);

}  // namespace paxoscope::ui
