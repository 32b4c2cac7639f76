#include "ui/cli/test/autograder/grade_sheet.h"

#include <algorithm>
#include <sstream>

#include "base/quantity.h"

namespace paxoscope::command {

size_t GradeSheet::count(GradedCase::Verdict verdict) const {
  return static_cast<size_t>(std::ranges::count(cases, verdict, &GradedCase::verdict));
}

double GradeSheet::seconds() const {
  double sum = 0;
  for (const GradedCase& graded : cases) sum += graded.seconds;
  return sum;
}

std::string GradeSheet::summary() const {
  double score = 0, points = 0;
  for (const GradedCase& graded : cases) {
    score += graded.score();
    points += graded.points;
  }
  std::ostringstream text;
  text << count(GradedCase::Verdict::passed) << " of " << quantity(cases.size(), "case")
       << " passed: " << score << " of " << points << (points == 1 ? " point." : " points.");
  if (const size_t unfinished = count(GradedCase::Verdict::unfinished); unfinished != 0)
    text << " The test was stopped before " << quantity(unfinished, "case") << " had ended.";
  return text.str();
}

}  // namespace paxoscope::command
