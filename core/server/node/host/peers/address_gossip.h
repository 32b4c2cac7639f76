// Spreads the addresses of servers that have moved, and follows them (address_book.h).
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/peers/address_book.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

class AddressGossip {
 public:
  AddressGossip(AddressBook book, Roster& roster, const PeerDialer& dialer, PeerNetwork& network,
                const LogSink& log, PathCounters& paths)
      : book_(std::move(book)),
        roster_(roster),
        dialer_(dialer),
        network_(network),
        log_(log),
        paths_(paths) {}

  /// Makes the first exchange due.
  void start(int64_t now_ms) { deadline_ms_ = now_ms; }
  /// Tells every peer the known moves, and changes the roster's address for peers that do not respond.
  /// `members` are those of the replica's configuration. Requires that the deadline has come.
  void exchange(ServerSet members, int64_t now_ms);
  /// Merges a peer's message. Returns true if contacts() has changed, and so must be stored.
  bool receive(std::string_view message);

  std::vector<raft::Contact> contacts() const { return book_.contacts(); }
  int64_t deadline_ms() const { return deadline_ms_; }

 private:
  AddressBook book_;
  Roster& roster_;
  const PeerDialer& dialer_;
  PeerNetwork& network_;
  const LogSink& log_;
  PathCounters& paths_;
  int64_t deadline_ms_ = kNoDeadline;
};

}  // namespace paxoscope::native
