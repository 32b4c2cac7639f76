// Headlines for the lines of a trace that bring none.
#pragma once

#include "scenarios/recording/server_history.h"
#include "view/timeline.h"

namespace paxoscope::traces {

/// Returns "Follower", "Old leader"…
std::string role_label(Role role);

/// Names the most important change in a server's state.
std::string state_title(ServerId server, const ServerState& before, const ServerState& after,
                        const ProtocolWords& words);
/// Describes a `send`, `receive` or `drop` line. `arrow` may be null.
std::string message_title(const TraceLine& line, const ArrowRecord* arrow, const TextPool& texts);
/// Describes an `ask` or `answer` line for the operation called `label`.
std::string operation_title(const TraceLine& line, const std::string& label, const TextPool& texts);
/// Describes a line of any other kind.
std::string plain_title(const TraceLine& line, const TextPool& texts);

}  // namespace paxoscope::traces
