// Finds names in a trace that were evidently meant as names that the checks read. Ignoring such a name, as
// the reader does with other unknown names, would give a verdict on a different run.
#pragma once

#include "base/json_parser.h"
#include "base/result.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Each of these takes a line that has been decoded, and fails with the spelling to use.
Result<void> check_header_spelling(const JsonValue& header);
Result<void> check_event_spelling(const JsonValue& event, LineKind kind);

}  // namespace paxoscope::traces
