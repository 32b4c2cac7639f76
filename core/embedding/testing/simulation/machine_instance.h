// One instance of the user's state machine.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "testing/state_machine_test.h"

namespace paxoscope::simulation {

/// The parts of a snapshot, none of which is empty.
using SavedState = std::vector<std::string>;

/// Reads `parts` to their end, and appends them to `state`. Fails if they break the contract of Parts.
Result<void> read_all(Parts& parts, SavedState& state);
/// Returns parts that give `state`.
std::unique_ptr<Parts> parts_from(SavedState state);

/// What the test can see of a state, apart from operator==.
struct ObservedState {
  SavedState snapshot = {};
  StateDescription rows = {};
};

struct InstanceClock {
  int64_t start_us = 0;
  int64_t per_index_us = 0;  ///< How far the clock advances with each index of the log.
};

/// Each call runs with this instance's own wall clock. An error, which may stand for an exception, begins
/// with the name of the user's function.
class MachineInstance {
 public:
  /// Instances with different numbers have different clocks.
  MachineInstance(const detail::TestedApplication& application, uint64_t number);

  [[nodiscard]] Result<bool> is_well_formed(std::string_view entry) const;
  Result<std::string> apply(LogIndex index, std::string_view entry);
  /// Takes a snapshot, and reads it at once.
  Result<SavedState> save();
  /// Takes a snapshot, calls `meanwhile`, and reads it then. With `reads_first_part`, one part is read
  /// before.
  Result<SavedState> save_around(bool reads_first_part, const std::function<void()>& meanwhile);
  Result<void> restore(const SavedState& state);
  [[nodiscard]] Result<StateDescription> describe() const;
  /// Takes a snapshot, and describes the state.
  Result<ObservedState> observe();
  /// Returns what the user's invariant finds wrong, or an empty string.
  [[nodiscard]] std::string check_invariant() const;
  /// Returns nothing if the user's type has no operator==.
  [[nodiscard]] std::optional<bool> equals(const MachineInstance& other) const {
    return machine_->equals(*other.machine_);
  }

 private:
  std::unique_ptr<detail::TestedMachine> machine_;
  InstanceClock clock_;
};

}  // namespace paxoscope::simulation
