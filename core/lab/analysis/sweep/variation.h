// Changes one setting of a sweep, so that its results can be shown as a curve.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/placed_actions.h"

namespace paxoscope {

inline constexpr size_t kMaxVariations = 50;

/// One point of the curve.
struct Variation {
  enum class Setting : uint8_t { election_timeout, latency, loss, servers, action };

  Setting setting = Setting::election_timeout;
  /// In microseconds, permille or servers. For an action, it is the time since the previous one.
  int64_t value = 0;
  size_t action = 0;  ///< With Setting::action: its PlacedAction::number.

  bool operator==(const Variation&) const = default;
  /// The user's clients were made for one timeout and one cluster, and would measure others badly.
  [[nodiscard]] bool needs_standard_clients() const {
    return setting == Setting::election_timeout || setting == Setting::servers;
  }
};

/// Reads "election_timeout=25ms,50ms". The result is ascending by value, without repeats.
Result<std::vector<Variation>> parse_variations(std::string_view text);
/// These two return the parts of that text: "election_timeout" and "25ms".
std::string variation_name(const Variation& variation);
std::string variation_value_text(const Variation& variation);
/// The same for a spreadsheet: "election_timeout_ms" and "25".
std::string variation_column(const Variation& variation);
std::string variation_cell(const Variation& variation);

/// Returns "election timeout" or "time before action 2".
std::string variation_title(const Variation& variation);
/// Returns "25 ms", "2.5%" or "5".
std::string variation_label(const Variation& variation);

/// Returns each setting of the experiment that can be varied, with its present value.
std::vector<Variation> variable_settings(const WorldConfig& world, const PlacedActions& actions);
/// Returns about six telling values, ascending. One of them is `own`.
std::vector<Variation> variations_around(const Variation& own, const WorldConfig& world);

/// Changes the setup, and adapts the actions to it. An action's `time_us` becomes an estimate that errs on
/// the late side.
Result<void> apply_variation(const Variation& variation, WorldConfig& world, PlacedActions& actions);

/// Returns a varied sweep's scenario for one seed, in which all actions come up to one election timeout
/// later. Otherwise each point of the curve would show just one moment of a heartbeat round. `edited_source`
/// is empty.
Scenario with_phase_of_seed(Scenario scenario, uint64_t seed);

}  // namespace paxoscope
