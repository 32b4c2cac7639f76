// How many Byzantine servers a fuzzed cluster has.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/result.h"

namespace paxoscope {

/// A number of liars, either fixed or relative to the number f that the cluster tolerates.
struct LiarCount {
  bool adds_tolerated = false;
  uint32_t number = 0;

  uint32_t resolve(uint32_t tolerated) const { return number + (adds_tolerated ? tolerated : 0); }
  bool operator==(const LiarCount&) const = default;
};

/// Reads "2", "f" or "f+1".
Result<LiarCount> parse_liar_count(std::string_view text);

/// Returns f for a protocol that signs its messages and has the default ByzantineOptions.
constexpr uint32_t tolerated_liars(uint32_t servers, uint32_t servers_per_liar) {
  return (servers - 1) / servers_per_liar;
}
/// Returns f for a protocol that needs 3f + 1 servers.
constexpr uint32_t tolerated_liars(uint32_t servers) {
  return tolerated_liars(servers, 3);
}

}  // namespace paxoscope
