// A report that fills in one case of a grade sheet, besides printing as usual.
#pragma once

#include <memory>
#include <string>

#include "ui/cli/test/autograder/grade_sheet.h"
#include "ui/cli/test/test_report.h"

namespace paxoscope::command {

class GradedCaseReport final : public TestReport {
 public:
  /// `graded` must outlive the report. `arguments` select this case and the program in `paxoscope test`.
  GradedCaseReport(GradedCase& graded, std::unique_ptr<TestReport> terminal, std::string arguments);

  void begin(const testing::TestSetting& setting) override;
  void finding(const testing::Finding& finding) override;
  void repeated_failure(uint64_t seed, const testing::Failure& failure) override;
  void end(const testing::TestSetting& setting, const testing::TestTotals& totals,
           const std::string& passed_trace) override;

 private:
  GradedCase& graded_;
  const std::unique_ptr<TestReport> terminal_;
  const std::string arguments_;
  std::string text_;
  const std::unique_ptr<TestReport> recorder_;  ///< Appends to `text_`.
};

}  // namespace paxoscope::command
