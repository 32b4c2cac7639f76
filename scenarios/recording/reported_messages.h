// Labels for the messages of a recording. A trace gives only a message's type, family, epoch and value.
#pragma once

#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope::traces {

/// Sets the arrow's traits and brief from its type, family and epoch.
void complete_reported_arrow(ArrowRecord& arrow, const ProtocolWords& words);

/// Sets the traits, summary, detail, brief and fencing epoch of the arrow's message. `view.value` must be
/// set.
void describe_reported_message(const ArrowRecord& arrow, const ProtocolWords& words, MessageView& view);

}  // namespace paxoscope::traces
