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
  const std::string one = "server " + server_label(first.server);
  const std::string other =
      later.server == first.server ? "its restarted process" : "server " + server_label(later.server);
  if (first.entry != later.entry)
    return Finding{Check::agreement, index,
                   concat(one, " applied ", describe(index), ", but ", other, " applied ",
                          in_quotes(entry(later.entry).label), " there")};
  const bool has_same_answer = first.answer == later.answer;
  if (has_same_answer && is_same_state(first.state, later.state)) return {};
  const std::string text = has_same_answer
                               ? concat(one, " and ", other, " have different states after ", describe(index))
                               : concat(one, " answered ", in_quotes(first.answer), " to ", describe(index),
                                        ", but ", other, " answered ", in_quotes(later.answer));
  Finding finding{Check::agreement,
                  index,
                  text,
                  kDeterminismAdvice,
                  {first.located("at " + one), later.located("at " + other)}};
  const AppliedEntry& restored = later.restored != 0 ? later : first;
  if (restored.restored == 0 || check_determinism(index)) return finding;
  finding.check = Check::snapshot;
  finding.text += concat(". Server ", server_label(restored.server), " had restored ",
                         describe_snapshot(restored.restored));
  finding.advice = concat(kSnapshotAdvice, " An unordered container may also have another order after it.");
  finding.restore = {restored.server, restored.restored};
  return finding;
}

std::optional<Finding> Ledger::check_determinism(LogIndex last) {
  constexpr size_t kInstances = 5;  // Two could agree by chance.
  std::vector<MachineInstance> instances;
  while (instances.size() < kInstances) instances.push_back(new_instance());
  for (const auto& [index, applied] : applied_) {
    if (index > last) break;
    const auto apply = [&, at = index, number = applied.entry](MachineInstance& instance) {
      AppliedEntry result{.answer = instance.apply(at, entry(number).bytes).value_or("")};
      result.state = instance.observe().value_or(ObservedState());
      return result;
    };
    const AppliedEntry first = apply(instances.front());
    for (MachineInstance& instance : std::span(instances).subspan(1)) {
      const AppliedEntry second = apply(instance);
      if (second.answer == first.answer && is_same_state(first.state, second.state) &&
          instance.equals(instances.front()) != false)
        continue;
      return Finding{Check::determinism,
                     index,
                     concat("a second state machine got the same entries, and differed at ", describe(index)),
                     kDeterminismAdvice,
                     {first.located("in the first"), second.located("in the second")}};
    }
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
