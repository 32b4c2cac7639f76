// Plays the seeds of `paxoscope test`, and shrinks, saves and reports what fails.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tester/play/case_file.h"
#include "tester/play/shrinker.h"
#include "ui/cli/reports/status_line.h"
#include "ui/cli/test/test_report.h"
#include "ui/cli/test_command.h"

namespace paxoscope::command {

class TestSession {
 public:
  /// A signal handler sets `interrupted`. The references must outlive the session.
  TestSession(const TestArguments& arguments, const TestSetting& setting, const testing::Subject& subject,
              TestReport& report, const std::atomic<bool>& interrupted);

  /// `budget_us` limits the real time; 0 means no limit. An error means that the test itself could not run.
  Result<void> play_seeds(TimeUs budget_us);
  Result<void> replay(const testing::SavedCase& saved);

  [[nodiscard]] const TestTotals& totals() const { return totals_; }
  /// Returns the trace of the first failure, or of a single run that passed. It may be empty.
  [[nodiscard]] const std::string& first_trace() const { return first_trace_; }

 private:
  using Clock = std::chrono::steady_clock;

  /// Returns whether no earlier seed has failed in the same way.
  bool is_new(const testing::Failure& failure);
  void investigate(testing::FailingCase failing);
  [[nodiscard]] std::optional<bool> repeats(const Finding& finding) const;
  /// Returns the path, or an empty string after it has printed the error.
  static std::string save(const std::filesystem::path& path, const std::string& contents);
  void save_trace(Finding& finding, const std::filesystem::path& path);
  void save_passed_trace(uint64_t seed, const testing::Outcome& outcome, const std::filesystem::path& stem);
  /// Plays the case again, or in real time several times at once, and returns a failing run if there is one.
  [[nodiscard]] Result<testing::Outcome> play_again(const testing::TestCase& test_case) const;
  [[nodiscard]] double elapsed_s() const {
    return std::chrono::duration<double>(Clock::now() - began_).count();
  }
  void finish();

  const TestArguments& arguments_;
  const TestSetting& setting_;
  const testing::Subject& subject_;
  TestReport& report_;
  const std::atomic<bool>& interrupted_;
  const std::filesystem::path directory_;
  const uint32_t jobs_;
  const Clock::time_point began_ = Clock::now();
  StatusLine status_;
  TestTotals totals_;
  std::vector<testing::Failure> distinct_;
  std::string first_trace_;
};

}  // namespace paxoscope::command
