// The settings of one replica of Viewstamped Replication.
#pragma once

#include <cstdint>

#include "replica/line_tracer.h"
#include "replica/rule_set.h"
#include "vr/rules.h"

namespace paxoscope::vr {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  bool disks = true;             ///< If false, a crash loses everything but the incarnation number (V7).
  bool leads_first = false;      ///< On its first start, the replica changes to the first view that it leads.
  uint32_t silence_ticks = 100;  ///< The view-change timeout, for a silent primary or a slow view change.
  uint32_t resend_ticks = 250;
  SwitchSet switches = {};
  bool explain = false;   ///< Keep notes on the rules that act, for Vr::take_notes().
  LineTracer lines = {};  ///< Receives executed pseudo-code lines until Vr::trace_lines() replaces it.
  SwitchSet optimizations = {};

  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
  bool uses(Optimization which) const { return optimizations.on(static_cast<uint8_t>(which)); }
};

namespace detail {

using RuleSet = paxoscope::detail::RuleSet<Switch, Optimization>;

}  // namespace detail
}  // namespace paxoscope::vr
