// The replicated state behind WATCH.
//
// WATCH is a log entry, so every server knows which keys are watched and decides each EXEC in the same way.
// The table maps a watched key to the position since which it has not been written. A write simply removes
// the key, so deleted keys need no tombstones, and a store that never sees WATCH pays nothing.
#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "base/types.h"
#include "node/store/rows.h"

namespace paxoscope::native {

/// A key that must not have been written after `position`.
struct WatchedKey {
  std::string key;
  LogIndex position = 0;
};
template <class A>
void fields(A& a, WatchedKey& m) {
  a(m.key, m.position);
}

class WatchTable {
 public:
  /// Beyond this, the least recently watched key is forgotten, and counts as written.
  static constexpr size_t kMaxKeys = 100'000;

  /// Applies the WATCH entry at `position` for one key.
  void watch(std::string_view key, LogIndex position) {
    const LogIndex* since = unwritten_since_.find(key);
    unwritten_since_.put(key, since != nullptr ? *since : position);
    if (unwritten_since_.size() > kMaxKeys) unwritten_since_.erase(unwritten_since_.oldest());
  }

  /// Records that `key` was set or deleted, even if its value is the same as before.
  void record_write(std::string_view key) {
    if (unwritten_since_.size() != 0) unwritten_since_.erase(key);
  }

  /// Returns whether none of `keys` has been written since its WATCH entry. Once false, it stays false.
  bool unchanged(std::span<const WatchedKey> keys) const {
    return std::all_of(keys.begin(), keys.end(), [this](const WatchedKey& watched) {
      const LogIndex* since = unwritten_since_.find(watched.key);
      return since != nullptr && *since <= watched.position;
    });
  }

  /// The rows, for snapshots. Their order decides which key is forgotten next.
  Rows<std::string, LogIndex>& rows() { return unwritten_since_; }

 private:
  Rows<std::string, LogIndex> unwritten_since_;
};

}  // namespace paxoscope::native
