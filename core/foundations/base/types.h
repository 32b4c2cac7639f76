// The numbers everyone speaks of. An index, a count and a length are different kinds of number; the names say which.
#pragma once

#include <bit>
#include <cstdint>
#include <vector>

namespace paxoscope {

/// Names a server: 1, 2, 3… (0 = none). On screen A, B, C…; ids may have gaps.
using ServerId = uint32_t;

/// Position in a replicated log, 1-based. 0 means "before the first entry"; a decided index of 0 = nothing decided.
using LogIndex = uint64_t;

/// Virtual time or a duration in microseconds.
using TimeUs = int64_t;

/// Configuration number, 1-based; rises by one with every reconfiguration.
using ConfigurationId = uint32_t;

/// So many servers run at a time: the members of a cluster, or all servers of a simulated world, whose ids are 1..kMaxServers.
inline constexpr uint32_t kMaxServers = 16;

/// The last id of a cluster: each server that joins gets one that nobody has had.
inline constexpr ServerId kMaxServerId = 64;

/// A set of servers as a bit mask: bit (id - 1).
using ServerSet = uint64_t;

/// The simulator gives the addresses up to this one to the twins of Byzantine servers (base/address.h).
inline constexpr ServerId kLastTwinAddress = kMaxServerId + kMaxServers;

/// A twin has its server's bit, so a set counts identities. Neither 0 nor a client's address is in any set.
constexpr ServerSet server_bit(ServerId id) { return id - 1 < kLastTwinAddress ? ServerSet{1} << ((id - 1) % kMaxServerId) : 0; }
constexpr bool contains(ServerSet set, ServerId id) { return (set & server_bit(id)) != 0; }
constexpr uint32_t count_of(ServerSet set) { return static_cast<uint32_t>(std::popcount(set)); }
/// The lowest id of a set; 0: it is empty.
constexpr ServerId first_of(ServerSet set) { return set == 0 ? 0 : static_cast<ServerId>(std::countr_zero(set)) + 1; }
/// So many servers of the set have lower ids.
constexpr uint32_t place_in(ServerSet set, ServerId id) { return count_of(set & (server_bit(id) - 1)); }

/// What servers_in() gives.
struct ServerRange {
  struct Iterator {
    ServerSet left;
    constexpr ServerId operator*() const { return first_of(left); }
    constexpr Iterator& operator++() {
      left &= left - 1;
      return *this;
    }
    constexpr bool operator==(const Iterator&) const = default;
  };
  ServerSet set;
  constexpr Iterator begin() const { return {set}; }
  constexpr Iterator end() const { return {0}; }
};
/// `for (ServerId id : servers_in(set))`: in ascending order.
constexpr ServerRange servers_in(ServerSet set) { return {set}; }

inline ServerSet set_of(const std::vector<ServerId>& servers) {
  ServerSet set = 0;
  for (ServerId id : servers) set |= server_bit(id);
  return set;
}

}  // namespace paxoscope
