// Turns a run into a sweep: a scenario with the same faults that any protocol can play with any seed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "analysis/sweep/variation.h"
#include "engine/run/simulation.h"

namespace paxoscope {

inline constexpr uint32_t kDefaultSweepSeeds = 20, kMaxSweepSeeds = 1'000;
inline constexpr std::string_view kSweepLinkStart = "#experiment/";

struct SweepPlan {
  /// Its steps have times or places that every protocol has, and its `protocols` are those to compare.
  /// `edited_source` holds its text.
  Scenario scenario;
  uint32_t seeds = kDefaultSweepSeeds;
  uint32_t omitted_actions = 0;  ///< Those that fit only one run, or that the script never reached.
  /// It is a point of a curve. Each seed plays with_phase_of_seed(), and finds its outcomes.
  bool is_varied = false;
};

/// Returns whether every comparison includes the protocol: it replicates a log on disk, and needs a majority.
bool is_compared_by_default(const ProtocolInfo& protocol);

/// Returns why the protocol would count other voters than the setup names, or null if it would not.
const char* why_voters_differ(const ProtocolInfo& protocol, const WorldConfig& world);

/// Takes the actions of the script and of the user, including those after the current event. Adds clients and
/// jitter if there are none, lets the first leader settle before the first action, and leaves time for
/// recovery after the last. A protocol that would count other voters is left out, unless the run uses it or
/// its ID is `wanted`. With a variation, the same server leads first, and the actions keep their places.
Result<SweepPlan> plan_sweep(const Simulation& simulation, std::string_view wanted = {},
                             const Variation* variation = nullptr);

/// Returns "#experiment/SEEDS/LENGTH/TEXT".
std::string sweep_link(const SweepPlan& plan);
/// Reads such a fragment, or an address that ends in one.
Result<SweepPlan> read_sweep_link(std::string_view link);

}  // namespace paxoscope
