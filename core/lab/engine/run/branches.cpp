#include "engine/run/branches.h"

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "base/text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Truncates `name` to kMaxBranchName bytes without splitting a UTF-8 character.
std::string truncated_branch_name(std::string_view name) {
  size_t length = std::min(name.size(), kMaxBranchName);
  while (length < name.size() && length > 0 && (static_cast<unsigned char>(name[length]) & 0xC0) == 0x80)
    --length;
  return std::string(name.substr(0, length));
}

}  // namespace

Result<void> Branches::check_room() const {
  if (branches_.size() < kMaxBranches) return {};
  return fail(
      concat("this run has reached the limit of ", kMaxBranches, " branches; delete one to start another"));
}

Result<void> Branches::perform(const Action& action, TimeUs at_us, TimeUs fork_us) {
  return append({simulation_.event(), action, at_us > simulation_.now_us() ? at_us : -1}, fork_us);
}

Result<void> Branches::perform_with_previous(const Action& action) {
  return append({simulation_.event(), action, kWithPreviousAction}, simulation_.now_us());
}

Result<void> Branches::append(const JournalEntry& entry, TimeUs fork_us) {
  const std::vector<JournalEntry>& journal = simulation_.journal();
  const uint64_t event = simulation_.event();
  if (journal.size() >= kMaxJournalEntries)
    return fail(concat("this run has reached the limit of ", kMaxJournalEntries,
                       " actions; undo some or start over"));
  if (event >= kMaxRunEvents)
    return fail(
        concat("this run has reached the limit of ", kMaxRunEvents, " events; go back to an earlier event"));
  const auto later = std::partition_point(journal.begin(), journal.end(),
                                          [&](const JournalEntry& one) { return one.after_event < event; });
  const bool in_past = event < simulation_.last_event() || later != journal.end();
  if (Result<void> room = check_room(); in_past && !room) return room;
  if (Result<void> possible = simulation_.check_action(entry); !possible) return possible;
  if (in_past)
    fork({.name =
              truncated_branch_name(describe_action(entry.action, simulation_.state().world.config().names)),
          .fork_event = event,
          .fork_us = fork_us,
          .inherited = static_cast<size_t>(later - journal.begin())});
  simulation_.append_action(entry);
  on_change_();
  return {};
}

Result<void> Branches::play(std::string_view name, const std::vector<std::optional<Action>>& moves) {
  PAXO_ASSERT(!moves.empty() && moves.front().has_value());
  if (Result<void> room = check_room(); !room) return room;
  const std::vector<JournalEntry>& journal = simulation_.journal();
  const uint64_t event = simulation_.event();
  const auto inherited = static_cast<size_t>(std::count_if(
      journal.begin(), journal.end(), [&](const JournalEntry& entry) { return entry.after_event < event; }));
  if (inherited + moves.size() > kMaxJournalEntries || event + moves.size() > kMaxRunEvents)
    return fail("this run is too long for that many more actions; go back to an earlier event");
  fork({.name = truncated_branch_name(name),
        .fork_event = event,
        .fork_us = simulation_.now_us(),
        .inherited = inherited});
  for (const std::optional<Action>& move : moves) {
    if (!move) {
      simulation_.advance();
      continue;
    }
    const JournalEntry entry{simulation_.event(), *move};
    if (Result<void> possible = simulation_.check_action(entry); !possible) {
      remove(current_);
      return possible;
    }
    simulation_.append_action(entry);
  }
  on_change_();
  return {};
}

bool Branches::undo_restores_rules() const {
  const Branch& branch = branches_[current_];
  return current_ != 0 && simulation_.journal().size() <= branch.inherited &&
         branches_[branch.parent].switches_off != simulation_.options().switches_off;
}

bool Branches::undo() {
  if (undo_restores_rules()) return remove(current_);
  if (simulation_.journal().empty()) return false;
  std::vector<JournalEntry> journal = simulation_.journal();
  while (journal.size() > 1 && journal.back().at_us == kWithPreviousAction) journal.pop_back();
  const uint64_t event = journal.back().after_event;
  journal.pop_back();
  uint64_t compute_to = event;
  const Branch& branch = branches_[current_];
  const Branch& parent = branches_[branch.parent];
  const bool rejoins_parent = current_ != 0 && journal.size() == branch.inherited &&
                              parent.switches_off == simulation_.options().switches_off &&
                              parent.journal.size() >= journal.size() &&
                              std::equal(journal.begin(), journal.end(), parent.journal.begin());
  if (rejoins_parent) {
    journal = parent.journal;
    compute_to = parent.last_event;
    erase(std::exchange(current_, branch.parent));
  }
  simulation_.switch_journal(std::move(journal), compute_to, event);
  on_change_();
  return true;
}

bool Branches::switch_to(size_t branch) {
  if (branch >= branches_.size() || branch == current_) return false;
  save_into(branches_[current_]);
  current_ = branch;
  const Branch& target = branches_[branch];
  simulation_.switch_rules(target.switches_off);
  simulation_.switch_journal(target.journal, target.last_event, target.event);
  on_change_();
  return true;
}

bool Branches::remove(size_t branch) {
  if (branch == 0 || branch >= branches_.size()) return false;
  if (branch == current_) switch_to(branches_[branch].parent);
  erase(branch);
  return true;
}

void Branches::rename(size_t branch, std::string_view name) {
  if (branch < branches_.size() && !name.empty()) branches_[branch].name = truncated_branch_name(name);
}

void Branches::fork_from(const Simulation& replay, std::string_view name) {
  // Several events can share a time. Stay on the same one if the runs have not diverged before it.
  const uint64_t event = simulation_.event();
  const bool same_event =
      event <= replay.last_event() && replay.timeline().event_times_us[event] == simulation_.now_us();
  fork({.name = truncated_branch_name(name), .inherited = replay.journal().size()});
  simulation_.switch_rules(replay.options().switches_off);
  simulation_.switch_journal(replay.journal(), replay.last_event(), same_event ? event : replay.event());
  on_change_();
}

bool Branches::restore(std::vector<Branch> branches, size_t current) {
  if (current >= branches.size() || !is_valid(branches)) return false;
  branches_ = std::move(branches);
  current_ = current;
  return true;
}

void Branches::reset() {
  branches_ = {Branch{"main"}};
  current_ = 0;
}

bool Branches::is_valid(const std::vector<Branch>& branches) const {
  if (branches.size() > kMaxBranches) return false;
  const auto out_of_order = [](const JournalEntry& a, const JournalEntry& b) {
    return a.after_event >= b.after_event;
  };
  for (size_t i = 0; i < branches.size(); ++i) {
    const Branch& branch = branches[i];
    if (branch.parent >= std::max<size_t>(i, 1) ||
        !disabled_rules(simulation_.protocol().info(), simulation_.scenario(), branch.switches_off) ||
        std::adjacent_find(branch.journal.begin(), branch.journal.end(), out_of_order) !=
            branch.journal.end())
      return false;
  }
  return true;
}

std::vector<Branch> Branches::up_to_date() const {
  std::vector<Branch> branches = branches_;
  save_into(branches[current_]);
  return branches;
}

void Branches::save_into(Branch& branch) const {
  branch.journal = simulation_.journal();
  branch.switches_off = simulation_.options().switches_off;
  branch.event = simulation_.event();
  branch.last_event = simulation_.last_event();
}

void Branches::fork(Branch child) {
  PAXO_ASSERT(branches_.size() < kMaxBranches);
  save_into(branches_[current_]);
  child.parent = static_cast<uint32_t>(current_);
  current_ = branches_.size();
  branches_.push_back(std::move(child));
}

void Branches::erase(size_t branch) {
  PAXO_ASSERT(branch != 0 && branch != current_);
  const uint32_t parent = branches_[branch].parent;
  PAXO_ASSERT(parent < branch);
  branches_.erase(branches_.begin() + static_cast<std::ptrdiff_t>(branch));
  for (Branch& other : branches_) {
    if (other.parent == branch) other.parent = parent;
    if (other.parent > branch) --other.parent;
  }
  if (current_ > branch) --current_;
}

}  // namespace paxoscope
