// Changes the iteration order of the user's unordered containers. State machines that get the same entries
// have the same order until one restores a snapshot, so an apply() that depends on the order would otherwise
// look like a faulty snapshot.
#pragma once

#include <cstdint>

#include "base/rng.h"

namespace paxoscope::simulation {

/// Decides the order of one state machine's containers, and counts the insertions into them.
struct HashShuffler {
  explicit HashShuffler(uint64_t seed) : random(seed) {}

  /// Returns whether a container has stopped growing at two elements. No rehash changes their order.
  [[nodiscard]] bool has_pair() const { return second_insertions > third_insertions; }

  Rng random;
  uint64_t insertions = 0;
  uint64_t second_insertions = 0, third_insertions = 0;  ///< Into a container with one element, and with two.
};

/// While it exists, an insertion into a std::unordered_map or std::unordered_set on this thread may rehash
/// the container, as `shuffler` decides. That works with libstdc++ on 64-bit Linux, and has no effect
/// elsewhere.
class ShuffledHashOrder {
 public:
  /// With null, the containers behave as usual.
  explicit ShuffledHashOrder(HashShuffler* shuffler);
  ShuffledHashOrder(const ShuffledHashOrder&) = delete;
  ShuffledHashOrder& operator=(const ShuffledHashOrder&) = delete;
  ~ShuffledHashOrder();
};

/// Returns whether ShuffledHashOrder has an effect in this program.
bool can_shuffle_hash_order();

}  // namespace paxoscope::simulation
