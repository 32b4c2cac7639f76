// Changes the iteration order of the user's unordered containers. State machines that get the same entries
// have the same order until one restores a snapshot, so an apply() that depends on the order would otherwise
// look like a faulty snapshot.
#pragma once

#include "base/rng.h"

namespace paxoscope::simulation {

/// While it exists, an insertion into a std::unordered_map or std::unordered_set on this thread may rehash
/// the container, as `random` decides. That works with libstdc++ on 64-bit Linux, and has no effect
/// elsewhere.
class ShuffledHashOrder {
 public:
  /// With null, the containers behave as usual.
  explicit ShuffledHashOrder(Rng* random);
  ShuffledHashOrder(const ShuffledHashOrder&) = delete;
  ShuffledHashOrder& operator=(const ShuffledHashOrder&) = delete;
  ~ShuffledHashOrder();
};

}  // namespace paxoscope::simulation
