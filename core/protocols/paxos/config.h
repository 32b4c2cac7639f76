// The settings of one server of single-decree Paxos.
#pragma once

#include <cstdint>

#include "paxos/rules.h"
#include "replica/line_tracer.h"
#include "replica/options.h"
#include "replica/rule_set.h"

namespace paxoscope::paxos {

struct Config {
  ServerId id = 0;
  ServerSet members = 0;
  Roles roles;
  uint32_t promises = 0;        ///< The size of a phase 1 quorum. It must intersect every phase 2 quorum.
  uint32_t accepts = 0;         ///< The size of a phase 2 quorum.
  uint32_t resend_ticks = 250;  ///< How long a proposer waits for replies.
  uint32_t retry_ticks = 50;    ///< The limit of a refused proposer's first backoff.
  uint64_t seed = 0;
  SwitchSet switches = {};
  bool explain = false;  ///< Keep notes on the rules that act, for Paxos::take_notes().
  LineTracer lines = {};
  SwitchSet optimizations = {};

  ServerSet acceptors() const { return members & roles.acceptors; }
  bool on(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
  bool uses(Optimization which) const { return optimizations.on(static_cast<uint8_t>(which)); }
};

namespace detail {

using RuleSet = paxoscope::detail::RuleSet<Switch, Optimization>;

}  // namespace detail
}  // namespace paxoscope::paxos
