// Checks that a message is consistent in itself. Every correct peer's is, so the handlers rely on it.
#pragma once

#include <cstdint>

#include "omnipaxos/messages/messages.h"

namespace paxoscope::omnipaxos::detail {

/// Returns whether `runs` describe exactly the `count` entries from index `from`. A message may also have
/// none.
inline bool covers(const AttemptRuns& runs, LogIndex from, uint64_t count) {
  if (runs.rest.empty() && runs.head.count == 0) return from != 0;
  LogIndex next = from;
  bool is_contiguous = true;
  runs.each([&](const AttemptRun& run) {
    is_contiguous = is_contiguous && run.first == next && run.count <= count;
    next += run.count;
  });
  return is_contiguous && from != 0 && next - from == count;
}

inline bool is_valid_membership(ServerSet members) {
  return count_of(members) <= kMaxServers;
}

inline bool is_well_formed(const StopSignRef& stop) {
  return !stop || is_valid_membership(stop->members);
}

/// A snapshot ends just before the entries that come with it.
template <class T>
bool precedes(const SnapshotRef<T>& snapshot, LogIndex from) {
  if (!snapshot) return true;
  return snapshot->index + 1 == from && snapshot->from <= snapshot->index &&
         (snapshot->has_state || !snapshot->is_delta());
}

template <class T>
bool is_well_formed(const Promise<T>& promise) {
  return covers(promise.attempts, promise.suffix_from, promise.suffix.size()) &&
         is_well_formed(promise.stop) && precedes(promise.snapshot, promise.suffix_from);
}

template <class T>
bool is_well_formed(const AcceptSync<T>& sync) {
  return covers(sync.attempts, sync.sync_index + 1, sync.suffix.size()) && is_well_formed(sync.stop) &&
         precedes(sync.snapshot, sync.sync_index + 1);
}

template <class T>
bool is_well_formed(const Accept<T>& accept) {
  return covers(accept.attempts, accept.from, accept.entries.size()) && is_well_formed(accept.stop);
}

template <class T>
bool is_well_formed(const Segment<T>& segment) {
  return covers(segment.attempts, segment.from, segment.entries.size()) &&
         precedes(segment.snapshot, segment.from) && !(segment.snapshot && segment.snapshot->is_delta());
}

inline bool is_well_formed(const NewConfiguration& next) {
  for (const SealedConfiguration& sealed : next.sealed)
    if (!is_valid_membership(sealed.members) || sealed.sealed_length > next.sealed_length) return false;
  return is_valid_membership(next.members) && !next.sealed.empty() &&
         next.sealed.back().id + 1 == next.configuration &&
         next.sealed.back().sealed_length == next.sealed_length;
}

}  // namespace paxoscope::omnipaxos::detail
