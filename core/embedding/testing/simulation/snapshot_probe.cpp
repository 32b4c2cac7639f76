#include "testing/simulation/snapshot_probe.h"

#include "base/text.h"

namespace paxoscope::simulation {
namespace {

bool has_state(const Ledger& ledger, MachineInstance& instance, const ObservedState& expected) {
  const Result<ObservedState> state = instance.observe();
  return state && ledger.is_same_state(*state, expected);
}

Finding about_copy(LogIndex index, const std::string& text, const std::string& advice,
                   const ObservedState& original, MachineInstance& copy) {
  Finding finding{Check::snapshot, index, text, advice};
  StateDescription rows = copy.describe().value_or(StateDescription());
  finding.states = {{"in the original", original},
                    {"in the restored copy", {copy.save().value_or(SavedState()), rows}}};
  for (const auto& [name, value] : original.rows)
    if (const auto [row, is_missing] = rows.emplace(name, "(missing)"); !is_missing && row->second == value)
      rows.erase(row);
  finding.copy = std::move(rows);
  return finding;
}

/// Returns how a restored instance differs from the original, if it does.
std::optional<Finding> compare_after_restore(Ledger& ledger, LogIndex index, const ObservedState& before,
                                             const MachineInstance& original) {
  const AppliedEntry& applied = *ledger.at(index);
  MachineInstance copy = ledger.new_instance();
  std::string advice = kSnapshotAdvice;
  const auto differs = [&](const ObservedState& expected, const std::string& how) {
    return about_copy(index,
                      concat("a state machine was restored from the snapshot before ", ledger.describe(index),
                             ", and ", how),
                      advice, expected, copy);
  };
  if (const Result<void> restored = copy.restore(before.snapshot); !restored)
    return differs(before, restored.error().text);
  const Result<ObservedState> restored = copy.observe();
  if (!restored) return differs(before, restored.error().text);
  if (!ledger.is_same_snapshot(restored->snapshot, before.snapshot)) {
    if (!has_same_bytes(restored->snapshot, before.snapshot))
      return differs(before, "its own snapshot was different");
    advice =
        "restore() must read the members in the order in which snapshot() saves them, and keep the order of "
        "each sequence.";
    if (!copy.equals(original).has_value()) advice += " If the order does not matter, define operator==.";
    return differs(before, "its own snapshot had the same bytes in another order");
  }
  if (restored->rows != before.rows) return differs(before, "its state was different");
  if (const std::string broken = applied.previous != 0 ? copy.check_invariant() : ""; !broken.empty())
    return differs(before, "it violated the invariant: " + broken);
  advice += kHiddenStateAdvice;
  const Result<std::string> answer = copy.apply(index, ledger.entry(applied.entry).bytes);
  if (!answer) return differs(before, answer.error().text);
  if (*answer != applied.answer) {
    Finding finding = differs(
        applied.state, concat("it answered ", in_quotes(*answer), " instead of ", in_quotes(applied.answer)));
    finding.states.one.answer = applied.answer;
    finding.states.other.answer = *answer;
    return finding;
  }
  if (copy.equals(original) == false || !has_state(ledger, copy, applied.state))
    return differs(applied.state, "that entry left it in a different state");
  return {};
}

std::optional<Finding> check_restore_replaces_state(Ledger& ledger, LogIndex index,
                                                    const ObservedState& before) {
  const ObservedState& after = ledger.at(index)->state;
  MachineInstance lagging = ledger.new_instance(), empty = ledger.new_instance();
  // Whether an empty instance restores it is the next index's question.
  if (!empty.restore(after.snapshot) || !has_state(ledger, empty, after)) return {};
  if (lagging.restore(before.snapshot) && lagging.restore(after.snapshot) &&
      has_state(ledger, lagging, after) && lagging.equals(empty) != false)
    return {};
  return about_copy(
      index,
      concat("the snapshot after ", ledger.describe(index),
             " was restored over the state before that entry, and did not replace it"),
      "A lagging server restores a snapshot over its older state, so restore() must discard that.", after,
      lagging);
}

}  // namespace

std::optional<Finding> probe_snapshots(Ledger& ledger, LogIndex index, const ObservedState& before,
                                       const MachineInstance& original) {
  std::optional<Finding> finding = compare_after_restore(ledger, index, before, original);
  if (!finding) return check_restore_replaces_state(ledger, index, before);
  if (std::optional<Finding> unrepeatable = ledger.check_determinism(index, &original)) return unrepeatable;
  if (compare_after_restore(ledger, index, before, original)) return finding;
  return Finding{
      Check::determinism, index,
      concat("two state machines restored the same snapshot, and differed at ", ledger.describe(index)),
      kDeterminismAdvice, finding->states};
}

}  // namespace paxoscope::simulation
