// An instance of the user's state machine whose unordered containers have an iteration order of their own.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "testing/simulation/hash_order.h"
#include "testing/simulation/machine_instance.h"

namespace paxoscope::simulation {

/// All of these instances have the same clock, so that they differ in nothing but the order.
class ShuffledInstance {
 public:
  /// With the seed 0, the containers have their usual order.
  ShuffledInstance(const detail::TestedApplication& application, uint64_t seed)
      : shuffles_(seed != 0), shuffler_(seed), instance_(create(application)) {
    // A container that only the constructor fills, such as a table of constants, is no part of the state.
    shuffler_.second_insertions = shuffler_.third_insertions = 0;
  }

  std::string apply(LogIndex index, std::string_view entry) {
    const ShuffledHashOrder order = shuffle();
    return instance_.apply(index, entry).value_or("(apply() failed)");
  }
  Result<void> restore(const SavedState& state) {
    const ShuffledHashOrder order = shuffle();
    return instance_.restore(state);
  }
  /// Returns no parts if snapshot() fails.
  SavedState save() {
    const ShuffledHashOrder order = shuffle();
    return instance_.save().value_or(SavedState());
  }

  /// Calls through this reference shuffle nothing.
  MachineInstance& instance() { return instance_; }
  [[nodiscard]] const HashShuffler& shuffler() const { return shuffler_; }

 private:
  ShuffledHashOrder shuffle() { return ShuffledHashOrder(shuffles_ ? &shuffler_ : nullptr); }
  MachineInstance create(const detail::TestedApplication& application) {
    const ShuffledHashOrder order = shuffle();
    return {application, 0};
  }

  bool shuffles_;
  HashShuffler shuffler_;
  MachineInstance instance_;
};

}  // namespace paxoscope::simulation
