// Decides whether two snapshots with different bytes stand for the same state.
#pragma once

#include <functional>
#include <string_view>
#include <vector>

#include "testing/simulation/machine_instance.h"

namespace paxoscope::simulation {

/// Returns whether both snapshots have the same bytes in any order.
bool has_same_bytes(const SavedState& one, const SavedState& other);

/// An entry that has been applied.
struct ReplayedEntry {
  LogIndex index = 0;
  std::string_view bytes = {};
  bool is_observed = false;  ///< The snapshot after it may be compared.
};

/// Compares the snapshots of one run.
///
/// If the user's type has operator==, that decides. Otherwise the bytes must be equal, because a swapped or
/// reordered record has the same bytes in another order. The exception is a snapshot that lists an unordered
/// container in iteration order. Its order changes with the container's, both when the entries are applied
/// and when it is restored. A sequence's order changes in at most one of these, and only through a bug.
class SnapshotComparison {
 public:
  /// Returns the run's entries so far, in the order of their indexes.
  using History = std::function<std::vector<ReplayedEntry>()>;

  /// `application` must outlive this object.
  explicit SnapshotComparison(const detail::TestedApplication& application) : application_(application) {}

  bool is_same(const SavedState& one, const SavedState& other, const History& history);
  /// Returns whether is_same() has accepted the same bytes in another order, which does not prove equality.
  [[nodiscard]] bool has_ignored_order() const { return has_ignored_order_; }

 private:
  bool is_order_arbitrary(const SavedState& snapshot, const History& history);
  [[nodiscard]] bool varies_without_restore(const std::vector<ReplayedEntry>& entries) const;

  const detail::TestedApplication& application_;
  bool has_varied_without_restore_ = false;
  bool has_ignored_order_ = false;
};

}  // namespace paxoscope::simulation
