// A teacher's assignment as an item of My work. It is saved as typed, so it need not be valid yet.
#pragma once

#include <string>

#include "assignment/assignment.h"
#include "work/work_item.h"

namespace paxoscope {

/// The contents of the form in which an assignment is designed.
struct AssignmentForm {
  assignment::Assignment choices = {};  ///< The texts below stand in for its fields of the same names.
  std::string logs = {};
  std::string opening = {};
  std::string goal = {};
  std::string max_moves = {};
};

WorkItem save_assignment(AssignmentForm form);
/// The result has a known protocol and a permitted cluster size.
Result<AssignmentForm> open_saved_assignment(const WorkItem& item);

}  // namespace paxoscope
