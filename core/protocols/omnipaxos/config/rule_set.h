// The rules and optimizations of OmniPaxos that are enabled.
#pragma once

#include "omnipaxos/config/rules.h"
#include "replica/rule_set.h"

namespace paxoscope::omnipaxos::detail {

using RuleSet = paxoscope::detail::RuleSet<Switch, Optimization>;

}  // namespace paxoscope::omnipaxos::detail
