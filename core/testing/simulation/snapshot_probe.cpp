#include "testing/simulation/snapshot_probe.h"

#include "base/text.h"

namespace paxoscope::simulation {
namespace {

bool has_state(const Ledger& ledger, MachineInstance& instance, const SavedState& expected) {
  const Result<SavedState> state = instance.save();
  return state && ledger.is_same_state(*state, expected);
}

/// Returns how a restored instance differs from the original, or an empty string.
std::string difference_after_restore(Ledger& ledger, LogIndex index, const SavedState& before,
                                     const MachineInstance& original) {
  const AppliedEntry& applied = *ledger.at(index);
  MachineInstance copy = ledger.new_instance();
  if (const Result<void> restored = copy.restore(before); !restored) return restored.error().text;
  if (!has_state(ledger, copy, before)) return "its own snapshot was different";
  if (const std::string broken = applied.previous != 0 ? copy.check_invariant() : ""; !broken.empty())
    return "it violated the invariant: " + broken;
  const Result<std::string> answer = copy.apply(index, ledger.entry(applied.entry).bytes);
  if (!answer) return answer.error().text;
  if (*answer != applied.answer)
    return concat("it answered ", in_quotes(*answer), " instead of ", in_quotes(applied.answer));
  if (copy.equals(original) == false || !has_state(ledger, copy, applied.state))
    return "that entry left it in a different state";
  return {};
}

bool restore_replaces_state(Ledger& ledger, const SavedState& before, const SavedState& after) {
  MachineInstance lagging = ledger.new_instance(), empty = ledger.new_instance();
  // Whether an empty instance restores it is the next index's question.
  if (!empty.restore(after) || !has_state(ledger, empty, after)) return true;
  return lagging.restore(before) && lagging.restore(after) && has_state(ledger, lagging, after) &&
         lagging.equals(empty) != false;
}

}  // namespace

std::optional<Finding> probe_snapshots(Ledger& ledger, LogIndex index, const SavedState& before,
                                       const MachineInstance& original) {
  const std::string difference = difference_after_restore(ledger, index, before, original);
  if (difference.empty()) {
    if (restore_replaces_state(ledger, before, ledger.at(index)->state)) return {};
    return Finding{
        Check::snapshot, index,
        concat("the snapshot after ", ledger.describe(index),
               " was restored over the state before that entry, and did not replace it"),
        "A lagging server restores a snapshot over its older state, so restore() must discard that."};
  }
  const LogIndex unrepeatable = ledger.replay(index, &original);
  if (unrepeatable != 0 || difference_after_restore(ledger, index, before, original).empty()) {
    const LogIndex first = unrepeatable != 0 ? unrepeatable : index;
    return Finding{
        Check::determinism, first,
        concat("a second state machine got the same entries, and differed at ", ledger.describe(first)),
        kDeterminismAdvice};
  }
  return Finding{Check::snapshot, index,
                 concat("a state machine was restored from the snapshot before ", ledger.describe(index),
                        ", and ", difference),
                 kSnapshotAdvice};
}

}  // namespace paxoscope::simulation
