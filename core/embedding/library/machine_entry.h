// What a MachineDriver replicates and stores: encoded commands, and snapshots of a StateMachine.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/types.h"
#include "storage/state_of.h"

namespace paxoscope {
namespace omnipaxos {

/// The entry type of every MachineDriver, whatever its commands are.
struct MachineEntry {
  ServerId proposer = 0;  ///< The server that needs the reply. It is 0 for a read, which has no command.
  std::string command = {};
};
template <class A>
void fields(A& a, MachineEntry& m) {
  a(m.proposer, m.command);
}

namespace detail {

/// What StateMachine::snapshot() gave after the entry at `index`.
struct MachineImage {
  LogIndex index = 0;
  std::vector<std::string> parts = {};
};
template <class A>
void fields(A& a, MachineImage& m) {
  a(m.index, m.parts);
}

struct IndexedMachineEntry {
  LogIndex index = 0;
  MachineEntry entry = {};
};
template <class A>
void fields(A& a, IndexedMachineEntry& m) {
  a(m.index, m.entry);
}

/// The protocol may need the state at any decided index, but only the application can compute one. So a state
/// is the latest image, if there is one, and the commands after it.
struct MachineState {
  std::shared_ptr<const MachineImage> image = {};
  std::vector<IndexedMachineEntry> later = {};
};
template <class A>
void fields(A& a, MachineState& m) {
  a(m.image, m.later);
}

}  // namespace detail
}  // namespace omnipaxos

template <>
struct StateOf<omnipaxos::MachineEntry> {
  static constexpr bool exists = true;
  using Type = omnipaxos::detail::MachineState;

  static void apply(Type& state, LogIndex index, const omnipaxos::MachineEntry& entry) {
    if (entry.proposer != 0) state.later.push_back({index, entry});
  }
  template <class Visit>
  static Type changes(const Type& /*at_end*/, const Visit& visit) {
    Type changed;
    visit([&](LogIndex index, const omnipaxos::MachineEntry& entry) { apply(changed, index, entry); });
    return changed;
  }
  static void merge(Type& into, const Type& changes) {
    into.later.insert(into.later.end(), changes.later.begin(), changes.later.end());
  }
  static void add_to(const Type& /*state*/, Hasher& /*hasher*/) {}
};

}  // namespace paxoscope
