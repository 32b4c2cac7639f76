// What a server knows about itself and its cluster, apart from the replica's state.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/types.h"
#include "node/address.h"

namespace paxoscope::native {

/// Stored in the same WAL records as the replica's state, and sent to a server that joins.
struct Identity {
  struct Server {
    ServerAddress address;
    uint64_t folder = 0;  ///< The random ID of its data directory, or 0 if it has never been met.
  };

  ServerId id = 0;
  std::string protocol;
  uint64_t cluster = 0;
  uint64_t folder = 0;          ///< The random ID of this server's data directory.
  uint32_t incarnation = 0;     ///< The number of starts.
  ServerSet first = 0;          ///< The founding members.
  ServerSet wanted = 0;         ///< The servers that are to be members, according to the applied log.
  LogIndex positions_from = 0;  ///< Added to a log index to get the state machine's position.
  std::vector<Server> servers;  ///< Every server that the cluster has ever had, ascending by ID.

  Server* find(ServerId server) {
    for (Server& one : servers)
      if (one.address.id == server) return &one;
    return nullptr;
  }
  const Server* find(ServerId server) const { return const_cast<Identity*>(this)->find(server); }
};
template <class A>
void fields(A& a, Identity::Server& m) {
  a(m.address, m.folder);
}
template <class A>
void fields(A& a, Identity& m) {
  a.id(m.id)(m.protocol, m.cluster, m.folder, m.incarnation, m.first, m.wanted, m.positions_from, m.servers);
}

}  // namespace paxoscope::native
