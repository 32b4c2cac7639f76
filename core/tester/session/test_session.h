// Plays the seeds of `paxoscope test`, and shrinks, saves and reports what fails.
#pragma once

#include <atomic>
#include <chrono>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/platform/output_file.h"
#include "play/case_file.h"
#include "play/shrinker.h"
#include "session/test_results.h"
#include "session/tested_program.h"
#include "session/time_budget.h"

namespace paxoscope::testing {

/// What is being tested, and how.
struct TestSetting {
  TestedProgram program = {};
  TestPlan plan = {};
  bool part_was_detected = false;
  std::string replayed_check = {};  ///< In a replay: the check that the case failed when it was saved.
  bool is_replay = false;
  std::string replay_warning = {};  ///< Why the replay may differ from the saved run, or empty.
  std::string graded_case = {};     ///< For an autograder: the name of the case that is being played.
};

/// Receives a session's results and progress, on the thread that runs the session.
class SessionObserver {
 public:
  SessionObserver() = default;
  SessionObserver(const SessionObserver&) = delete;
  SessionObserver& operator=(const SessionObserver&) = delete;
  virtual ~SessionObserver() = default;

  virtual void finding(const Finding& finding) = 0;
  /// Reports a failure like one that has been reported in full.
  virtual void repeated_failure(uint64_t seed, const Failure& failure) = 0;
  /// `passed_trace` is the trace of a single run that passed, or empty.
  virtual void end(const TestSetting& setting, const TestTotals& totals, const std::string& passed_trace) = 0;

  /// Follows a seed. `planned` is 0 if the time budget decides the number of seeds.
  virtual void show_seeds(const TestTotals& totals, uint64_t planned, double elapsed_s) = 0;
  virtual void show_shrinking(uint64_t seed, std::chrono::seconds limit) = 0;
  virtual void show_survey(uint64_t played, uint64_t planned) = 0;
  /// The progress is out of date, because a result or an error follows.
  virtual void clear_progress() = 0;
  /// A case or a trace could not be written. The session continues without it.
  virtual void cannot_save(const Error& error) = 0;
};

class TestSession {
 public:
  /// A signal handler sets `interrupted`. The references must outlive the session.
  TestSession(const SessionOptions& options, const TestSetting& setting, const Subject& subject,
              SessionObserver& observer, const std::atomic<bool>& interrupted);

  /// Cancels every run at `deadline`, except that of the first seed, without which there would be no result.
  /// An error means that the test itself could not run.
  Result<void> play_seeds(Deadline deadline);
  Result<void> replay(const SavedCase& saved);

  [[nodiscard]] const TestTotals& totals() const { return totals_; }
  /// Returns the trace of the first failure, or of a single run that passed. It may be empty.
  [[nodiscard]] const std::string& first_trace() const { return first_trace_; }

 private:
  using Clock = std::chrono::steady_clock;

  struct PlayedSeed {
    TestCase test_case;
    Outcome outcome;
    uint64_t fingerprint = 0;
  };

  /// Plays the test's seeds at the positions from `first` to before `end`, and passes them to `take` in order
  /// until it returns false. It ends without an error at an interrupt or at `deadline`.
  Result<void> play_range(uint64_t first, uint64_t end, Deadline deadline,
                          const std::function<bool(PlayedSeed)>& take);
  /// Plays further seeds after a failure, up to `max_seeds` in all, only to count their kinds of failure.
  void survey(uint64_t max_seeds);
  void investigate(FailingCase failing);
  /// Replaces the finding's case by a smaller one.
  void shrink_finding(Finding& finding);
  /// Returns the subject, with runs that are cancelled at an interrupt or at `deadline`.
  [[nodiscard]] Subject subject_until(Deadline deadline) const;
  [[nodiscard]] std::optional<bool> repeats(const Finding& finding) const;
  /// Returns the path, or an empty string after it has reported the error.
  std::string save(const std::filesystem::path& path, native::OutputKind kind, const std::string& contents);
  void save_trace(Finding& finding, const std::filesystem::path& path);
  void save_passed_trace(uint64_t seed, const Outcome& outcome, const std::filesystem::path& stem);
  /// Plays the case again, or in real time several times at once, and returns a failing run if there is one.
  [[nodiscard]] Result<Outcome> play_again(const TestCase& test_case) const;
  [[nodiscard]] double elapsed_s() const {
    return std::chrono::duration<double>(Clock::now() - began_).count();
  }
  void finish();

  const SessionOptions& options_;
  const TestSetting& setting_;
  const Subject& subject_;
  SessionObserver& observer_;
  const std::atomic<bool>& interrupted_;
  const std::filesystem::path directory_;
  const uint32_t jobs_;
  const Clock::time_point began_ = Clock::now();
  Deadline deadline_ = kNoDeadline;
  TestTotals totals_;
  std::string first_trace_;
};

}  // namespace paxoscope::testing
