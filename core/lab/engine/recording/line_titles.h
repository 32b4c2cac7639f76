// Headlines for the lines of a trace that bring none.
#pragma once

#include "engine/recording/server_history.h"
#include "engine/recording/server_names.h"
#include "view/timeline.h"

namespace paxoscope::traces {

/// Returns "Follower", "Old leader"…
std::string role_label(Role role);

/// Names the most important change in the state of the server called `name`. Returns "" if there is none.
std::string state_change(const std::string& name, const ServerState& before, const ServerState& after,
                         const ProtocolWords& words);
/// Describes a `state` line.
std::string state_title(const std::string& name, const ServerState& before, const ServerState& after,
                        const ProtocolWords& words);
/// Describes a `send`, `receive`, `hold` or `drop` line. `arrow` may be null.
std::string message_title(const TraceLine& line, const ArrowRecord* arrow, const TextPool& texts,
                          const ServerNames& names);
/// Describes an `ask` or `answer` line for the operation called `label`.
std::string operation_title(const TraceLine& line, const std::string& label, const TextPool& texts,
                            const ServerNames& names);
/// Describes a line of any other kind.
std::string plain_title(const TraceLine& line, const TextPool& texts, const ServerNames& names);

}  // namespace paxoscope::traces
