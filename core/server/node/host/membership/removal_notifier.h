// Tells removed servers to exit.
//
// Even a leader may have been deposed without knowing it, and have missed that a server was added again. So
// it admits the server's connection, completes a read, and only then refuses that same connection. The server
// was therefore not a member at some moment after its process started.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"

namespace paxoscope::native {

class RemovalNotifier {
 public:
  /// Performs a linearizable read.
  using Read = std::function<void(NodeCore::Done)>;

  RemovalNotifier(Read read, PeerNetwork& network, HostRuntime& runtime, PathCounters& paths)
      : read_(std::move(read)), network_(network), runtime_(runtime), paths_(paths) {}

  /// Called in each round before reads are answered, with MembershipReconciler::removed().
  void advance(ServerSet removed, int64_t now_ms);
  /// Reports a new connection from `peer`, for which a read that has already begun proves nothing.
  void peer_admitted(ServerId peer) { confirming_ &= ~server_bit(peer); }
  [[nodiscard]] bool is_removed(ServerId peer) const { return contains(removed_, peer); }

 private:
  void read_ended(bool succeeded);

  Read read_;
  PeerNetwork& network_;
  HostRuntime& runtime_;
  PathCounters& paths_;
  ServerSet removed_ = 0;
  ServerSet confirming_ = 0;             ///< The servers whose connection is older than the open read.
  int64_t next_read_ms_ = kImmediately;  ///< kNoDeadline while a read is open.
};

}  // namespace paxoscope::native
