// The results of a graded test, and the two files that autograders read.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::command {

/// One row of an autograder's table: a part or an aimed schedule, over fixed seeds.
struct GradedCase {
  enum class Verdict : uint8_t {
    unfinished,  ///< It has not ended. If the test is killed, this is what remains, and it earns no points.
    passed,
    failed,  ///< A violation, a deadlock or a stall.
    error,   ///< A crash, a hang, an exceeded limit or a failed build.
  };

  std::string name = {};
  double points = 1;
  Verdict verdict = Verdict::unfinished;
  std::string check = "unfinished";  ///< Unless it passed: the ID of the check or of the kind of failure.
  std::string message = "The test was stopped before this case had ended.";  ///< One sentence.
  std::string report = {};  ///< What the terminal shows for this case.
  std::string prints = {};  ///< The program's last prints in the run that failed.
  double seconds = 0;

  [[nodiscard]] double score() const { return verdict == Verdict::passed ? points : 0; }
};

/// When Gradescope shows a case to the student.
inline constexpr std::string_view kVisibilities[] = {"visible", "hidden", "after_due_date",
                                                     "after_published"};

struct GradeSheet {
  std::string program = {};
  std::string visibility = "visible";
  std::vector<GradedCase> cases = {};

  [[nodiscard]] size_t count(GradedCase::Verdict verdict) const;
  [[nodiscard]] double seconds() const;
  /// Returns "2 of 3 cases passed: 15 of 20 points."
  [[nodiscard]] std::string summary() const;
};

/// Returns JUnit XML. Whatever the strings hold, it is well-formed and they stay text.
std::string junit_xml(const GradeSheet& sheet);
/// Returns Gradescope's results.json, with every string marked as plain text.
std::string gradescope_json(const GradeSheet& sheet);

}  // namespace paxoscope::command
