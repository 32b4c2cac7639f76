// Finds out when a run comes to rest if nobody acts, by playing a copy of it.
#pragma once

#include <cstdint>
#include <functional>

namespace paxoscope {

struct RunState;

/// Returns the last event that changes a server's role, or its log unless there are background clients. That
/// may be the current event. Failed campaigns are no change, and a cluster that keeps changing counts as at
/// rest after ten election timeouts.
///
/// `visit` sees the copy after each of its events. If it returns false, the search ends with UINT64_MAX.
uint64_t find_rest_event(RunState trial, const std::function<bool(RunState&)>& visit);

}  // namespace paxoscope
