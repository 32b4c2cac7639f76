// What the replicas of one run have applied and answered at each index, and what their clients were told.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node_simulation/workload/failure.h"
#include "testing/simulation/machine_instance.h"
#include "testing/simulation/snapshot_comparison.h"
#include "testing/simulation/state_difference.h"

namespace paxoscope::simulation {

using native::sim::workload::Check;

/// An entry's position among those that were generated for its seed.
using EntryNumber = uint32_t;

/// One server's application of one entry.
struct AppliedEntry {
  ServerId server = 0;  ///< 0 in a run without servers.
  EntryNumber entry = 0;
  LogIndex previous = 0;  ///< The index of the application's entry before it; 0 if there is none.
  /// The index of the last entry in the last snapshot that the instance has restored; 0 if none.
  LogIndex restored = 0;
  std::string answer = {};
  ObservedState state = {};  ///< After the entry.
  LogIndex overwritten = 0;  ///< The index of the last entry in the state that the restore replaced.
  bool is_observed = true;   ///< False if `state` was left empty to save time.

  [[nodiscard]] LocatedState located(std::string where) const { return {std::move(where), state, answer}; }
};

/// A server's restore of the snapshot whose last entry is at `index`.
struct Restore {
  ServerId server = 0;
  LogIndex index = 0;
  bool operator==(const Restore&) const = default;
};

struct Finding {
  Check check = Check::agreement;
  LogIndex index = 0;
  std::string text = {};  ///< It begins in lower case, and has no full stop.
  std::string advice = {};
  StatePair states = {};
  Restore restore = {};  ///< The restore that is to blame, if a server's is.
  /// Set if the test's own restored copy is: the rows in which it differs from the original.
  std::optional<StateDescription> copy = {};
};

/// Each check returns the violation that it finds.
class Ledger {
 public:
  /// Both arguments must outlive the ledger.
  Ledger(const detail::TestedApplication& application, const std::vector<detail::GeneratedEntry>& entries)
      : application_(application), entries_(entries) {}

  /// Returns an empty state machine whose wall clock differs from all earlier ones'.
  MachineInstance new_instance() { return {application_, ++instances_}; }

  /// Records the first application at `index`, and compares each later one with it.
  std::optional<Finding> add(LogIndex index, AppliedEntry applied);
  std::optional<Finding> acknowledge(EntryNumber entry, const std::string& answer);
  std::optional<Finding> refuse(EntryNumber entry);
  /// Applies the entries up to `last` to several new instances, and reports the first entry after which they
  /// differ from each other, or from what the ledger has. They restore nothing, so a faulty snapshot cannot
  /// be the cause. `original`, if given, has applied the same entries and has restored nothing either.
  std::optional<Finding> check_determinism(LogIndex last, const MachineInstance* original = nullptr);

  /// Returns null if no entry has been applied at `index`.
  [[nodiscard]] const AppliedEntry* at(LogIndex index) const;
  [[nodiscard]] const std::map<LogIndex, AppliedEntry>& applied() const { return applied_; }
  [[nodiscard]] const detail::GeneratedEntry& entry(EntryNumber number) const { return entries_[number]; }
  /// Returns the entry at `index`, which must have been applied, as in "“deposit 5” at index 7".
  [[nodiscard]] std::string describe(LogIndex index) const;
  /// Names the snapshot whose last entry is at `index`. A server's log may give it a higher index, because
  /// no-ops and the operator's entries do not reach the state machine.
  [[nodiscard]] std::string describe_snapshot(LogIndex index) const;
  [[nodiscard]] bool is_same_snapshot(const SavedState& one, const SavedState& other) const;
  /// See SnapshotComparison.
  [[nodiscard]] bool has_ignored_order() const { return snapshots_.has_ignored_order(); }
  [[nodiscard]] bool is_same_state(const ObservedState& one, const ObservedState& other) const {
    return one.rows == other.rows && is_same_snapshot(one.snapshot, other.snapshot);
  }

 private:
  std::optional<Finding> compare(LogIndex index, const AppliedEntry& first, const AppliedEntry& later);
  /// Returns whether a new instance that repeats the restore of `restored` differs at `index` from one that
  /// restores nothing.
  bool is_restore_to_blame(LogIndex index, const AppliedEntry& restored);
  /// Applies the entries after `after` and up to `last`. Returns the last answer, and the state if the
  /// ledger has one at `last`.
  AppliedEntry replay(MachineInstance& instance, LogIndex after, LogIndex last) const;
  [[nodiscard]] bool is_same_result(const AppliedEntry& one, const AppliedEntry& other) const {
    return one.answer == other.answer && is_same_state(one.state, other.state);
  }
  [[nodiscard]] std::optional<Finding> check_refusal(EntryNumber entry) const;

  const detail::TestedApplication& application_;
  const std::vector<detail::GeneratedEntry>& entries_;
  std::map<LogIndex, AppliedEntry> applied_;
  std::map<EntryNumber, LogIndex> indexes_;
  std::set<EntryNumber> refused_;
  uint64_t instances_ = 0;
  mutable SnapshotComparison snapshots_{application_};
};

inline constexpr char kDeterminismAdvice[] =
    "apply() must depend only on the state and its arguments. Look for a clock, a random number, an address, "
    "a global or uninitialized variable, or the order of an unordered container.";
inline constexpr char kFailedApplyAdvice[] =
    "That stops the node. Refuse the entry in is_well_formed(), or answer with an error.";
inline constexpr char kSnapshotAdvice[] =
    "snapshot() must save every member that apply() reads or changes, and restore() must set each of them.";
/// Follows kSnapshotAdvice if the restored state looked right, and only a later entry showed a difference.
inline constexpr char kHiddenStateAdvice[] =
    " If they do, apply() depends on something that a restore changes, such as the order of an unordered "
    "container or the capacity of a vector.";

}  // namespace paxoscope::simulation
