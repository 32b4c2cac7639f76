// Converts between typed trace events and the form in which they travel from a server to a watcher.
#pragma once

#include <vector>

#include "node/live/watch_protocol.h"
#include "trace/trace_line.h"

namespace paxoscope::native {

/// Returns an event that the watcher itself reports about a server. It must refer to no text.
ReportedEvent observed_event(const traces::TraceLine& event, int64_t time_us);

/// Returns LineKind::other if the event is malformed or its kind is unknown.
traces::LineKind kind_of(const ReportedEvent& event);

/// Turns a send into a late send. A send that cannot be decoded loses its details.
void mark_as_late(ReportedEvent& send);

/// Lists the members and their addresses in a header.
void add_members(const std::vector<ServerAddress>& members, traces::TraceHeader& header,
                 traces::TextPool& texts);

}  // namespace paxoscope::native
