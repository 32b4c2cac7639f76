// Reduces a failing case to one with few faults that fails in the same way.
#pragma once

#include <functional>
#include <vector>

#include "play/player.h"

namespace paxoscope::testing {

struct FailingCase {
  TestCase test_case;
  Outcome outcome;  ///< It has a failure.
};

struct ShrunkCase : FailingCase {
  /// Why the search ended. Unless it has finished, candidates were left untried.
  enum class End : uint8_t { finished, run_limit, cancelled };
  End end = End::finished;
};

struct ShrinkOptions {
  uint32_t max_runs = 600;
  uint32_t attempts =
      1;  ///< How often a candidate is played. A program that does not repeat exactly needs several.
  bool keeps_servers = false;            ///< The user has chosen the number of servers.
  std::function<bool()> cancelled = {};  ///< The shrinker asks before each run, and stops if it holds.
  /// Plays all the cases at the same time, and returns their outcomes in order. In real time, where a run
  /// mostly sleeps, this lets the shrinker try several candidates at once. It may be null.
  std::function<std::vector<Result<Outcome>>(const std::vector<TestCase>&)> play_together = {};
  uint32_t max_together = 12;  ///< The most cases that `play_together` is given.
};

/// Returns whether two failures have the same check and, for a crash or a stall, the same line of code.
bool is_same_failure(const Failure& first, const Failure& second);

/// Returns the smallest case that it finds, which may have another seed. Removing faults alone achieves
/// little, because each removal changes the later elections, so it also searches afresh among small cases.
ShrunkCase shrink(FailingCase original, const Subject& subject, const ShrinkOptions& options);

}  // namespace paxoscope::testing
