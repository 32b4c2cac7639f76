// Watches a server's variable or entry in a recording. The targets are those of run/watchpoint.h.
#pragma once

#include <string>
#include <vector>

#include "engine/recording/event_store.h"

namespace paxoscope::traces {

/// Returns the names of the variables that the server has reported.
std::vector<std::string> watchable_names(const EventStore& store, ServerId server);
/// Returns the value that `watch` names, as text. It is empty while there is no such thing.
std::string recorded_value(const EventStore& store, const Stop& watch, uint64_t event);
bool has_watched_change(const EventStore& store, const Stop& watch, uint64_t event);

}  // namespace paxoscope::traces
