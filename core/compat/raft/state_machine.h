// The state machine helper of release 0.0.1, for hosts that drive raft::Raft themselves. It applies
// committed entries through StateOf<T>, and streams snapshots in parts (R13).
#pragma once

#include <memory>
#include <utility>

#include "raft/raft.h"

namespace paxoscope::raft {

/// A snapshot that is read part by part, unaffected by entries that are applied meanwhile.
template <class T>
class StateStream {
 public:
  using Type = typename StateOf<T>::Type;

  StateStream(LogIndex index, const std::shared_ptr<const Type>& state, uint32_t items_per_part)
      : snapshot_(std::make_shared<const Snapshot<T>>(Snapshot<T>{index, 0, nullptr, 0, *state})),
        items_per_part_(items_per_part),
        parts_(state_parts<T>(*state, items_per_part)) {}

  /// The index of the last entry that the snapshot includes.
  LogIndex index() const { return snapshot_->index; }
  bool done() const { return next_ == parts_; }
  /// Returns the next part. Requires `!done()`.
  std::shared_ptr<const Type> read() {
    PAXO_ASSERT(!done());
    return state_part<T>(snapshot_, next_++, items_per_part_);
  }

 private:
  SnapshotRef<T> snapshot_;
  uint32_t items_per_part_;
  uint32_t parts_;
  uint32_t next_ = 0;
};

/// The application's state after a prefix of the committed log.
template <class T>
class StateMachine {
 public:
  using Type = typename StateOf<T>::Type;

  const Type& state() const { return state_; }
  /// The index of the last entry that the state includes.
  LogIndex applied() const { return applied_; }

  /// Applies the entry at `applied() + 1`. No-ops and membership changes leave the state as it is.
  void apply(LogIndex index, const Mark& mark, const T& entry) {
    PAXO_ASSERT(index == applied_ + 1);
    if (mark.kind == EntryKind::normal) StateOf<T>::apply(state_, index, entry);
    applied_ = index;
  }

  /// Applies everything that `server` has committed, starting from its snapshot if entries were compacted.
  template <class Server>
  void follow(const Server& server) {
    const auto& storage = server.storage();
    if (applied_ < storage.log.trimmed_to()) {
      state_ = storage.snapshot->state;
      applied_ = storage.snapshot->index;
    }
    while (applied_ < server.commit_index())
      apply(applied_ + 1, storage.marks.at(applied_ + 1), storage.log.at(applied_ + 1));
  }

  /// Captures the current state.
  StateStream<T> snapshot(uint32_t items_per_part = 1024) const {
    return StateStream<T>(applied_, std::make_shared<const Type>(state_), items_per_part);
  }

  /// Replaces the state by the one in `stream`.
  void restore(StateStream<T> stream) {
    Type state = stream.done() ? Type{} : *stream.read();
    while (!stream.done()) StateOf<T>::merge(state, *stream.read());
    state_ = std::move(state);
    applied_ = stream.index();
  }

 private:
  Type state_{};
  LogIndex applied_ = 0;
};

}  // namespace paxoscope::raft
