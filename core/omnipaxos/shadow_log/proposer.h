// The name under which releases have offered the shadow log. Read shadow_log/shadow_log.h instead.
#pragma once

#include "omnipaxos/shadow_log/shadow_log.h"

namespace paxoscope::omnipaxos {

template <class T>
using Proposer = ShadowLog<T>;

}  // namespace paxoscope::omnipaxos
