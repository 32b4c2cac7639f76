// The fuzzer's message-by-message schedules around a change of leader, for any replicated log.
#pragma once

#include <cstdint>

#include "swarm/controlled_network.h"

namespace paxoscope {

/// A write reaches a bare quorum, and some of its members restart before they learn the outcome. A quorum
/// that barely overlaps the first then elects a leader, perhaps before those members have recovered. This
/// tests what a server must remember across a restart, and what it may do until it does.
void restart_quorum(uint64_t draw, ControlledNetwork& network);

/// Leaders take turns. Each is elected by a bare quorum and appends entries that reach only a minority, so
/// that the logs diverge. A disk may stall at any step of a takeover, which tests what a server counts as
/// durable while its log is being replaced.
void rotate_leaders(uint64_t draw, ControlledNetwork& network);

}  // namespace paxoscope
