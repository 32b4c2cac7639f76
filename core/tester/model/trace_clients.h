// Turns the clients' events of a transcript into a trace's `ask` and `answer` lines.
#pragma once

#include <optional>
#include <vector>

#include "model/transcript.h"
#include "trace/trace_line.h"

namespace paxoscope::testing {

class ClientReporter {
 public:
  ClientReporter(const Transcript& transcript, traces::TextPool& texts);

  /// Returns the line for an event of type `invoked`, `answered` or `gave_up`, without its time. An operation
  /// ends with its first answer, even a late one, or else when its client gives up.
  std::optional<traces::TraceLine> report(EventIndex index);

 private:
  const Transcript& transcript_;
  traces::TextPool& texts_;
  std::vector<std::optional<EventIndex>> ends_;  ///< By operation: the event that ends it.
};

}  // namespace paxoscope::testing
