// test_state_machine() must tell an order that matters from that of an unordered container.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>

#include "base/text.h"
#include "testing/state_machine_test.h"

namespace paxoscope::application_order_test {

struct Row {
  uint32_t key = 0, value = 0;
};
template <class A>
void fields(A& a, Row& m) {
  a(m.key, m.value);
}
using Rows = std::vector<Row>;

struct Saved {
  Rows table, queue;
};
template <class A>
void fields(A& a, Saved& m) {
  a(m.table, m.queue);
}

/// What a state machine does besides storing rows.
struct Behaviour {
  uint32_t keys = 6;
  void (*after_reading)(Saved&) = [](Saved&) {};
  /// Gets the table's keys, and may change the queue. Returns the answer.
  std::string (*after_applying)(const std::unordered_set<uint32_t>&, Rows&) = [](const auto&, Rows&) {
    return std::string();
  };
  uint32_t constants = 0;  ///< The size of an unordered container that only the constructor fills.
};

/// A table, which it saves in iteration order, and a queue of the latest writes. No answer shows either.
template <class Table>
class Shop final : public StateMachine<Row> {
 public:
  explicit Shop(const Behaviour& behaviour) : behaviour_(behaviour) {
    for (uint32_t key = 0; key < behaviour.constants; ++key) constants_[key] = key;
  }

  std::string apply(LogIndex /*position*/, const Row& row) override {
    table_[row.key] = row.value;
    if (row.value % 8 == 0) table_.erase(row.key);
    queue_.push_back(row);
    if (queue_.size() > 5) queue_.erase(queue_.begin());
    std::unordered_set<uint32_t> keys;
    for (uint32_t key = 0; key < behaviour_.keys; ++key)
      if (table_.contains(key)) keys.insert(key);
    return behaviour_.after_applying(keys, queue_);
  }
  std::unique_ptr<Parts> snapshot() override {
    Saved saved{{}, queue_};
    for (const auto& [key, value] : table_) saved.table.push_back({key, value});
    return parts_of(saved);
  }
  Result<void> restore(Parts& parts) override {
    Saved saved;
    if (!read_parts(parts, saved)) return fail("not a shop");
    behaviour_.after_reading(saved);
    table_.clear();
    for (const Row& row : saved.table) table_[row.key] = row.value;
    queue_ = saved.queue;
    return {};
  }

  static TestOutcome test(const Behaviour& behaviour, uint64_t seeds) {
    const auto generate = [&](Rng& random) {
      const auto key = static_cast<uint32_t>(random.below(behaviour.keys));
      return Row{key, static_cast<uint32_t>(random.between(100, 999))};
    };
    return test_state_machine<Shop>(
        {.generate = generate, .create = [&] { return std::make_unique<Shop>(behaviour); }},
        {.seeds = seeds, .directory = "", .long_run_entries = 500});
  }

 private:
  Behaviour behaviour_;
  Table table_;
  Rows queue_;
  std::unordered_map<uint32_t, uint32_t> constants_;
};
using SortedShop = Shop<std::map<uint32_t, uint32_t>>;
using HashedShop = Shop<std::unordered_map<uint32_t, uint32_t>>;

void swap_keys_and_values(Saved& saved) {
  for (Row& row : saved.table) std::swap(row.key, row.value);
}
void exchange_two_values(Saved& saved) {
  if (!saved.table.empty()) std::swap(saved.table.front().value, saved.table.back().value);
}
void reverse_queue(Saved& saved) {
  std::ranges::reverse(saved.queue);
}
void sort_queue(Saved& saved) {
  std::ranges::sort(saved.queue, {}, &Row::value);
}
void pass_queue_through_hash_table(Saved& saved) {
  std::unordered_map<size_t, Row> by_position;
  for (const Row& row : saved.queue) by_position.emplace(by_position.size(), row);
  saved.queue.clear();
  for (const auto& [position, row] : by_position) saved.queue.push_back(row);
}

std::string answer_first_key(const std::unordered_set<uint32_t>& keys, Rows& /*queue*/) {
  return keys.empty() ? "" : concat(*keys.begin());
}
std::string queue_all_keys(const std::unordered_set<uint32_t>& keys, Rows& queue) {
  queue.clear();
  for (const uint32_t key : keys) queue.push_back({key, 0});
  return "";
}

bool has_warning(const TestOutcome& outcome) {
  return outcome.report.find("WARNING: some snapshots had the same bytes") != std::string::npos;
}

TEST_SUITE("test_state_machine") {
  TEST_CASE("a snapshot may list an unordered container in iteration order, and the report says so") {
    for (const uint32_t keys : {2, 3, 40}) {
      const TestOutcome hashed = HashedShop::test({keys}, 4);
      CHECK_MESSAGE((hashed && has_warning(hashed)), hashed.report);
    }
    const TestOutcome sorted = SortedShop::test({}, 4);
    CHECK_MESSAGE((sorted && !has_warning(sorted)), sorted.report);
  }

#if defined(__linux__) && defined(__LP64__) && defined(__GLIBCXX__)
  TEST_CASE("a restore() that keeps every byte but not their order fails") {
    for (const auto bug : {swap_keys_and_values, exchange_two_values, reverse_queue, sort_queue,
                           pass_queue_through_hash_table}) {
      const TestOutcome outcome = SortedShop::test({.after_reading = bug}, 100);
      CHECK_MESSAGE(outcome.check == "snapshot", outcome.report);
    }
    CHECK(SortedShop::test({.after_reading = swap_keys_and_values}, 1)
              .report.find("had the same bytes in another order.") != std::string::npos);
  }

  TEST_CASE("it fails beside a constant unordered container") {
    const TestOutcome outcome = SortedShop::test({.after_reading = swap_keys_and_values, .constants = 2}, 20);
    CHECK_MESSAGE(outcome.check == "snapshot", outcome.report);
  }

  TEST_CASE("it fails beside an unordered container too, while that is small") {
    for (const auto bug : {swap_keys_and_values, reverse_queue, sort_queue}) {
      const TestOutcome outcome = HashedShop::test({.after_reading = bug}, 100);
      CHECK_MESSAGE(outcome.check == "snapshot", outcome.report);
    }
  }

  TEST_CASE("an apply() that depends on the order of a container that it has built itself fails") {
    for (const TestOutcome& outcome : {SortedShop::test({.keys = 3, .after_applying = answer_first_key}, 20),
                                       HashedShop::test({.keys = 3, .after_applying = answer_first_key}, 20),
                                       SortedShop::test({.keys = 3, .after_applying = queue_all_keys}, 20)})
      CHECK_MESSAGE(outcome.check == "determinism", outcome.report);
  }
#endif
}

}  // namespace paxoscope::application_order_test
