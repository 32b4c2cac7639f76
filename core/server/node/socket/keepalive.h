// TCP keepalive for the connections that a server accepts.
#pragma once

#include "node/platform/system_calls.h"

namespace paxoscope::native {

/// With Linux's nine probes, the connection of a machine that has vanished is closed after 150 s. The
/// system's own setting would keep it for over two hours.
inline constexpr int kIncomingKeepaliveSeconds = 15;

inline void keep_incoming_alive(int socket) {
  platform::enable_keepalive(socket, kIncomingKeepaliveSeconds);
}

}  // namespace paxoscope::native
