#include "testing/simulation/long_run.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "testing/simulation/snapshot_probe.h"

namespace paxoscope::simulation {
namespace {

class LongRun {
 public:
  explicit LongRun(Ledger& ledger) : ledger_(ledger), original_(ledger.new_instance()) {}

  LongRunResult play(std::span<const EntryNumber> entries, SnapshotChecks checks) {
    constexpr size_t kMaxStateBytes = size_t{16} << 20U;  // Well below the limit of read_all().
    constexpr LogIndex kProbedBytesPerEntry = 128;
    LogIndex next_probe = 1;
    constexpr size_t kMaxAnswerBytes = size_t{256} << 20U, kBytesPerPart = 32;  // As in read_all().
    size_t answer_bytes = 0;
    // The last entry is probed, so it must be one that is applied.
    while (!entries.empty() && !original_.is_well_formed(ledger_.entry(entries.back()).bytes).value_or(true))
      entries = entries.first(entries.size() - 1);
    for (const EntryNumber& entry : entries) {
      const LogIndex index = ledger_.applied().size() + 1;
      const Result<bool> accepts = original_.is_well_formed(ledger_.entry(entry).bytes);
      if (!accepts) {
        // Shrinking needs the entry among those of the failing run.
        (void)ledger_.add(index, {.entry = entry, .previous = index - 1});
        return {Finding{Check::application, index,
                        concat("for ", in_quotes(ledger_.entry(entry).label), ", ", accepts.error().text)}};
      }
      if (!*accepts) continue;
      const bool was_full = answer_bytes > kMaxAnswerBytes;
      const bool probes =
          &entry == &entries.back() || was_full || (checks == SnapshotChecks::spaced && index == next_probe);
      if (std::optional<Finding> finding = apply(index, entry, probes)) return {std::move(finding)};
      answer_bytes += ledger_.at(index)->answer.size();
      if (!probes) continue;
      LogIndex bytes = 0;
      for (const std::string& part : ledger_.at(index)->state.snapshot) bytes += part.size() + kBytesPerPart;
      for (const auto& [name, value] : ledger_.at(index)->state.rows) bytes += name.size() + value.size();
      if (bytes > kMaxStateBytes || was_full) return {.ended_early = &entry != &entries.back()};
      next_probe = index + 1 + std::clamp(bytes / kProbedBytesPerEntry, index / 256, index / 4);
    }
    return {};
  }

 private:
  std::optional<Finding> apply(LogIndex index, EntryNumber entry, bool probes) {
    const std::string& bytes = ledger_.entry(entry).bytes;
    const Result<ObservedState> before = probes ? original_.observe() : ObservedState();
    const Result<std::string> answer = original_.apply(index, bytes);
    AppliedEntry applied{.entry = entry, .previous = index - 1, .answer = answer.value_or("")};
    AppliedEntry copied = applied;
    copied.restored = restored_;
    if (copy_) copied.answer = copy_->apply(index, bytes).value_or("(apply() failed)");
    applied.is_observed = probes || copied.answer != applied.answer;
    const Result<ObservedState> after = applied.is_observed ? original_.observe() : ObservedState();
    applied.state = after.value_or(ObservedState());
    if (std::optional<Finding> finding = ledger_.add(index, applied)) return finding;

    if (!answer)
      return Finding{Check::application, index,
                     concat("for ", ledger_.describe(index), ", ", answer.error().text), kFailedApplyAdvice};
    if (!before || !after)
      return Finding{Check::snapshot, index,
                     concat("at ", ledger_.describe(index), ", ", (before ? after : before).error().text)};
    if (const std::string broken = original_.check_invariant(); !broken.empty()) {
      Finding finding{
          Check::invariant, index,
          concat("the state violated the invariant after ", ledger_.describe(index), ": ", broken)};
      if (probes) finding.states = {{"before the entry", *before}, {"after it", *after}};
      return finding;
    }
    if (std::optional<Finding> finding =
            probes ? probe_snapshots(ledger_, index, *before, original_) : std::nullopt)
      return finding;
    if (copy_ && applied.is_observed) {
      copied.state = copy_->observe().value_or(ObservedState());
      if (std::optional<Finding> finding = ledger_.add(index, copied)) return finding;
    }
    if (probes) {
      restored_ = index;
      if (!copy_.emplace(ledger_.new_instance()).restore(after->snapshot)) copy_.reset();
    }
    return {};
  }

  Ledger& ledger_;
  MachineInstance original_;             ///< It never restores a snapshot.
  std::optional<MachineInstance> copy_;  ///< Restored from the snapshot after `restored_`.
  LogIndex restored_ = 0;
};

}  // namespace

LongRunResult play_long_run(Ledger& ledger, std::span<const EntryNumber> entries, SnapshotChecks checks) {
  return LongRun(ledger).play(entries, checks);
}

}  // namespace paxoscope::simulation
