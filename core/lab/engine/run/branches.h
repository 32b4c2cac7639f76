// The branches of a run. Acting in the past starts a new branch, so no action is ever lost.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/run/simulation.h"

namespace paxoscope {

/// A tree of journals, of which the simulation plays one. Branch 0 is "main", and a parent precedes its
/// children. The current branch's journal, rules and position are the simulation's; its `Branch` holds them
/// as they were when it was last left.
class Branches {
 public:
  /// Calls `on_change` after each change to the simulation's journal or rules.
  Branches(Simulation& simulation, std::function<void()> on_change)
      : simulation_(simulation), on_change_(std::move(on_change)) {}
  Branches(const Branches&) = delete;
  Branches& operator=(const Branches&) = delete;

  [[nodiscard]] const std::vector<Branch>& all() const { return branches_; }
  /// Returns all(), with the simulation's journal, rules and position in the current branch.
  [[nodiscard]] std::vector<Branch> up_to_date() const;
  [[nodiscard]] size_t size() const { return branches_.size(); }
  [[nodiscard]] const Branch& operator[](size_t branch) const { return branches_[branch]; }
  [[nodiscard]] size_t current() const { return current_; }
  /// Returns an error if there are kMaxBranches already.
  [[nodiscard]] Result<void> check_room() const;

  /// Performs `action` after the current event, at `at_us` if that is later. In the past, this starts a
  /// branch, which is shown as forking at `fork_us`. An error changes nothing.
  Result<void> perform(const Action& action, TimeUs at_us, TimeUs fork_us);
  /// Performs `action` after the current event, which must be an action. undo() takes back both.
  Result<void> perform_with_previous(const Action& action);
  /// Plays `moves` on a new branch called `name`, from the current event. A move is an action, or else lets
  /// the next event happen; the first must be an action. An error changes nothing.
  Result<void> play(std::string_view name, const std::vector<std::optional<Action>>& moves);
  [[nodiscard]] bool can_undo() const { return !simulation_.journal().empty() || undo_restores_rules(); }
  /// Takes back the actions of the last choice on the current branch. A branch with no other action of its
  /// own is removed, and its parent becomes current.
  bool undo();

  /// Continues `branch` where it was left. Returns false if it is current or does not exist.
  bool switch_to(size_t branch);
  /// Removes any branch but main, and gives its children to its parent. If it was current, its parent is.
  bool remove(size_t branch);
  /// Truncates `name` to kMaxBranchName bytes. An empty name changes nothing.
  void rename(size_t branch, std::string_view name);
  /// Starts a branch with the rules and journal of `replay`, a simulation of the same scenario and seed.
  /// check_room() must succeed.
  void fork_from(const Simulation& replay, std::string_view name);

  /// Adopts the branches of an earlier run of this scenario, whose branch `current` has the simulation's
  /// journal and rules. Returns false, and changes nothing, if they are not valid here.
  bool restore(std::vector<Branch> branches, size_t current);
  /// Forgets all branches. The simulation's journal becomes main.
  void reset();

 private:
  Result<void> append(const JournalEntry& entry, TimeUs fork_us);
  [[nodiscard]] bool is_valid(const std::vector<Branch>& branches) const;
  /// Returns whether the current branch differs from its parent by its rules, and has no action of its own.
  [[nodiscard]] bool undo_restores_rules() const;
  /// Saves the simulation's inputs and position in `branch`.
  void save_into(Branch& branch) const;
  /// Leaves the current branch for `child`.
  void fork(Branch child);
  void erase(size_t branch);

  Simulation& simulation_;
  std::function<void()> on_change_;
  std::vector<Branch> branches_ = {Branch{"main"}};
  size_t current_ = 0;
};

}  // namespace paxoscope
