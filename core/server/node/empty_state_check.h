// Keeps a state machine that has applied a log from being given that log again.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "base/hash.h"
#include "base/result.h"
#include "node/storage.h"

namespace paxoscope::detail {

/// A member of every StateMachine. It remembers the state at the machine's first start, which is the empty
/// one, so a machine that the program has cleared since may start again.
class EmptyStateCheck {
 public:
  /// Fails if `machine` has been started before, and has another state now than it had then.
  template <class Machine>
  static Result<void> check(Machine& machine) {
    std::string state;
    if (const std::unique_ptr<Parts> parts = machine.snapshot())
      for (std::string part = parts->next(); !part.empty(); part = parts->next()) state += part;
    std::optional<uint64_t>& empty_hash = machine.empty_state_check_.empty_hash_;
    if (!empty_hash) empty_hash = hash_of(state);
    if (*empty_hash == hash_of(state)) return {};
    return fail(
        "this state machine has already applied entries, and the stored log would be applied to it again; "
        "start the server with a new state machine");
  }

 private:
  std::optional<uint64_t> empty_hash_;
};

}  // namespace paxoscope::detail
