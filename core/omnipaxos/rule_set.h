// Tells the protocol's code which rules and optimizations are enabled.
#pragma once

#include <cstdint>

#include "base/rules.h"
#include "omnipaxos/rules.h"

namespace paxoscope::omnipaxos::detail {

/// A lesson can disable a rule, to show the violation that it prevents. By default everything is enabled, so
/// a first reading can take `has` to be true, and skip the deliberate mistakes behind `is_disabled`.
struct RuleSet {
  SwitchSet switches = {};
  SwitchSet optimizations = {};

  [[nodiscard]] bool has(Switch rule) const { return on(switches, rule); }
  [[nodiscard]] bool has(Optimization optimization) const { return on(optimizations, optimization); }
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

}  // namespace paxoscope::omnipaxos::detail
