// What `paxoscope test` has found, in the form that its reports print.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/hash.h"
#include "tester/play/player.h"

namespace paxoscope::testing {

/// One failure that is reported in full.
struct Finding {
  uint64_t seed = 0;  ///< The seed that found it.
  TestCase test_case = {};
  Outcome outcome = {};
  uint32_t original_faults = 0;
  std::optional<bool> repeats = {};  ///< Whether a second run was the same. Unset if there was none.
  std::string case_path = {}, trace_path = {};  ///< Empty if the file could not be written.

  /// Returns "shrunk from 23 faults to 2; repeats exactly".
  [[nodiscard]] std::string provenance() const;
  [[nodiscard]] std::string replay_command() const;
};

/// The sum of all seeds.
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
  std::map<std::string, uint64_t> failures_by_check = {};
  std::map<std::string, ScheduleCount> schedules = {};
  Coverage coverage = {};
  Hasher fingerprint = {};  ///< Hashes all runs, to show whether a second test repeats them.

  void add(const TestCase& test_case, const Outcome& outcome, uint64_t run_fingerprint);
};

}  // namespace paxoscope::testing
