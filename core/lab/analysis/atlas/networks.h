// Enumerates the networks of a small cluster. The simulator's own tests use it too, so it needs no library.
#pragma once

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <vector>

namespace paxoscope::atlas {

/// Bit `link_bit(from, to)` is set if that direction works. Servers count from 0, and 0 is the first leader.
struct Network {
  uint32_t servers = 0;  ///< At most 5.
  uint32_t links = 0;

  [[nodiscard]] uint32_t link_bit(uint32_t from, uint32_t to) const {
    return 1U << (from * (servers - 1) + to - (to > from ? 1 : 0));
  }
  [[nodiscard]] bool is_up(uint32_t from, uint32_t to) const {
    return from != to && (links & link_bit(from, to)) != 0;
  }
  /// Returns whether each link works in both directions or in neither.
  [[nodiscard]] bool is_two_way() const {
    for (uint32_t from = 0; from < servers; ++from)
      for (uint32_t to = 0; to < from; ++to)
        if (is_up(from, to) != is_up(to, from)) return false;
    return true;
  }
  /// Returns whether some server has two-way links to a majority.
  [[nodiscard]] bool has_quorum() const {
    for (uint32_t hub = 0; hub < servers; ++hub) {
      uint32_t reached = 1;
      for (uint32_t peer = 0; peer < servers; ++peer) reached += is_up(hub, peer) && is_up(peer, hub) ? 1 : 0;
      if (reached > servers / 2) return true;
    }
    return false;
  }
  [[nodiscard]] uint32_t renamed(const std::vector<uint32_t>& names) const {
    uint32_t result = 0;
    for (uint32_t from = 0; from < servers; ++from)
      for (uint32_t to = 0; to < servers; ++to)
        if (is_up(from, to)) result |= link_bit(names[from], names[to]);
    return result;
  }
};

/// Returns one network from each class that renaming gives. The first `fixed` servers keep their names.
/// `keeps` selects networks by a property that does not depend on the names; null selects all.
inline std::vector<Network> all_networks(uint32_t servers, uint32_t fixed = 1,
                                         bool (*keeps)(const Network&) = nullptr) {
  std::vector<Network> networks;
  std::vector<bool> is_seen(size_t{1} << servers * (servers - 1));
  std::vector<uint32_t> names(servers);
  std::iota(names.begin(), names.end(), 0);
  for (Network network{servers, 0}; network.links < is_seen.size(); ++network.links) {
    if (is_seen[network.links] || (keeps != nullptr && !keeps(network))) continue;
    networks.push_back(network);
    for (bool more = true; more; more = std::next_permutation(names.begin() + fixed, names.end()))
      is_seen[network.renamed(names)] = true;
  }
  return networks;
}

}  // namespace paxoscope::atlas
