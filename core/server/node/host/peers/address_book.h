// Finds servers that have moved to another address, by gossip (raft/gossip.h).
//
// Only a server that has moved announces its address. The others may deliberately know a server under another
// address than the one it listens on, such as that of a proxy, so an announcement is followed only while the
// known address does not work.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/address.h"
#include "raft/gossip.h"

namespace paxoscope::native {

class AddressBook {
 public:
  static constexpr int64_t kGossipIntervalMs = 200;
  static constexpr int64_t kGraceMs = 400;    ///< How long a known address may fail before it is replaced.
  static constexpr int64_t kTrialMs = 3'000;  ///< How long a replacement is tried.

  /// `stored` is what contacts() returned before the restart. `moved` is true if the server had another
  /// address than `own` then.
  AddressBook(const ServerAddress& own, bool moved, const std::vector<raft::Contact>& stored);

  /// Returns the announcements of all servers that are known to have moved, which must survive a restart.
  std::vector<raft::Contact> contacts() const;
  /// Returns the message for the other servers, or an empty string if no server has moved.
  std::string gossip() const;
  /// Merges another server's message. Returns true if contacts() changed.
  bool receive(std::string_view message);
  /// Returns the address to try instead of `current`, if there is one. Call it regularly for every peer.
  std::optional<ServerAddress> reroute(const ServerAddress& current, bool reachable, int64_t now_ms);

 private:
  struct Route {
    int64_t keep_until_ms = 0;
    std::optional<ServerAddress> fallback;  ///< The replaced address, until the replacement has worked.
  };

  raft::Gossip gossip_;
  std::map<ServerId, Route> routes_;
};

}  // namespace paxoscope::native
