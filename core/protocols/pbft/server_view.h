// What the user sees of a PBFT server: its role, variables, log and certificates.
#pragma once

#include "pbft/server.h"
#include "view/observation.h"

namespace paxoscope::pbft {

/// Describes a server that is down, from its disk.
void describe_storage(const Storage& storage, const LogWindow& window, ServerView& view);
void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view);

}  // namespace paxoscope::pbft
