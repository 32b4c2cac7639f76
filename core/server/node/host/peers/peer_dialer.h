// Decides which servers this one connects to.
#pragma once

#include <cstdint>
#include <map>

#include "node/host/common/hello.h"
#include "node/host/common/ports.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

/// Returns whether the options allow a connection to `address`.
bool may_dial(const NodeOptions& options, bool uses_tls, const ServerAddress& address);

class PeerDialer {
 public:
  enum class State : uint8_t {
    /// Peers hold a server to the data directory that it names, so it stays silent until that is durable.
    silent,
    dialing,
  };

  PeerDialer(const Roster& roster, const NodeOptions& options, bool uses_tls, PeerNetwork& network)
      : roster_(roster), options_(options), uses_tls_(uses_tls), network_(network) {}

  /// Connects to every known server that it may dial. Requires the state `silent`.
  void start();
  /// Follows a change of the roster's servers or addresses.
  void roster_changed();
  /// Also connects to the sender of `hello`, whose join this server has not applied yet. Returns false if it
  /// may not. A stranger stays out of the roster, because the IDs of later servers are computed from that.
  bool dial_stranger(const Hello& hello);

  State state() const { return state_; }
  bool may_dial(const ServerAddress& address) const;

 private:
  void dial();

  const Roster& roster_;
  const NodeOptions& options_;
  bool uses_tls_;
  PeerNetwork& network_;
  State state_ = State::silent;
  std::map<ServerId, Identity::Server> strangers_;
};

}  // namespace paxoscope::native
