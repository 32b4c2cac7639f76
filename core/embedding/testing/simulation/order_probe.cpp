#include "testing/simulation/order_probe.h"

#include <vector>

#include "base/text.h"
#include "testing/simulation/shuffled_instance.h"

namespace paxoscope::simulation {
namespace {

Finding about_order(const Ledger& ledger, LogIndex index, const AppliedEntry& usual,
                    const AppliedEntry& shuffled) {
  const bool has_same_answer = usual.answer == shuffled.answer;
  return {
      Check::determinism,
      index,
      concat("two state machines differed in only the iteration order of their unordered containers, and ",
             has_same_answer
                 ? "had different states after "
                 : concat("answered ", in_quotes(usual.answer), " and ", in_quotes(shuffled.answer), " to "),
             ledger.describe(index)),
      concat(
          "apply() must not depend on the order of an unordered_map or unordered_set, which is different "
          "after a restore and with another C++ library. Use std::map or std::set, or sort the elements "
          "first.",
          has_same_answer
              ? " The same goes for the rows of describe(), and for which elements snapshot() saves. "
                "If only the snapshot's bytes depend on the order, as compressed ones do, define operator==."
              : ""),
      {usual.located("in one order"), shuffled.located("in another")}};
}

}  // namespace

std::optional<Finding> probe_hash_order(const detail::TestedApplication& application, Ledger& ledger,
                                        std::span<const EntryNumber> entries) {
  ShuffledInstance usual(application, 0);
  // The first of these is the control. If that differs too, the order is not the cause.
  constexpr uint64_t kOthers = 5;
  std::vector<ShuffledInstance> others;
  others.reserve(kOthers);
  while (others.size() < kOthers) others.emplace_back(application, others.size());

  LogIndex next_observed = 1;
  for (const EntryNumber& entry : entries) {
    const std::string& bytes = ledger.entry(entry).bytes;
    if (!usual.instance().is_well_formed(bytes).value_or(false)) continue;
    const LogIndex index = ledger.applied().size() + 1;
    AppliedEntry first{.entry = entry, .previous = index - 1, .answer = usual.apply(index, bytes)};
    std::vector<std::string> answers;
    answers.reserve(kOthers);
    for (ShuffledInstance& other : others) answers.push_back(other.apply(index, bytes));
    // Without an insertion, nothing has been shuffled.
    const bool observes =
        (index >= next_observed || &entry == &entries.back()) && others.back().shuffler().insertions != 0;
    if (observes) next_observed = index + 1 + index / 4;
    first.is_observed = observes;
    if (ledger.add(index, first)) return {};
    for (size_t i = 0; i < kOthers; ++i) {
      ShuffledInstance& other = others[i];
      AppliedEntry second{.answer = answers[i]};
      if (!observes && second.answer == first.answer) continue;
      first.state = usual.instance().observe().value_or(ObservedState());
      second.state = other.instance().observe().value_or(ObservedState());
      // With operator==, comparing the snapshots would call restore(), which is under suspicion.
      const std::optional<bool> is_equal = usual.instance().equals(other.instance());
      if (second.answer == first.answer && second.state.rows == first.state.rows &&
          (is_equal ? *is_equal : ledger.is_same_snapshot(first.state.snapshot, second.state.snapshot)))
        continue;
      if (i == 0) return {};
      return about_order(ledger, index, first, second);
    }
  }
  return {};
}

}  // namespace paxoscope::simulation
