// The assignments that a teacher can set without designing one.
#pragma once

#include <string_view>
#include <vector>

#include "assignment/assignment.h"

namespace paxoscope::assignment {

enum class Difficulty : uint8_t { easy, medium, hard };
const char* difficulty_label(Difficulty difficulty);

struct ReadyMadeTask {
  std::string_view id;  ///< "raft-elect", "raft-figure-8"
  Difficulty difficulty = Difficulty::easy;
  Assignment assignment;
};

/// Returns the tasks, grouped by protocol. A link holds the whole assignment, so editing a task here changes
/// none that a teacher has already set.
std::vector<ReadyMadeTask> ready_made_tasks();

}  // namespace paxoscope::assignment
