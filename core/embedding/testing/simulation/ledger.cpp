#include "testing/simulation/ledger.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/text.h"
#include "view/observation.h"

namespace paxoscope::simulation {

const AppliedEntry* Ledger::at(LogIndex index) const {
  const auto found = applied_.find(index);
  return found != applied_.end() ? &found->second : nullptr;
}

std::string Ledger::describe(LogIndex index) const {
  return concat(in_quotes(entry(applied_.at(index).entry).label), " at index ", index);
}

std::string Ledger::describe_snapshot(LogIndex index) const {
  return at(index) != nullptr ? "a snapshot of the state after " + describe(index)
                              : "a snapshot of the state before the first entry";
}

bool Ledger::is_same_snapshot(const SavedState& one, const SavedState& other) const {
  return snapshots_.is_same(one, other, [this] {
    std::vector<ReplayedEntry> history;
    for (const auto& [index, applied] : applied_) {
      // A probe also compares the state before an observed entry.
      if (applied.is_observed && !history.empty()) history.back().is_observed = true;
      history.push_back({index, entry(applied.entry).bytes, applied.is_observed});
    }
    return history;
  });
}

std::optional<Finding> Ledger::add(LogIndex index, AppliedEntry applied) {
  // Entries are applied in order, so the ledger has all earlier ones.
  const auto later = applied_.lower_bound(index);
  const LogIndex expected = later == applied_.begin() ? 0 : std::prev(later)->first;
  if (applied.previous != expected)
    return Finding{Check::lost_write, expected,
                   concat("server ", server_label(applied.server), " applied index ", index, " after index ",
                          applied.previous, ", but another server applied index ", expected, " before it")};
  if (const AppliedEntry* first = at(index)) return compare(index, *first, applied);

  const EntryNumber number = applied.entry;
  applied_.emplace(index, std::move(applied));
  if (const auto [earlier, is_new] = indexes_.emplace(number, index); !is_new)
    return Finding{Check::exactly_once, index,
                   concat(describe(index), " had already been applied at index ", earlier->second)};
  return check_refusal(number);
}

std::optional<Finding> Ledger::compare(LogIndex index, const AppliedEntry& first, const AppliedEntry& later) {
  if (first.entry == later.entry && is_same_result(first, later)) return {};
  const bool has_servers = first.server != 0;
  const std::string one = has_servers ? "server " + server_label(first.server) : "the original";
  const std::string other = !has_servers                   ? "the restored copy"
                            : later.server == first.server ? "its restarted process"
                                                           : "server " + server_label(later.server);
  const char* where = has_servers ? "at " : "in ";
  if (first.entry != later.entry)
    return Finding{Check::agreement, index,
                   concat(one, " applied ", describe(index), ", but ", other, " applied ",
                          in_quotes(entry(later.entry).label), " there")};
  const std::string text = first.answer == later.answer
                               ? concat(one, " and ", other, " have different states after ", describe(index))
                               : concat(one, " answered ", in_quotes(first.answer), " to ", describe(index),
                                        ", but ", other, " answered ", in_quotes(later.answer));
  Finding finding{has_servers ? Check::agreement : Check::determinism,
                  index,
                  text,
                  kDeterminismAdvice,
                  {first.located(where + one), later.located(where + other)}};
  if ((first.restored == 0 && later.restored == 0) || check_determinism(index)) return finding;
  for (const AppliedEntry* restored : {&later, &first}) {
    if (restored->restored == 0 || !is_restore_to_blame(index, *restored)) continue;
    finding.check = Check::snapshot;
    finding.text += concat(has_servers ? ". Server " + server_label(restored->server) : ". The copy",
                           " had restored ", describe_snapshot(restored->restored));
    finding.advice = concat(kSnapshotAdvice, kHiddenStateAdvice);
    finding.restore = {restored->server, restored->restored};
    return finding;
  }
  finding.advice += " A snapshot had been restored too, but repeating that made no difference.";
  return finding;
}

AppliedEntry Ledger::replay(MachineInstance& instance, LogIndex after, LogIndex last) const {
  AppliedEntry result;
  for (auto next = applied_.upper_bound(after); next != applied_.end() && next->first <= last; ++next)
    result.answer = instance.apply(next->first, entry(next->second.entry).bytes).value_or("");
  if (at(last) != nullptr && at(last)->is_observed)
    result.state = instance.observe().value_or(ObservedState());
  return result;
}

bool Ledger::is_restore_to_blame(LogIndex index, const AppliedEntry& restored) {
  MachineInstance original = new_instance(), copy = new_instance();
  replay(copy, 0, restored.overwritten);
  if (!copy.restore(replay(original, 0, restored.restored).state.snapshot)) return true;
  const AppliedEntry expected = replay(original, restored.restored, index);
  return !is_same_result(expected, replay(copy, restored.restored, index));
}

std::optional<Finding> Ledger::check_determinism(LogIndex last, const MachineInstance* original) {
  constexpr size_t kInstances = 5;  // Two could agree by chance.
  std::vector<MachineInstance> instances;
  while (instances.size() < kInstances) instances.push_back(new_instance());
  LogIndex previous = 0;
  for (const auto& [index, applied] : applied_) {
    if (index > last) break;
    const auto differs = [&, at = index](const AppliedEntry& first, const AppliedEntry& second) {
      return Finding{Check::determinism,
                     at,
                     concat("a second state machine got the same entries, and differed at ", describe(at)),
                     kDeterminismAdvice,
                     {first.located("in the first"), second.located("in the second")}};
    };
    const AppliedEntry first = replay(instances.front(), previous, index);
    for (MachineInstance& instance : std::span(instances).subspan(1))
      if (const AppliedEntry second = replay(instance, previous, index);
          !is_same_result(first, second) ||
          (applied.is_observed && instance.equals(instances.front()) == false))
        return differs(first, second);
    // After a rare random choice, all the new instances agree.
    if ((applied.restored == 0 && !is_same_result(applied, first)) ||
        (index == last && original != nullptr && original->equals(instances.front()) == false))
      return differs(applied, first);
    previous = index;
  }
  return {};
}

std::optional<Finding> Ledger::acknowledge(EntryNumber number, const std::string& answer) {
  const auto index = indexes_.find(number);
  if (index == indexes_.end())
    return Finding{Check::lost_write, 0,
                   concat(in_quotes(entry(number).label), " was acknowledged, but no server has applied it")};
  if (answer == at(index->second)->answer) return {};
  return Finding{Check::reply, index->second,
                 concat("the client of ", describe(index->second), " was told ", in_quotes(answer),
                        " instead of ", in_quotes(at(index->second)->answer))};
}

std::optional<Finding> Ledger::refuse(EntryNumber number) {
  refused_.insert(number);
  return check_refusal(number);
}

std::optional<Finding> Ledger::check_refusal(EntryNumber number) const {
  const auto index = indexes_.find(number);
  if (index == indexes_.end() || !refused_.contains(number)) return {};
  return Finding{Check::no_effect, index->second,
                 concat(describe(index->second), " was applied, although its client was refused")};
}

}  // namespace paxoscope::simulation
