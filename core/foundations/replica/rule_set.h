// Tells a protocol's code which rules and optimizations are enabled.
#pragma once

#include <cstdint>

#include "base/rules.h"

namespace paxoscope::detail {

/// The simulator can disable a rule, to show the violation that it prevents. By default everything is
/// enabled, so a first reading can take `has` to be true, and skip the deliberate mistakes behind
/// `is_disabled`.
template <class Switch, class Optimization>
struct RuleSet {
  SwitchSet switches = {};
  SwitchSet optimizations = {};

  [[nodiscard]] bool has(Switch rule) const { return switches.on(static_cast<uint8_t>(rule)); }
  [[nodiscard]] bool has(Optimization which) const { return optimizations.on(static_cast<uint8_t>(which)); }
  [[nodiscard]] bool is_disabled(Switch rule) const { return !has(rule); }
  [[nodiscard]] bool has_every_rule() const { return switches.bits() == 0; }

  /// Returns this set with `rule` enabled.
  [[nodiscard]] RuleSet with(Switch rule) const {
    RuleSet result{{}, optimizations};
    for (uint8_t other = 0; other < static_cast<uint8_t>(Switch::count); ++other)
      if (other != static_cast<uint8_t>(rule) && !switches.on(other)) result.switches.turn_off(other);
    return result;
  }
};

}  // namespace paxoscope::detail
