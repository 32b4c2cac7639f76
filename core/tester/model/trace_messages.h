// Turns a message of the program under test into a trace's `send` line.
#pragma once

#include "model/trace_logs.h"
#include "model/transcript.h"
#include "trace/trace_line.h"

namespace paxoscope::testing {

/// Returns the line without its time. A message that is `in_story` also gets its entries and its full name,
/// and is never drawn as a heartbeat.
traces::TraceLine traced_send(const Message& message, bool in_story, const Transcript& transcript,
                              const LogPlacer& placer, traces::TextPool& texts);

}  // namespace paxoscope::testing
