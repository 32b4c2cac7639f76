// What leaves the lab: the texts of its Share menu, and its run or story for the lesson editor.
#pragma once

#include <memory>
#include <string>

#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

struct LabModel;  // ui/screens/lab/lab_model.h

/// Returns the text of a share request about `frame`; empty where the platform makes the content itself.
/// `run` is the frame's simulator, if any. `sight` is the visible part of the timeline, and `lesson` the
/// scenario from which a handout is made.
Result<std::string> export_text(ShareKind kind, const Frame& frame, Run* run, const TimelineView& sight,
                                const Scenario& lesson);
/// Returns the shadow log, with the life of the selected future, or the election as an SVG document.
std::string export_view(const Frame& frame, StepView view, const Selection& selection);
/// Hands what `command` asks for to the platform.
void share_from_lab(LabModel& lab, const cmd::Share& command);

/// Returns a copy of the simulation's current branch without a second side.
Result<std::unique_ptr<Run>> copy_for_author(const LabModel& lab);
/// Returns a lesson of the story that the open view tells.
Result<Scenario> make_story_lesson(const LabModel& lab);

}  // namespace paxoscope::ui
