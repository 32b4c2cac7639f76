// Labels for the messages of a recording. A trace gives only a message's type, family, epoch and value.
#pragma once

#include "replica/protocol_info.h"
#include "view/observation.h"
#include "view/timeline.h"

namespace paxoscope::traces {

/// Returns "held for 640 ms", or "held back" for a held message that never arrives.
std::string held_text(const ArrowRecord& arrow);

/// Sets the arrow's traits and brief from its type, family and epoch. `protocol` is null unless the trace is
/// of one of ours.
void complete_reported_arrow(ArrowRecord& arrow, const ProtocolInfo* protocol, const ProtocolWords& words);

/// Labels the arrow with `value` instead of its epoch, if that is short and can stand alone, as
/// "entries 7–8" can.
void use_value_as_brief(ArrowRecord& arrow, const std::string& value);

/// Sets the traits, summary, detail, brief and fencing epoch of the arrow's message. `view.value` must be
/// set.
void describe_reported_message(const ArrowRecord& arrow, const ProtocolInfo* protocol,
                               const ProtocolWords& words, MessageView& view);

}  // namespace paxoscope::traces
