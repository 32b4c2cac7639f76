// Works out how the acceptors reply to typed messages.
#pragma once

#include "solve/typed_servers.h"

namespace paxoscope::solve::servers {

/// Returns whether the text lists messages, or has an acceptor that rejects one.
bool has_replies(const TypedServers& typed);
void answer_replies(const TypedServers& typed, Answer& answer);

}  // namespace paxoscope::solve::servers
