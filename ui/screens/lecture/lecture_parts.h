// Makes the parts of a lecture, and the lessons as which they are played.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "engine/run/run.h"
#include "lecture/lecture.h"
#include "scenarios/builtin.h"
#include "work/work_item.h"

namespace paxoscope::ui {

LecturePart builtin_part(const BuiltinScenario& builtin);
/// Fails if the run has no story.
Result<LecturePart> run_part(const Run& run);
/// Returns a part with a copy of an experiment or a lesson of My work.
Result<LecturePart> item_part(const WorkItem& item);
/// The same, but a lesson keeps all of its words. That takes more room, and saves playing its story.
Result<LecturePart> verbatim_part(const WorkItem& item);
/// The opposite: returns the item in which a run or a lesson of a lecture can be edited.
Result<WorkItem> part_item(const LecturePart& part);

/// Returns the lesson of a part that is not a slide. `builtins` are all_builtins(), with the texts that have
/// arrived.
Result<Scenario> part_lesson(const LecturePart& part, bool shows_futures,
                             std::span<const BuiltinScenario> builtins);

/// Returns "Lesson · 7 min" or "Experiment".
std::string part_caption(const LecturePart& part);
/// Returns about how long it takes to present the lecture.
unsigned lecture_minutes(const Lecture& lecture);

}  // namespace paxoscope::ui
