// Checks the invariants that a protocol and its kind add to the built-in ones.
#pragma once

#include <string>
#include <vector>

#include "base/hash.h"
#include "replica/protocol_info.h"

namespace paxoscope {

class World;  // world/world.h

/// A value: copy it with the simulator that it watches.
class AddedInvariants {
 public:
  struct Failure {
    const InvariantInfo* invariant;
    std::string text;
  };

  explicit AddedInvariants(const ProtocolInfo& protocol);

  bool empty() const { return states_.empty(); }
  /// Returns the invariants that fail for the first time in the simulator's current state.
  std::vector<Failure> check(const World& world);
  void add_to(Hasher& hasher) const;

 private:
  struct State {
    const InvariantInfo* invariant;
    InvariantMemory memory = {};
    bool failed = false;
  };

  std::vector<State> states_;
};

/// Returns the kind's own invariants, followed by the protocol's.
std::vector<const InvariantInfo*> added_invariants(const ProtocolInfo& protocol);

}  // namespace paxoscope
