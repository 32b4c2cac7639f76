// Describes one event of a recording for the views.
#pragma once

#include "engine/recording/event_store.h"

namespace paxoscope::traces {

/// Returns the servers as last reported after `event`, with the log entries in `window`.
Observation observe_recorded(const EventStore& store, uint64_t event, const LogWindow& window);
/// Describes one server that the store has, as observe_recorded() does.
ServerView describe_recorded_server(const EventStore& store, ServerId id, uint64_t event,
                                    const LogWindow& window);

}  // namespace paxoscope::traces
