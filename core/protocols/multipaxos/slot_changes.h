// The WAL records of Multi-Paxos: what has changed in a Storage since an earlier moment.
//
// The generic ChangeWriter would repeat every undecided slot in each record, and each entry once more when
// it is decided. A slow disk then falls further behind with every pending entry. Here a value is written
// once, and later records refer to it by its slot.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "multipaxos/messages.h"
#include "replica/changes.h"

namespace paxoscope::multipaxos {

/// Begins a record of format 2, and is followed by that number. A record of format 1, from ChangeWriter,
/// begins with a log index, which is never this large.
inline constexpr uint64_t kSlotChangesMark = UINT64_MAX;
inline constexpr uint8_t kSlotChangesFormat = 2;

/// How a slot differs from the same slot at the earlier moment.
enum class SlotChange : uint8_t {
  none,
  ballot,  ///< The same entry was accepted in another ballot, which follows.
  whole,   ///< The slot follows. It may be empty.
};

/// `before` is an earlier moment of the same server, so its decided slots have not changed.
template <class T>
std::string encode_slot_changes(const Storage<T>& before, const Storage<T>& now) {
  const LogIndex trimmed = now.decided.trimmed_to(), decided = now.decided.length(), length = now.length();
  const LogIndex kept = std::clamp(before.decided.length(), trimmed, decided);
  const bool same_snapshot = now.snapshot == before.snapshot;
  ByteWriter out;
  out(kSlotChangesMark, kSlotChangesFormat, trimmed, kept, decided, length, now.state, same_snapshot);
  if (!same_snapshot) out(now.snapshot);
  for (LogIndex index = kept + 1; index <= length; ++index) {
    const Slot<T>& slot = index <= decided ? now.decided.at(index) : now.open[index - decided - 1];
    const Slot<T>* old = before.at(index);
    // A ballot proposes only one value for a slot, so an equal ballot saves comparing the values.
    const bool same_entry = old != nullptr && old->origin == slot.origin &&
                            (old->ballot == slot.ballot || old->value == slot.value);
    const SlotChange change = !same_entry                  ? SlotChange::whole
                              : old->ballot == slot.ballot ? SlotChange::none
                                                           : SlotChange::ballot;
    out(change);
    if (change == SlotChange::ballot) out(slot.ballot);
    if (change == SlotChange::whole) out(slot);
  }
  return out.take();
}

/// Applies a record of either format. Returns false if it is malformed; `storage` is then of no use.
template <class T>
bool apply_slot_changes(Storage<T>& storage, std::string_view record) {
  Reader in(record);
  uint64_t mark = 0;
  in(mark);
  if (mark != kSlotChangesMark) {
    ChangeReader first_format(record);
    first_format.value(storage);
    return first_format.done();
  }
  uint8_t format = 0;
  LogIndex trimmed = 0, kept = 0, decided = 0, length = 0;
  bool same_snapshot = false;
  in(format, trimmed, kept, decided, length, storage.state, same_snapshot);
  if (!same_snapshot) in(storage.snapshot);
  if (format != kSlotChangesFormat || trimmed > kept || kept > decided || decided > length) return false;
  if (kept > trimmed && (kept > storage.decided.length() || trimmed < storage.decided.trimmed_to()))
    return false;

  std::vector<Slot<T>> slots;
  while (in.good() && slots.size() < length - kept) {
    SlotChange change = SlotChange::whole;
    in(change);
    const Slot<T>* old = storage.at(kept + slots.size() + 1);
    if (change > SlotChange::whole || (change != SlotChange::whole && old == nullptr)) return false;
    Slot<T>& slot = slots.emplace_back(change == SlotChange::whole ? Slot<T>() : *old);
    if (change == SlotChange::ballot) in(slot.ballot);
    if (change == SlotChange::whole) in(slot);
  }
  if (!in.done()) return false;

  if (kept == trimmed) {
    storage.decided.reset_to(trimmed);
  } else {
    storage.decided.truncate(kept);
    storage.decided.trim(trimmed);
  }
  const auto first_open = slots.begin() + static_cast<std::ptrdiff_t>(decided - kept);
  for (auto slot = slots.begin(); slot != first_open; ++slot) storage.decided.append(*slot);
  storage.open.assign(first_open, slots.end());
  return true;
}

}  // namespace paxoscope::multipaxos
