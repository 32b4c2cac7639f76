// A lecture as an item of My work. It contains its parts, so it does not depend on any other item.
#pragma once

#include "lecture/lecture.h"
#include "work/work_item.h"

namespace paxoscope {

Result<WorkItem> save_lecture(const Lecture& lecture);
Result<Lecture> open_saved_lecture(const WorkItem& item);

}  // namespace paxoscope
