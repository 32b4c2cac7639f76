#include <cmath>

#include "base/json_writer.h"
#include "ui/cli/test/autograder/grade_sheet.h"

namespace paxoscope::command {

std::string gradescope_json(const GradeSheet& sheet) {
  Json tests = Json::array();
  for (const GradedCase& graded : sheet.cases) {
    std::string output = graded.report.empty() ? graded.message : graded.report;
    if (!graded.prints.empty()) output += "\nThe last prints of this run:\n" + graded.prints;
    tests.push_back({{"name", graded.name},
                     {"name_format", "text"},
                     {"score", graded.score()},
                     {"max_score", graded.points},
                     {"status", graded.verdict == GradedCase::Verdict::passed ? "passed" : "failed"},
                     {"output", std::move(output)},
                     {"output_format", "text"},
                     {"visibility", sheet.visibility}});
  }
  // The summary has the score, so it is no more visible than the cases are.
  const Json results{{"execution_time", std::llround(sheet.seconds())},
                     {"output", sheet.summary()},
                     {"output_format", "text"},
                     {"visibility", sheet.visibility},
                     {"extra_data", {{"generator", "paxoscope test"}}},  // For check_output_kind().
                     {"tests", std::move(tests)}};
  return json_indented(results, 2) + "\n";
}

}  // namespace paxoscope::command
