// The output of `paxoscope test`, as text or as JSON lines.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "ui/cli/test/test_results.h"
#include "ui/cli/test/tested_program.h"

namespace paxoscope::command {

/// What is being tested, and how.
struct TestSetting {
  TestedProgram program = {};
  testing::TestPlan plan = {};
  bool part_was_detected = false;
  std::string replayed_check = {};  ///< In a replay: the check that the case failed when it was saved.
  bool is_replay = false;
  std::string graded_case = {};  ///< For an autograder: the name of the case that is being played.
};

/// Everything that comes from the program under test is printed with its control characters escaped.
class TestReport {
 public:
  TestReport() = default;
  TestReport(const TestReport&) = delete;
  TestReport& operator=(const TestReport&) = delete;
  virtual ~TestReport() = default;

  virtual void begin(const TestSetting& setting) = 0;
  virtual void finding(const Finding& finding) = 0;
  /// Reports a failure like one that has been reported in full.
  virtual void repeated_failure(uint64_t seed, const testing::Failure& failure) = 0;
  /// `passed_trace` is the trace of a single run that passed, or empty.
  virtual void end(const TestSetting& setting, const TestTotals& totals, const std::string& passed_trace) = 0;
};

/// Receives one line of a report, with its control characters not yet escaped.
using LineWriter = std::function<void(const std::string& line)>;

/// Returns a report that prints to standard output.
std::unique_ptr<TestReport> make_text_report();
std::unique_ptr<TestReport> make_text_report(LineWriter write_line);
std::unique_ptr<TestReport> make_json_report();

}  // namespace paxoscope::command
