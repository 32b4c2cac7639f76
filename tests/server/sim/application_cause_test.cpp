// test_state_machine() must name the real cause of a failure: apply(), a snapshot or a counter's size.
#include <doctest/doctest.h>

#include <unordered_map>

#include "base/text.h"
#include "testing/simulation/snapshot_probe.h"
#include "testing/state_machine_test.h"
#include "tests/files.h"

namespace paxoscope::application_cause_test {

uint32_t random_number(Rng& random) {
  return static_cast<uint32_t>(random.below(1'000));
}

bool says(const TestOutcome& outcome, std::string_view words) {
  return outcome.report.find(words) != std::string::npos;
}

enum class Flaw : uint8_t { none, takes_first, evicts_first, omits_count };

/// Holds up to `capacity` jobs. Its snapshot is sorted, so it does not show the map's order.
struct Jobs : StateMachine<uint32_t> {
  std::string apply(LogIndex /*position*/, const uint32_t& job) override {
    waiting[job] = 1;
    if (waiting.size() <= capacity) return "";
    const bool uses_order = flaw == Flaw::takes_first || flaw == Flaw::evicts_first;
    const uint32_t taken =
        (uses_order ? std::next(waiting.begin()) : std::ranges::min_element(waiting))->first;
    waiting.erase(taken);
    return flaw == Flaw::evicts_first ? "" : concat(taken, " is number ", ++count);
  }
  std::unique_ptr<Parts> snapshot() override {
    auto saved = waiting;
    saved[kCountKey] = flaw == Flaw::omits_count ? 0 : count;
    return parts_of(saved);
  }
  Result<void> restore(Parts& parts) override {
    waiting.clear();
    if (!read_parts(parts, waiting)) return fail("no jobs");
    count = waiting.extract(kCountKey).mapped();
    return {};
  }

  static constexpr uint32_t kCountKey = 1'000;
  Flaw flaw = Flaw::none;
  size_t capacity = 5;
  std::unordered_map<uint32_t, uint32_t> waiting;
  uint32_t count = 0;
};

struct ComparableJobs final : Jobs {
  bool operator==(const ComparableJobs& other) const {
    return waiting == other.waiting && count == other.count;
  }
};

template <class Machine>
TestOutcome test_jobs(Flaw flaw, const std::string& directory = "") {
  const auto create = [flaw] {
    auto jobs = std::make_unique<Machine>();
    jobs->flaw = flaw;
    return jobs;
  };
  return test_state_machine<Machine>({.generate = random_number, .create = create},
                                     {.seeds = 4, .directory = directory});
}

TEST_SUITE("test_state_machine") {
  TEST_CASE("an unordered_map whose order does not matter is not blamed") {
    for (const auto test : {test_jobs<Jobs>, test_jobs<ComparableJobs>}) {
      CHECK(test(Flaw::none, "").check == "");
      CHECK(test(Flaw::omits_count, "").check == "snapshot");
    }
  }

  // The ledger is told of an odd answer that the state machine never gives again.
  TEST_CASE("a rare random choice is not blamed on the snapshot") {
    using namespace simulation;
    const StateMachineTest<Jobs> test;
    const detail::TestedApplication application{
        [&] { return std::make_unique<detail::TypedMachine<Jobs>>(test, std::make_unique<Jobs>()); }, {}};
    const std::vector<detail::GeneratedEntry> entries(2, {to_bytes(uint32_t{7}), "job", true});
    Ledger ledger(application, entries);
    MachineInstance original = ledger.new_instance();
    REQUIRE(original.apply(1, entries[0].bytes));
    const ObservedState state = original.observe().value();
    REQUIRE(!ledger.add(1, {1, 0, 0, 0, "", state}));
    REQUIRE(original.apply(2, entries[1].bytes));

    SUBCASE("in the original") {
      REQUIRE(!ledger.add(2, {1, 1, 1, 0, "odd", state}));
      CHECK(probe_snapshots(ledger, 2, state, original).value().check == Check::determinism);
    }
    SUBCASE("at a server that has restored a snapshot") {
      REQUIRE(!ledger.add(2, {1, 1, 1, 0, "", state}));
      CHECK(ledger.add(2, {2, 1, 1, 1, "odd", state}).value().check == Check::agreement);
    }
  }
}

}  // namespace paxoscope::application_cause_test
