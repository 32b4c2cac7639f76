// How often each kind of failure occurs. The first failure alone cannot show that a fix has helped, because
// another bug may take its place.
#pragma once

#include <cstdint>
#include <vector>

#include "play/player.h"

namespace paxoscope::testing {

/// Counts consecutive seeds, from the test's first one.
struct FailureSurvey {
  /// The failures for which is_same_failure() holds.
  struct Kind {
    Failure first = {};
    uint64_t first_seed = 0;
    uint64_t seeds = 0;
  };

  uint64_t seeds = 0;
  uint64_t failures = 0;
  uint64_t slow_failures = 0;  ///< Those for which ends_at_limit() holds.
  TimeUs simulated_us = 0;
  std::vector<Kind> kinds = {};  ///< In the order of their first seeds.

  /// Returns whether the seed is the first of a new kind.
  bool add(uint64_t seed, const Outcome& outcome);
};

/// Returns whether a run with this failure takes seconds of real time, because only a limit ends it.
bool ends_at_limit(const Failure& failure);

/// Returns how many seeds a survey covers if `played` were needed to find a failure. It is a multiple of
/// `block`, so that the counts before and after a fix are usually for the same seeds.
uint64_t survey_length(uint64_t played, uint64_t block);

}  // namespace paxoscope::testing
