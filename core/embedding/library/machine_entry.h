// What a MachineDriver replicates and stores: encoded commands, and snapshots of a StateMachine.
//
// Format 1 had neither kept replies nor sessions. Format 2 puts the replies where a reader of format 1
// ignores them, so both can run in one cluster. That reader cannot decode anything that involves a session,
// because it would apply a retry again.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/types.h"
#include "node/node.h"
#include "storage/state_of.h"

namespace paxoscope {
namespace omnipaxos {

/// The entry type of every MachineDriver, whatever its commands are.
struct MachineEntry {
  /// It is also the entry's version mark: format 1 has only the first kind.
  enum class Kind : uint8_t {
    untracked,        ///< A read, or a command whose reply only its proposer keeps.
    command,          ///< A command without a session.
    new_session,      ///< Opens a session, whose ID is the entry's index.
    session_command,  ///< A command that takes effect once for its `id`.
  };
  static constexpr uint32_t kAcknowledgedMask = (1U << 23U) - 1;

  ServerId proposer = 0;  ///< The server that needs the reply. It is 0 for a read, which has no command.
  std::string command = {};
  Kind kind = Kind::untracked;
  /// The low bits of the last index that the proposer had applied. It has the replies up to that index.
  uint32_t acknowledged = 0;
  CommandId id = {};
};

namespace detail {

/// A reader of format 1 takes this for the length of a string or a list, and refuses the bytes.
template <class A>
void visit_session_mark(A& a) {
  uint32_t mark = UINT32_MAX;
  a(mark);
  if constexpr (requires { a.refuse(); })
    if (mark != UINT32_MAX) a.refuse();
}

}  // namespace detail

/// The first word has the proposer in 7 bits, the kind in 2, and `acknowledged` in the rest. A reader of
/// format 1 takes all of it for the proposer, which it compares only with 0 and with its own ID.
template <class A>
void fields(A& a, MachineEntry& m) {
  static_assert(kMaxServerId < 1U << 7U);
  const uint32_t packed = m.proposer | static_cast<uint32_t>(m.kind) << 7U | m.acknowledged << 9U;
  uint32_t word = packed;
  a(word);
  if (word != packed) {  // An archive that writes must not touch the entry, which threads may share.
    m.proposer = word & 0x7fU;
    m.kind = static_cast<MachineEntry::Kind>(word >> 7U & 3U);
    m.acknowledged = word >> 9U;
  }
  if (m.kind == MachineEntry::Kind::new_session || m.kind == MachineEntry::Kind::session_command) {
    detail::visit_session_mark(a);
    a(m.id);
  }
  a(m.command);
}

namespace detail {

/// The state after the entry at `index`.
struct MachineImage {
  LogIndex index = 0;
  /// The session table's parts if there is one, and those of StateMachine::snapshot(). In format 2, an empty
  /// part ends them, and the KeptReplies follow.
  std::vector<std::string> parts = {};
  bool has_sessions = false;
};
/// An image with sessions has the index 0, which no other has, and the mark before its real index.
template <class A>
void fields(A& a, MachineImage& m) {
  LogIndex first = m.has_sessions ? 0 : m.index;
  a(first);
  if (first == 0) {
    if (!m.has_sessions) m.has_sessions = true;
    visit_session_mark(a);
    a(m.index);
  } else if (first != m.index) {
    m.index = first;
  }
  a(m.parts);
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
