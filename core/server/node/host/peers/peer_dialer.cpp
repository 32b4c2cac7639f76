#include "node/host/peers/peer_dialer.h"

#include <vector>

#include "base/assert.h"

namespace paxoscope::native {

bool may_dial(const NodeOptions& options, bool uses_tls, const ServerAddress& address) {
  return uses_tls || !options.require_tls || is_loopback(address.host);
}

void PeerDialer::start() {
  PAXO_ASSERT(state_ == State::silent && strangers_.empty());
  state_ = State::dialing;
  dial();
}

void PeerDialer::roster_changed() {
  std::erase_if(strangers_, [this](const auto& stranger) {
    const Identity::Server* known = roster_.find(stranger.first);
    // The log has given the stranger's ID to another server.
    if (known != nullptr && known->folder != stranger.second.folder) network_.hang_up(stranger.first);
    return known != nullptr;
  });
  if (state_ == State::dialing) dial();
}

bool PeerDialer::dial_stranger(const Hello& hello) {
  PAXO_ASSERT(hello.id != 0 && roster_.find(hello.id) == nullptr);
  if (state_ != State::dialing || !may_dial(hello.address)) return false;
  strangers_[hello.id] = {{hello.id, hello.address.host, hello.address.port}, hello.folder};
  dial();
  return true;
}

bool PeerDialer::may_dial(const ServerAddress& address) const {
  return native::may_dial(options_, uses_tls_, address);
}

void PeerDialer::dial() {
  const Identity& identity = roster_.identity();
  Hello hello;
  hello.cluster = identity.cluster;
  hello.protocol = identity.protocol;
  hello.id = identity.id;
  hello.folder = identity.folder;
  hello.address = roster_.own_address();
  std::vector<ServerAddress> addresses;
  addresses.reserve(identity.servers.size() + strangers_.size());
  // A peer with other options may have let a server join at an address that this one must not use.
  for (const Identity::Server& server : identity.servers)
    if (may_dial(server.address)) addresses.push_back(server.address);
  for (const auto& [id, stranger] : strangers_) addresses.push_back(stranger.address);
  network_.connect(hello, addresses);
}

}  // namespace paxoscope::native
