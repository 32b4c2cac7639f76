// Makes a failing case small: fewer servers, fewer faults, fewer clients, shorter, while the same check fails.
#pragma once

#include <functional>
#include <optional>

#include "swarm/swarm.h"
#include "swarm/swarm_case.h"

namespace paxoscope {

using PlayCase = std::function<SwarmResult(const SwarmCase&)>;

struct ShrinkLimits {
  uint32_t tries = 20'000;          ///< runs, at most
  uint64_t events = 30'000'000;     ///< events played in all of them together, at most
  std::function<bool()> cancelled;  ///< asked before each run; empty: never
  /// Optional. Draws the `number`-th other case of the smallest usual cluster, in which the same failure is sought first.
  std::function<std::optional<SwarmCase>(uint64_t number)> draw_small = {};
  /// Optional. Is called after each run, with the smallest case so far, and whether that run has just made it so.
  std::function<void(const SwarmCase&, const SwarmResult&, bool is_new)> on_progress = {};
};

struct Shrunk {
  SwarmCase smallest;
  SwarmResult result;  ///< of playing it
  uint32_t tries = 0;
};

/// `failed` is what playing `drawn` gave; it has a failure. The outcome fails in the same check.
Shrunk shrink_case(const SwarmCase& drawn, const SwarmResult& failed, const PlayCase& play,
                   const ShrinkLimits& limits = {});

}  // namespace paxoscope
