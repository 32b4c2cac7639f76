// Compares the sequential-consistency checker with a brute force over plain strings.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <numeric>
#include <string>

#include "base/rng.h"
#include "history/sequential_search.h"

namespace paxoscope::sequential_consistency_test {

struct Call {
  uint32_t process = 0;
  HistoryKind kind = HistoryKind::read;
  size_t key = 0;
  std::string value;
  uint64_t invoked = 0;
  uint64_t returned = kNever;
  bool result_known = true;
  std::string expected = {};
  bool swapped = false;
};
using Calls = std::vector<Call>;
using Store = std::array<std::string, 2>;

/// Returns whether the call's recorded result is the one that the store gives.
bool execute(const Call& call, Store& store) {
  std::string& value = store[call.key];
  if (call.kind == HistoryKind::read) return !call.result_known || value == call.value;
  const bool swaps = call.kind == HistoryKind::cas && value == call.expected;
  if (call.kind == HistoryKind::write || swaps) value = call.value;
  if (call.kind == HistoryKind::append) value += call.value;
  return call.kind != HistoryKind::cas || !call.result_known || swaps == call.swapped;
}

bool is_valid_order(const Calls& calls, const std::vector<uint32_t>& order) {
  Store store;
  uint64_t placed = 0;
  for (const uint32_t index : order) {
    for (size_t other = 0; other < calls.size(); ++other)
      if ((placed >> other & 1) == 0 && calls[other].process == calls[index].process &&
          calls[other].returned < calls[index].invoked)
        return false;
    if ((placed >> index & 1) != 0 || !execute(calls[index], store)) return false;
    placed |= uint64_t{1} << index;
  }
  for (size_t i = 0; i < calls.size(); ++i)
    if (calls[i].returned != kNever && (placed >> i & 1) == 0) return false;
  return true;
}

/// A call that never took effect can just as well come last, so permutations cover that case.
bool brute_force(const Calls& calls) {
  std::vector<uint32_t> order(calls.size());
  std::iota(order.begin(), order.end(), 0U);
  do {
    if (is_valid_order(calls, order)) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

ProcessHistory to_history(const Calls& calls, HistoryModel model = HistoryModel::kv) {
  const auto digest = [&](const std::string& text) {
    return text.empty() && model != HistoryModel::kv ? HistoryValue::null() : HistoryValue::of(text);
  };
  ProcessHistory history{{}, {}, initial_state(model)};
  for (const Call& call : calls) {
    const Applied applied = call.kind != HistoryKind::cas || !call.result_known ? Applied::unknown
                            : call.swapped                                      ? Applied::yes
                                                                                : Applied::no;
    history.operations.push_back({call.kind, call.kind == HistoryKind::read && call.result_known, applied,
                                  call.key, digest(call.value), digest(call.expected), call.invoked,
                                  call.returned});
    history.processes.push_back(call.process);
  }
  return history;
}

SequentialResult check_calls(const Calls& calls, const LinearizabilityBudget& budget = {}) {
  const ProcessHistory history = to_history(calls);
  return check_sequential(history, check_linearizable(history.operations, history.initial), budget);
}

/// Takes the results from a real execution, and then assigns times at random. Every value that is read has
/// therefore been written, and only the order decides the verdict.
Calls random_calls(Rng& rng, HistoryModel model) {
  constexpr HistoryKind kKinds[] = {HistoryKind::read, HistoryKind::write, HistoryKind::cas,
                                    HistoryKind::read, HistoryKind::append};
  const uint64_t kinds = model == HistoryModel::register_ ? 2 : model == HistoryModel::cas_register ? 4 : 5;
  const uint64_t keys = 1 + rng.below(2), processes = 2 + rng.below(4) / 3;
  Calls calls(static_cast<size_t>(5 + rng.below(3)));
  Store store;
  for (Call& call : calls) {
    call.process = static_cast<uint32_t>(rng.below(processes));
    call.kind = kKinds[rng.below(kinds)];
    call.key = static_cast<size_t>(rng.below(keys));
    call.value = call.kind == HistoryKind::read ? store[call.key] : std::to_string(rng.below(3));
    call.expected = rng.below(3) != 0 ? store[call.key] : std::to_string(rng.below(3));
    call.swapped = call.expected == store[call.key];
    call.invoked = rng.below(60);
    if (rng.below(7) != 0) call.returned = call.invoked + rng.below(5);
    call.result_known = call.returned != kNever && rng.below(15) != 0;
    if (call.returned != kNever || rng.below(3) != 0) execute(call, store);
  }
  return calls;
}

void check_minimal_conflict(Calls calls, const SequentialResult& result) {
  REQUIRE(result.conflict_is_minimal);
  for (Call& call : calls) call.result_known = false;
  for (const uint32_t index : result.conflict) calls[index].result_known = true;
  REQUIRE_FALSE(brute_force(calls));
  for (const uint32_t index : result.conflict) {
    calls[index].result_known = false;
    REQUIRE(brute_force(calls));
    calls[index].result_known = true;
  }
}

TEST_CASE("sequential consistency: verdicts, orders and conflicts agree with brute force") {
  const int rounds = std::getenv("PAXOSCOPE_DEEP") != nullptr ? 100'000 : 4'000;
  for (const HistoryModel model : {HistoryModel::register_, HistoryModel::cas_register, HistoryModel::kv}) {
    Rng rng(1 + static_cast<uint64_t>(model));
    int linearizable = 0, only_sequential = 0, neither = 0;
    for (int round = 0; round < rounds; ++round) {
      CAPTURE(round);
      const Calls calls = random_calls(rng, model);
      ProcessHistory history = to_history(calls, model);
      ObservedPrefixes observed;
      for (const Call& call : calls)
        observed.add(call.kind == HistoryKind::read ? call.value : call.expected);
      if (model == HistoryModel::kv && round % 2 == 0) history.observed = &observed;
      const LinearizabilityResult real_time = check_linearizable(history.operations, history.initial);
      const bool expected = brute_force(calls);
      const SequentialResult checked = check_sequential(history, real_time);
      LinearizabilityBudget budget;
      for (const SequentialResult& result : {checked, search_sequential_order(history, budget)}) {
        REQUIRE(result.verdict == (expected ? ConsistencyVerdict::yes : ConsistencyVerdict::no));
        if (expected) REQUIRE(is_valid_order(calls, result.order));
      }
      if (!expected) check_minimal_conflict(calls, checked);
      const ConsistencyVerdict hurried =
          check_sequential(history, real_time, {.steps = rng.below(60)}).verdict;
      REQUIRE((hurried == checked.verdict || hurried == ConsistencyVerdict::undecided));
      ++(!expected ? neither : real_time.verdict == Linearizable::yes ? linearizable : only_sequential);
    }
    INFO(linearizable, " linearizable, ", only_sequential, " only sequentially consistent, ", neither,
         " neither");
    CHECK(std::min({linearizable, only_sequential, neither}) > rounds / 6);
  }
}

TEST_CASE("sequential consistency: two consistent keys can be inconsistent together") {
  const Calls calls = {{0, HistoryKind::write, 0, "1", 1, 2},
                       {1, HistoryKind::write, 1, "1", 3, 4},
                       {0, HistoryKind::read, 1, "", 5, 6},
                       {1, HistoryKind::read, 0, "", 7, 8}};
  CHECK(check_calls({calls[0], calls[3]}).order == std::vector<uint32_t>{1, 0});
  CHECK(check_calls({calls[1], calls[2]}).order == std::vector<uint32_t>{1, 0});
  CHECK(check_calls(calls).conflict == std::vector<uint32_t>{2, 3});
}

TEST_CASE(
    "sequential consistency: a long history with a lagging reader is decided, unless a limit is too low") {
  Calls calls;
  for (uint64_t i = 0; i < 5'000; ++i) {
    calls.push_back(
        {static_cast<uint32_t>(i % 3), HistoryKind::write, 0, std::to_string(i), 4 * i, 4 * i + 1});
    calls.push_back({3, HistoryKind::read, 0, std::to_string(i / 2), 4 * i + 2, 4 * i + 3});
  }
  CHECK(check_calls(calls).order.size() == calls.size());
  for (const bool memory : {false, true}) {
    const SequentialResult result = check_calls(
        calls, memory ? LinearizabilityBudget{.cache_bytes = 8'192} : LinearizabilityBudget{.steps = 100});
    CHECK(result.verdict == ConsistencyVerdict::undecided);
    CHECK(result.out_of_memory == memory);
  }
}

}  // namespace paxoscope::sequential_consistency_test
