#include "testing/simulation/order_probe.h"

#include <vector>

#include "base/text.h"
#include "testing/simulation/hash_order.h"

namespace paxoscope::simulation {
namespace {

/// An instance whose unordered containers are shuffled, unless `seed` is 0.
class OrderedInstance {
 public:
  OrderedInstance(const detail::TestedApplication& application, uint64_t seed)
      : shuffles_(seed != 0), random_(seed), instance_(create(application)) {}

  std::string apply(LogIndex index, std::string_view entry) {
    const ShuffledHashOrder order(shuffles_ ? &random_ : nullptr);
    return instance_.apply(index, entry).value_or("(apply() failed)");
  }
  MachineInstance& instance() { return instance_; }

 private:
  MachineInstance create(const detail::TestedApplication& application) {
    const ShuffledHashOrder order(shuffles_ ? &random_ : nullptr);
    return {application, 0};
  }

  bool shuffles_;
  Rng random_;
  MachineInstance instance_;
};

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
  OrderedInstance usual(application, 0);
  // The first of these is the control. If that differs too, the order is not the cause.
  constexpr uint64_t kOthers = 5;
  std::vector<OrderedInstance> others;
  others.reserve(kOthers);
  while (others.size() < kOthers) others.emplace_back(application, others.size());

  LogIndex next_observed = 1;
  for (const EntryNumber& entry : entries) {
    const std::string& bytes = ledger.entry(entry).bytes;
    if (!usual.instance().is_well_formed(bytes).value_or(false)) continue;
    const LogIndex index = ledger.applied().size() + 1;
    AppliedEntry first{.entry = entry, .previous = index - 1, .answer = usual.apply(index, bytes)};
    if (ledger.add(index, first)) return {};
    const bool observes = index == next_observed || &entry == &entries.back();
    if (observes) next_observed = index + 1 + index / 4;
    for (OrderedInstance& other : others) {
      AppliedEntry second{.answer = other.apply(index, bytes)};
      if (!observes && second.answer == first.answer) continue;
      first.state = usual.instance().observe().value_or(ObservedState());
      second.state = other.instance().observe().value_or(ObservedState());
      // With operator==, comparing the snapshots would call restore(), which is under suspicion.
      const std::optional<bool> is_equal = usual.instance().equals(other.instance());
      if (second.answer == first.answer && second.state.rows == first.state.rows &&
          (is_equal ? *is_equal : ledger.is_same_snapshot(first.state.snapshot, second.state.snapshot)))
        continue;
      if (&other == &others.front()) return {};
      return about_order(ledger, index, first, second);
    }
  }
  return {};
}

}  // namespace paxoscope::simulation
