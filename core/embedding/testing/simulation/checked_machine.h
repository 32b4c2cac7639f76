// The state machine of one simulated server: the user's, whose every step is checked, beside the store.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "testing/simulation/ledger.h"

namespace paxoscope::simulation {

/// Returns what a client proposes for the ledger's entry. No entry of the store begins like it.
std::string encode_proposal(const Ledger& ledger, EntryNumber entry);
/// Returns nothing if the proposal is the store's.
std::optional<EntryNumber> entry_of_proposal(std::string_view proposal);

class CheckedMachine final : public NodeCore::Machine {
 public:
  struct Listener {
    /// Called after each of the user's entries, with what its checks have found.
    std::function<void(LogIndex, const AppliedEntry&, bool is_first, const std::optional<Finding>&)> applied;
    /// Called when the machine has been created, and after each restore. `restore` is then set.
    std::function<void(const std::optional<Restore>& restore, const StateDescription&)> replaced;
    /// Called for a finding that comes without an applied entry.
    std::function<void(const Finding&)> found;
  };

  CheckedMachine(ServerId server, NodeCore::Machine& store, Ledger& ledger, Listener listener);

  std::string apply(LogIndex index, const std::string_view& proposal) override {
    return try_apply(index, proposal).value_or("");
  }
  Result<std::string> try_apply(LogIndex index, const std::string_view& proposal) override;
  [[nodiscard]] bool is_well_formed(const std::string_view& proposal) const override;
  /// Its parts are a header, the user's parts and the store's.
  std::unique_ptr<Parts> snapshot() override;
  Result<void> restore(Parts& parts) override;

 private:
  std::optional<Finding> apply_checked(LogIndex index, AppliedEntry& applied);
  /// Restores `snapshot`, which was taken after `applied_`, and compares the result with what was saved.
  std::optional<Finding> restore_checked(const SavedState& snapshot);
  [[nodiscard]] std::optional<Finding> check_invariant(const std::string& moment) const;

  ServerId server_;
  NodeCore::Machine& store_;
  Ledger& ledger_;
  Listener listener_;
  MachineInstance instance_;
  ObservedState state_;                      ///< The instance's state after `applied_`.
  LogIndex applied_ = 0;                     ///< The index of the user's last entry.
  LogIndex restored_ = 0, overwritten_ = 0;  ///< As in AppliedEntry.
};

}  // namespace paxoscope::simulation
