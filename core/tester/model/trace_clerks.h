// The lines of a trace that show the key/value lab's Clerks.
#pragma once

#include <optional>

#include "model/transcript.h"
#include "trace/trace_line.h"

namespace paxoscope::testing {

/// Returns the line for an operation's or a call's event, if it has one. An operation is shown at the server
/// that its Clerk called last.
std::optional<traces::TraceLine> traced_clerk_event(const Transcript& transcript, const Event& event,
                                                    traces::TextPool& texts);

}  // namespace paxoscope::testing
