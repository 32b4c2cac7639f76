// Which cases a graded test has, and what each is worth.
#pragma once

#include <string>
#include <vector>

#include "ui/cli/test/test_request.h"

namespace paxoscope::command {

struct RubricItem {
  std::string name = {};  ///< A part's or a schedule's.
  testing::Part part = testing::Part::election;
  std::string schedule = {};  ///< Empty for a part.
  double points = 1;
};

/// Returns at least one item: the schedule given with --schedule, or else every part up to --part, followed
/// by the other schedules that --points names. The parts do not depend on what the program implements.
Result<std::vector<RubricItem>> read_rubric(const TestRequest& request);

}  // namespace paxoscope::command
