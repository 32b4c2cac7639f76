// Protocols describe their state and messages with the servers' letters, because they do not know the names.
// These functions rewrite such descriptions. `values` is as in with_server_names(): it protects users' keys
// and values.
#pragma once

#include <string>
#include <vector>

#include "view/observation.h"

namespace paxoscope {

/// Renames a server, a set of servers or a ballot. Any other value stays as it is.
FieldValue named_value(FieldValue value, const std::vector<std::string>& names);
void name_message(MessageView& message, const std::vector<std::string>& names, ServerSet values);
void name_note(NoteView& note, const std::vector<std::string>& names, ServerSet values);
/// Applies `seen.names` to all display text except that of `seen.event`.
void name_observation(Observation& seen, ServerSet values);

}  // namespace paxoscope
