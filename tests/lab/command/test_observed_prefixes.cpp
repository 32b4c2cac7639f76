// Merging unobservable states must never change the checker's answer.
#include <doctest/doctest.h>

#include "base/rng.h"
#include "history/observed_prefixes.h"

namespace paxoscope::test::observed_prefixes {

std::string random_text(Rng& rng, uint64_t max_length) {
  std::string text(rng.below(max_length + 1), 'a');
  for (char& c : text) c = "ab"[rng.below(2)];
  return text;
}

/// Eight overlapping operations of all kinds on one key, some of them without a response.
std::vector<HistoryOperation> random_history(Rng& rng, ObservedPrefixes& observed) {
  std::vector<HistoryOperation> history(8);
  for (size_t i = 0; i < history.size(); ++i) {
    HistoryOperation& operation = history[i];
    operation.kind = rng.below(3) == 0 ? HistoryKind::append : static_cast<HistoryKind>(rng.below(4));
    operation.invoked = 16 * i;
    if (rng.below(5) != 0) operation.returned = 16 * (i + rng.below(6)) + i + 1;
    operation.value = HistoryValue::of(random_text(rng, 2));
    const std::string seen = random_text(rng, 4);
    if (operation.kind == HistoryKind::read && !operation.pending()) {
      operation.value_seen = true;
      operation.value = HistoryValue::of(seen);
      observed.add(seen);
    } else if (operation.kind == HistoryKind::cas) {
      operation.expected = HistoryValue::of(seen);
      if (!operation.pending()) operation.applied = rng.below(2) == 0 ? Applied::yes : Applied::no;
      observed.add(seen);
    }
  }
  return history;
}

TEST_CASE("observed prefixes change neither the verdict nor the failing event" *
          doctest::test_suite("check-history")) {
  Rng rng(1);
  int linearizable = 0;
  constexpr int kHistories = 20'000;
  for (int i = 0; i < kHistories; ++i) {
    ObservedPrefixes observed;
    const std::vector<HistoryOperation> history = random_history(rng, observed);
    const HistoryDigest initial = HistoryValue::of(random_text(rng, 1)).digest;
    const LinearizabilityResult plain = check_linearizable(history, initial);
    const LinearizabilityResult merged = check_linearizable(history, initial, {}, &observed);
    REQUIRE(merged.verdict == plain.verdict);
    REQUIRE(merged.failing_event == plain.failing_event);
    linearizable += plain.verdict == Linearizable::yes ? 1 : 0;
  }
  CHECK(linearizable > kHistories / 10);
  CHECK(linearizable < kHistories * 9 / 10);
}

}  // namespace paxoscope::test::observed_prefixes
