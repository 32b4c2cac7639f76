// What a PBFT server keeps on disk.
#pragma once

#include <algorithm>
#include <memory>
#include <vector>

#include "pbft/messages.h"

namespace paxoscope::pbft {

/// What a server knows about one index. A part whose view is 0 is absent.
struct Slot {
  LogIndex index = 0;
  PrePrepare accepted = {};           ///< The proposal that it has accepted in the view that it last entered.
  PreparedCertificate prepared = {};  ///< Its newest certificate, which may be from an earlier view.
  CommitCertificate committed = {};   ///< Never changes once it is present.

  bool is_committed() const { return committed.view != 0; }
  /// Returns whether the certificate is for the accepted proposal.
  bool is_prepared() const {
    return accepted.view != 0 && prepared.proposal.view == accepted.view &&
           prepared.proposal.request.command == accepted.request.command;
  }
  /// Returns whether the index has a request in the current view.
  bool is_taken() const { return accepted.view != 0 || is_committed(); }
  bool is_empty() const { return view() == 0; }
  /// Returns the log's entry: the committed request, or else the newest proposal.
  const Command& request() const { return is_committed() ? committed.request : proposal().request.command; }
  /// Returns the view that request() is from.
  View view() const { return is_committed() ? committed.view : proposal().view; }

 private:
  const PrePrepare& proposal() const { return accepted.view != 0 ? accepted : prepared.proposal; }
};

struct Storage {
  ServerSet members = 0;
  uint32_t quorum = 0;
  uint32_t window = 0;
  View view = 0;           ///< The highest view that it has entered or asked for; 0 before its first start.
  View entered = 0;        ///< The highest view that it has entered. It is below `view` during a view change.
  NewView new_view = {};   ///< The message that started view `entered`. View 1 has none.
  LogIndex view_base = 0;  ///< The last index that `new_view` settles. New requests follow it.
  CheckpointProof checkpoint = {};                 ///< The stable checkpoint.
  std::shared_ptr<const KeyValues> snapshot = {};  ///< The state at that checkpoint; null for index 0.
  LogIndex executed = 0;
  std::vector<Slot> slots = {};  ///< Ascending by index, all above the low watermark, and none empty.

  bool is_changing_view() const { return entered != view; }
  LogIndex low_watermark() const { return checkpoint.index; }
  LogIndex high_watermark() const { return checkpoint.index + window; }

  /// Returns null if the server knows nothing about the index.
  const Slot* find(LogIndex index) const {
    const auto slot = std::partition_point(slots.begin(), slots.end(),
                                           [&](const Slot& other) { return other.index < index; });
    return slot != slots.end() && slot->index == index ? &*slot : nullptr;
  }
  /// Returns the proposal that the server has accepted for an index in the view that it last entered, or
  /// null.
  const PrePrepare* accepted_at(LogIndex index) const {
    const Slot* slot = find(index);
    return slot != nullptr && slot->accepted.view != 0 ? &slot->accepted : nullptr;
  }
  /// Returns the slot for an index, and adds it if it is new. That invalidates pointers to other slots.
  Slot& slot(LogIndex index) {
    const auto slot = std::partition_point(slots.begin(), slots.end(),
                                           [&](const Slot& other) { return other.index < index; });
    return slot != slots.end() && slot->index == index ? *slot : *slots.insert(slot, Slot{index});
  }
  /// Returns the slot after the last executed one if it is committed, or else null.
  const Slot* next_to_execute() const {
    const Slot* next = find(executed + 1);
    return next != nullptr && next->is_committed() ? next : nullptr;
  }
  /// Returns the index that the primary gives to its next request.
  LogIndex next_index() const {
    LogIndex last = std::max(view_base, low_watermark());
    for (const Slot& slot : slots)
      if (slot.is_taken()) last = std::max(last, slot.index);
    return last + 1;
  }
  void drop_empty_slots() {
    std::erase_if(slots, [](const Slot& slot) { return slot.is_empty(); });
  }
  /// Returns the last index that holds a request. It skips one that is far beyond the window, which exists
  /// only with a rule disabled, so that nobody iterates up to it.
  LogIndex length() const {
    for (auto slot = slots.rbegin(); slot != slots.rend(); ++slot)
      if (slot->index <= executed + 2 * uint64_t{window}) return slot->index;
    return executed;
  }
};

template <class A>
void fields(A& a, Slot& m) {
  a(m.index, m.accepted, m.prepared, m.committed);
}
template <class A>
void fields(A& a, Storage& m) {
  a(m.members, m.quorum, m.window, m.view, m.entered, m.new_view, m.view_base, m.checkpoint, m.snapshot,
    m.executed, m.slots);
}

}  // namespace paxoscope::pbft
