// Finds and plays the short counterexamples of scenarios/counterexamples.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "engine/debug/known_counterexamples.h"
#include "engine/run/run_types.h"

namespace paxoscope {

/// The time between two steps of a counterexample, and the latency of its network.
inline constexpr TimeUs kCounterexampleStepUs = 30'000;

/// Which optimizations a run uses, as in WorldConfig.
struct ProtocolMode {
  bool textbook = false;
  std::vector<OptimizationChoice> optimizations = {};

  void apply_to(WorldConfig& world) const {
    world.textbook = textbook;
    world.optimizations = optimizations;
  }
};

/// Returns whether the script's settings turn on textbook mode.
bool is_textbook_script(const CounterexampleScript& script);

/// Returns the script for `protocol` that needs exactly `switches_off`, in any order; null if there is none.
/// With `textbook`, it returns the one that is written for textbook mode.
const CounterexampleScript* find_counterexample_script(std::string_view protocol,
                                                       const std::vector<std::string>& switches_off,
                                                       bool textbook = false);

/// Returns the other switches that must be disabled for the script of `switch_id` to violate an invariant.
std::vector<std::string> companion_switches(std::string_view protocol, std::string_view switch_id);

/// Returns a run that stands at the script's last step. Fails if a step is impossible with the protocol and
/// the rules of `options`. A `mode` replaces the one for which the script is written.
Result<std::unique_ptr<Run>> play_counterexample_script(const CounterexampleScript& script,
                                                        const RunOptions& options,
                                                        const ProtocolMode* mode = nullptr);

/// Returns whether a scenario must itself disable this switch, because its quorums do not intersect and the
/// loader would refuse them otherwise.
bool is_quorum_switch(std::string_view switch_id);

}  // namespace paxoscope
