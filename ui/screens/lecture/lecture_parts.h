// Makes the parts of a lecture, and the lessons as which they are played.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "engine/run/run.h"
#include "lecture/lecture.h"
#include "lesson/draft.h"
#include "scenarios/builtin.h"
#include "work/work_item.h"

namespace paxoscope::ui {

LecturePart builtin_part(const BuiltinScenario& builtin);
/// Fails if the run has no story.
Result<LecturePart> run_part(const Run& run);
/// Returns a part with a copy of an experiment or a lesson of My work.
Result<LecturePart> item_part(const WorkItem& item);
/// Returns a part with the full text of a lesson that is being edited. item_part() gives a smaller one, but
/// reopens the run and tells its story, which is too slow for every keystroke.
Result<LecturePart> draft_part(const Draft& draft, const Run& run);
/// Returns the item in which a run or a lesson of a lecture can be edited.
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
