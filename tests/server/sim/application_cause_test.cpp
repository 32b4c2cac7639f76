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
#if defined(__linux__) && defined(__LP64__) && defined(__GLIBCXX__)
  TEST_CASE("an apply() that depends on an unordered_map's order is not blamed on the snapshot") {
    const test::Scratch scratch;
    const std::string directory = scratch.file("failures");
    for (const Flaw flaw : {Flaw::takes_first, Flaw::evicts_first})
      for (const auto test : {test_jobs<Jobs>, test_jobs<ComparableJobs>}) {
        const TestOutcome outcome = test(flaw, directory);
        INFO(outcome.report);
        CHECK(outcome.check == "determinism");
        CHECK(says(outcome, "only the iteration order of their unordered containers"));
        CHECK(!says(outcome, "must save every member"));
        CHECK(test(flaw, directory).report == outcome.report);
      }
  }
#endif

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

/// Counts a quarter of the entries in a `Count`, and saves that as a `Saved`.
template <class Count, class Saved>
struct Counter final : StateMachine<uint32_t> {
  std::string apply(LogIndex /*position*/, const uint32_t& entry) override {
    if (entry % 4 == 0) has_wrapped = ++count == 0;
    return entry % 16 == 1 ? concat(uint64_t{count}) : "";
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(uint64_t{static_cast<Saved>(count)}); }
  Result<void> restore(Parts& parts) override {
    uint64_t saved = 0;
    if (!read_parts(parts, saved)) return fail("no count");
    count = static_cast<Count>(saved);
    return {};
  }

  static TestOutcome test(bool describes, const StateMachineTestOptions& options) {
    StateMachineTest<Counter> tested{random_number};
    tested.invariant = [](const Counter& counter) {
      return counter.has_wrapped ? "the count has wrapped" : "";
    };
    if (describes)
      tested.describe = [](const Counter& counter) {
        return StateDescription{{"count", concat(uint64_t{counter.count})}};
      };
    return test_state_machine(tested, options);
  }

  Count count = 0;
  bool has_wrapped = false;
};

/// Its state grows with every entry. The snapshot has the number of entries in 8 bits.
struct Journal final : StateMachine<uint32_t> {
  std::string apply(LogIndex /*position*/, const uint32_t& entry) override {
    text.append(bytes_per_entry, 'x');
    count += has_count ? 1 : 0;
    return entry % 16 == 1 ? concat(count) : "";
  }
  std::unique_ptr<Parts> snapshot() override {
    ++snapshots;
    std::vector<std::string> saved = {std::string(1, static_cast<char>(count))};
    for (size_t i = 0; i < text.size(); i += kPieceBytes) saved.push_back(text.substr(i, kPieceBytes));
    return std::make_unique<Pieces>(std::move(saved));
  }
  Result<void> restore(Parts& parts) override {
    count = static_cast<uint8_t>(parts.next().at(0));
    text.clear();
    for (std::string piece = parts.next(); !piece.empty(); piece = parts.next()) text += piece;
    return {};
  }

  struct Pieces final : Parts {
    explicit Pieces(std::vector<std::string> all) : pieces(std::move(all)) {}
    std::string next() override { return read < pieces.size() ? std::move(pieces[read++]) : ""; }
    std::vector<std::string> pieces;
    size_t read = 0;
  };
  static constexpr size_t kPieceBytes = 60'000;
  static inline size_t bytes_per_entry = 0, snapshots = 0;
  static inline bool has_count = false;
  std::string text;
  uint32_t count = 0;
};

TEST_SUITE("test_state_machine") {
  TEST_CASE("by default, the long run overflows a counter of 8 bits") {
    const StateMachineTestOptions options{.seeds = 2, .directory = ""};
    const TestOutcome saved = Counter<uint32_t, uint8_t>::test(true, options);
    INFO(saved.report);
    CHECK(saved.check == "snapshot");
    CHECK(says(saved, "“count” is “256” in the original, but “0” in the restored copy."));
    CHECK(says(saved, "too few bits"));
    CHECK(Counter<uint32_t, uint8_t>::test(false, options).check == "snapshot");

    const TestOutcome wrapped = Counter<uint8_t, uint8_t>::test(true, options);
    INFO(wrapped.report);
    CHECK(wrapped.check == "invariant");
    CHECK(says(wrapped, "“count” is “255” before the entry, but “0” after it."));
    CHECK(Counter<uint16_t, uint16_t>::test(true, options));
  }

  TEST_CASE("the long run finds a counter in a state that keeps growing") {
    Journal::bytes_per_entry = 100;
    Journal::has_count = true;
    CHECK(test_state_machine<Journal>({random_number}, {.seeds = 1, .directory = ""}).check == "snapshot");
  }

  TEST_CASE("the long run takes few snapshots of a large state, and ends before that is too large") {
    Journal::bytes_per_entry = 20'000;
    Journal::has_count = false;
    StateMachineTestOptions options{.seeds = 1, .directory = "", .long_run_entries = 0};
    Journal::snapshots = 0;
    CHECK(says(test_state_machine<Journal>({random_number}, options), "Not tested: a long run"));
    const size_t without_long_run = std::exchange(Journal::snapshots, 0);
    options.long_run_entries = 5'000;
    const TestOutcome outcome = test_state_machine<Journal>({random_number}, options);
    CHECK_MESSAGE((outcome && says(outcome, "ended early")), outcome.report);
    CHECK(Journal::snapshots - without_long_run < 300);
  }

  TEST_CASE("a longer run overflows a counter of 16 bits, and its report says how to repeat it") {
    const TestOutcome outcome = Counter<uint32_t, uint16_t>::test(
        true, {.seeds = 1, .first_seed = 5, .directory = "", .long_run_entries = 300'000});
    INFO(outcome.report);
    CHECK(outcome.check == "snapshot");
    CHECK(says(outcome, "{.seeds = 1, .first_seed = 5, .long_run_entries = 300000}"));
  }

  TEST_CASE("a failure's recording has both states in its verdict") {
    const test::Scratch scratch;
    const StateMachineTestOptions options{.seeds = 1, .directory = scratch.file("failures")};
    const auto has = [](const TestOutcome& outcome, std::string_view table) {
      return !outcome.recording.empty() && read_file(outcome.recording).find(table) != std::string::npos;
    };
    CHECK(has(Counter<uint32_t, uint8_t>::test(true, options),
              R"("states":[["","Original","Restored copy"],["count","256","0"]])"));
    CHECK(has(Counter<uint8_t, uint8_t>::test(true, options),
              R"("states":[["","Before the entry","After it"],["count","255","0"]])"));
    // Without a description, there are the answers and the snapshots.
    const TestOutcome omitted = test_jobs<Jobs>(Flaw::omits_count, options.directory);
    CHECK(has(omitted, R"x("states":[["","Original","Restored copy"],["(answer)",)x"));
    CHECK(has(omitted, R"x(["(snapshot)",)x"));
  }
}

}  // namespace paxoscope::application_cause_test
