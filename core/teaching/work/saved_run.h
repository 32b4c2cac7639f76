// An experiment or a lesson's draft as an item of My work: a scenario file, the run's options and a memo.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "lesson/draft.h"
#include "work/work_item.h"

namespace paxoscope {

/// Returns an experiment, or a lesson unless `draft` is null. The item contains its scenario, so that it
/// does not depend on a later version's built-in ones.
Result<WorkItem> save_run(const Run& run, const Draft* draft);

struct OpenedRun {
  std::unique_ptr<Run> run;  ///< It has its branches, and stands where it stood.
  std::optional<Draft> draft;
};
Result<OpenedRun> open_saved_run(const WorkItem& item);
/// Returns the scenario file that students get of a saved lesson.
Result<std::string> saved_lesson_text(const OpenedRun& opened);

/// Returns the item with the body and the key that save_run() gives to its contents.
Result<WorkItem> resave_run(WorkItem item);

/// Returns the item with another name, which is its scenario's or its lesson's title, and so another key.
Result<WorkItem> rename_saved_run(WorkItem item, const std::string& name);

}  // namespace paxoscope
