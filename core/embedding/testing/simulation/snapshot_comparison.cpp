#include "testing/simulation/snapshot_comparison.h"

#include <array>

#include "testing/simulation/shuffled_instance.h"

namespace paxoscope::simulation {
namespace {

/// A shuffle reorders three elements about half the time, so it is very unlikely that none of these does.
constexpr uint64_t kMaxShuffles = 40;

std::array<size_t, 256> count_bytes(const SavedState& state) {
  std::array<size_t, 256> counts{};
  for (const std::string& part : state)
    for (const char byte : part) ++counts[static_cast<unsigned char>(byte)];
  return counts;
}

bool is_same_sequence(const SavedState& one, const SavedState& other) {
  std::string first, second;
  for (const std::string& part : one) first += part;
  for (const std::string& part : other) second += part;
  return first == second;
}

}  // namespace

bool has_same_bytes(const SavedState& one, const SavedState& other) {
  return count_bytes(one) == count_bytes(other);
}

bool SnapshotComparison::is_same(const SavedState& one, const SavedState& other, const History& history) {
  if (one == other) return true;
  MachineInstance first(application_, 0), second(application_, 0);
  if (first.equals(second).has_value())
    return first.restore(one) && second.restore(other) && first.equals(second) == true;
  if (!has_same_bytes(one, other)) return false;
  if (is_same_sequence(one, other)) return true;  // Only the division into parts differs.
  if (!is_order_arbitrary(one, history)) return false;
  has_ignored_order_ = true;
  return true;
}

bool SnapshotComparison::is_order_arbitrary(const SavedState& snapshot, const History& history) {
  if (!can_shuffle_hash_order()) return true;
  SavedState first;
  for (uint64_t seed = 1; seed <= kMaxShuffles; ++seed) {
    ShuffledInstance copy(application_, seed);
    const SavedState again = copy.restore(snapshot) ? copy.save() : SavedState();
    // A restore() that loses bytes says nothing about the order, and fails a check of its own.
    if (copy.shuffler().has_pair() || !has_same_bytes(again, snapshot)) return true;
    if (seed == 1) first = again;
    if (again == first) continue;
    has_varied_without_restore_ = has_varied_without_restore_ || varies_without_restore(history());
    return has_varied_without_restore_;
  }
  return false;
}

bool SnapshotComparison::varies_without_restore(const std::vector<ReplayedEntry>& entries) const {
  for (uint64_t seed = 1; seed <= kMaxShuffles; ++seed) {
    ShuffledInstance usual(application_, 0), shuffled(application_, seed);
    if (usual.save() != shuffled.save()) return true;
    for (const auto& [index, bytes, is_observed] : entries) {
      usual.apply(index, bytes);
      shuffled.apply(index, bytes);
      if (is_observed && usual.save() != shuffled.save()) return true;
    }
  }
  return false;
}

}  // namespace paxoscope::simulation
