// What the replicas of one run have applied and answered at each index, and what their clients were told.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "server_sim/workload/failure.h"
#include "testing/simulation/machine_instance.h"

namespace paxoscope::simulation {

using native::sim::workload::Check;

/// An entry's position among those that were generated for its seed.
using EntryNumber = uint32_t;

/// One server's application of one entry.
struct AppliedEntry {
  ServerId server = 0;
  EntryNumber entry = 0;
  LogIndex previous = 0;  ///< The index of the application's entry before it; 0 if there is none.
  LogIndex restored = 0;  ///< The index of the last snapshot that the instance has restored; 0 if none.
  std::string answer = {};
  SavedState state = {};  ///< After the entry.
};

struct Finding {
  Check check = Check::agreement;
  LogIndex index = 0;
  std::string text = {};  ///< It begins in lower case, and has no full stop.
  std::string advice = {};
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
  /// Applies the entries up to `last` to new instances. Returns the first index at which one of them differs
  /// from the ledger, or 0. If there is an `original`, which has applied the same entries, they must also end
  /// equal to it.
  LogIndex replay(LogIndex last, const MachineInstance* original = nullptr);

  /// Returns null if no entry has been applied at `index`.
  [[nodiscard]] const AppliedEntry* at(LogIndex index) const;
  [[nodiscard]] const std::map<LogIndex, AppliedEntry>& applied() const { return applied_; }
  [[nodiscard]] const detail::GeneratedEntry& entry(EntryNumber number) const { return entries_[number]; }
  /// Returns the entry at `index`, which must have been applied, as in "“deposit 5” at index 7".
  [[nodiscard]] std::string describe(LogIndex index) const;
  [[nodiscard]] bool is_same_state(const SavedState& one, const SavedState& other) const {
    return simulation::is_same_state(application_, one, other);
  }

 private:
  std::optional<Finding> compare(LogIndex index, const AppliedEntry& first, const AppliedEntry& later);
  [[nodiscard]] std::optional<Finding> check_refusal(EntryNumber entry) const;

  const detail::TestedApplication& application_;
  const std::vector<detail::GeneratedEntry>& entries_;
  std::map<LogIndex, AppliedEntry> applied_;
  std::map<EntryNumber, LogIndex> indexes_;
  std::set<EntryNumber> refused_;
  uint64_t instances_ = 0;
};

/// Returns a user's text in quotation marks, shortened to one printable line.
std::string in_quotes(std::string_view text);

inline constexpr char kDeterminismAdvice[] =
    "apply() must depend only on the state and its arguments. Look for a clock, a random number, an address, "
    "a global or uninitialized variable, or the order of an unordered container.";
inline constexpr char kSnapshotAdvice[] =
    "snapshot() must save every member that apply() reads or changes, and restore() must set each of them.";

}  // namespace paxoscope::simulation
