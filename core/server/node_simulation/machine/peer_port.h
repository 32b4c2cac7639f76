// The simulator's counterpart of `Peers`: the real links of a server, on simulated sockets.
#pragma once

#include <cstdint>
#include <memory>

#include "node/links/peer_links.h"
#include "node_simulation/machine/process_context.h"

namespace paxoscope::native {
class Host;
}

namespace paxoscope::native::sim {

class PeerPort {
 public:
  PeerPort(const ProcessContext& process, const Rng& random, size_t max_queued_bytes);

  PeerNetwork& network() { return links_; }
  /// Accepts connections, and passes what arrives to `host`.
  void listen(uint16_t port, Host& host);

 private:
  class Outgoing;
  class Incoming;

  LinkContext link_context(size_t max_queued_bytes);
  SocketHandler* accept(SocketId socket);

  const ProcessContext& process_;
  Rng random_;
  Host* host_ = nullptr;
  PeerLinks links_;
};

}  // namespace paxoscope::native::sim
