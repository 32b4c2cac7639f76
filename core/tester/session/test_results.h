// What `paxoscope test` has found, in the form that its reports print.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/hash.h"
#include "play/player.h"
#include "session/failure_survey.h"

namespace paxoscope::testing {

/// Shrinking starts no run after this much work: processor time, or in real time the time on the runs'
/// clocks. Elapsed time would give a larger case on a busy machine.
inline constexpr std::chrono::seconds kShrinkTime(25);

/// How the search for a smaller case has ended.
enum class Shrinking : uint8_t { skipped, finished, run_limit, time_limit, time_budget, interrupted };
inline constexpr std::string_view kShrinkingNames[] = {"skipped",    "finished",    "run-limit",
                                                       "time-limit", "time-budget", "interrupted"};

/// One failure that is reported in full.
struct Finding {
  uint64_t seed = 0;  ///< The seed that found it.
  TestCase test_case = {};
  Outcome outcome = {};
  uint32_t original_faults = 0;
  Shrinking shrinking = Shrinking::skipped;
  std::optional<bool> repeats = {};  ///< Whether a second run was the same. Unset if there was none.
  std::string case_path = {}, trace_path = {};  ///< Empty if the file could not be written.

  /// Returns "shrunk from 23 faults to 2; repeats exactly". It also says if shrinking has stopped early.
  [[nodiscard]] std::string provenance() const;
  [[nodiscard]] std::string replay_command() const;
};

/// The sum of all seeds, except those that only the survey has played.
struct TestTotals {
  struct ScheduleCount {
    uint64_t played = 0, completed = 0;
  };

  uint64_t seeds = 0;
  uint64_t failures = 0;
  uint64_t inconclusive = 0;  ///< Seeds whose progress could not be judged, because the machine was too busy.
  TimeUs simulated_us = 0;
  double real_s = 0;
  bool interrupted = false;
  uint64_t unplayed = 0;  ///< Seeds that were asked for, but did not fit into the time budget.
  std::map<std::string, uint64_t> failures_by_check = {};
  std::map<std::string, ScheduleCount> schedules = {};
  Coverage coverage = {};
  Hasher fingerprint = {};    ///< Hashes all runs, to show whether a second test repeats them.
  FailureSurvey survey = {};  ///< Covers these seeds, and those that the survey has added.

  void add(const TestCase& test_case, const Outcome& outcome, uint64_t run_fingerprint);
};

}  // namespace paxoscope::testing
