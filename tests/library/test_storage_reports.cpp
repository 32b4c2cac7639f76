// What test_storage() reports: the member that a storage has lost, and what a pass has not tested.
#include <doctest/doctest.h>

#include "testing/storage_test.h"
#include "tests/library/key_value.h"

namespace paxoscope::storage_reports_test {

using test_library::KeyValue;
using Storage = omnipaxos::Storage<KeyValue>;
using Snapshot = omnipaxos::Snapshot<KeyValue>;

/// `damage` changes what a restart finds.
template <class Entry>
TestOutcome test_damaged(Entry (*generate)(Rng&), void (*damage)(omnipaxos::Storage<Entry>&),
                         const StorageTestOptions& options = {}) {
  omnipaxos::Storage<Entry> disk;
  const auto open = [&] {
    DriverStorage<Entry> stored{disk, {}, [&](const auto& storage, const auto& done) {
                                  disk = storage;
                                  done({});
                                }};
    if (damage) damage(stored.storage);
    return stored;
  };
  return test_storage<DriverStorage<Entry>>({generate, [&] { disk = {}; }, open}, options);
}

KeyValue random_pair(Rng& random) {
  return {concat("key ", random.below(100)), random.next()};
}

template <class T, class Change>
void edit(std::shared_ptr<const T>& shared, const Change& change) {
  if (!shared) return;
  const auto copy = std::make_shared<T>(*shared);
  change(*copy);
  shared = copy;
}

struct Note {
  uint64_t encoded = 0, omitted = 0;
  bool operator==(const Note&) const = default;
};
template <class A>
void fields(A& a, Note& note) {
  a(note.encoded);
}

struct Blob {
  std::shared_ptr<const std::string> data;
  bool operator==(const Blob&) const = default;
};
template <class A>
void fields(A& a, Blob& blob) {
  a(blob.data);
}

struct Incomparable {};
struct Either : std::variant<int, Incomparable> {};
static_assert(!detail::HasEquality<Either>::value);

TEST_SUITE("test_storage") {
  TEST_CASE("an operator== that compares addresses raises no false alarm") {
    const auto blob = [](const char* text) { return Blob{std::make_shared<const std::string>(text)}; };
    CHECK(detail::are_equal(blob("a"), blob("a")));
    CHECK_FALSE(detail::are_equal(blob("a"), blob("b")));
    CHECK_FALSE(detail::are_equal(Note{1, 2}, Note{1, 3}));
  }

  TEST_CASE("a failure names the member, with the value that was found and the one that was expected") {
    const std::pair<const char*, void (*)(Storage&)> cases[] = {
        {"PaxosValues::decided is 0 instead of ", [](Storage& s) { s.state.edit().decided = 0; }},
        {"PaxosValues::stop->options.read_quorum is 0 instead of 3",
         [](Storage& s) { edit(s.state.edit().stop, [](StopSign& stop) { stop.options.read_quorum = 0; }); }},
        {"PaxosValues::options.size() is 0 instead of 1", [](Storage& s) { s.state.edit().options.clear(); }},
        {"PaxosValues::sealed[0].sealed_length is 0 instead of ",
         [](Storage& s) {
           for (SealedConfiguration& sealed : s.state.edit().sealed) sealed.sealed_length = 0;
         }},
        {"the shadow log's length() is 0 instead of ", [](Storage& s) { s.attempts = {}; }},
        {"Storage::snapshot is null instead of set", [](Storage& s) { s.snapshot = nullptr; }},
        {"Storage::snapshot->index is 0 instead of ",
         [](Storage& s) { edit(s.snapshot, [](Snapshot& kept) { kept.index = 0; }); }},
        {"Storage::snapshot->state is encoded as \"\\x00\\x00\\x00\\x00\" (4 bytes) instead of ",
         [](Storage& s) { edit(s.snapshot, [](Snapshot& kept) { kept.state = {}; }); }},
        {"Storage::snapshot->proposers.rows().size() is 0 instead of 1",
         [](Storage& s) { edit(s.snapshot, [](Snapshot& kept) { kept.proposers = {}; }); }},
        {"Storage::snapshot->sealed.size() is 0 instead of 1",
         [](Storage& s) { edit(s.snapshot, [](Snapshot& kept) { kept.sealed = {}; }); }}};
    for (const auto& [text, damage] : cases) {
      const TestOutcome outcome = test_damaged(random_pair, damage);
      CHECK_MESSAGE(outcome.report.find(text) != std::string::npos, outcome.report);
    }
  }

  TEST_CASE("operator== finds a member that an entry's fields omits") {
    const TestOutcome outcome = test_damaged<Note>(
        [](Rng& random) {
          return Note{random.next(), 1};
        },
        [](auto& storage) {
          storage.log = from_bytes<decltype(storage.log)>(to_bytes(storage.log)).value();
        });
    CHECK_MESSAGE(outcome.report.find("a member that its `fields` omits") != std::string::npos,
                  outcome.report);
    CHECK(outcome.check == "append");
  }

  TEST_CASE("a pass says what was not tested") {
    const auto check_says = [](const TestOutcome& outcome, const char* text) {
      CHECK_MESSAGE((outcome && outcome.report.find(text) != std::string::npos), outcome.report);
    };
    const TestOutcome pairs = test_damaged<KeyValue>(random_pair, nullptr);
    for (const char* text : {"torn writes", "fsync", "entry's `fields` omits", "test_snapshots"})
      check_says(pairs, text);
    CHECK(pairs.report.find("WARNING") == std::string::npos);
    check_says(test_damaged<KeyValue>(random_pair, nullptr, {.compacts = false}), "Not tested: snapshots");
    check_says(test_damaged<Note>([](Rng&) { return Note(); }, nullptr), "has no StateOf");
  }
}

}  // namespace paxoscope::storage_reports_test
