// Tests an application's StateOf<Entry>, with which a Paxos, a Raft or a Driver takes its snapshots. It is
// part of paxoscope::core. web/docs/testing-applications.md describes the checks.
#pragma once

#include <any>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "base/rng.h"
#include "storage/state_of.h"
#include "testing/compared_value.h"
#include "testing/test_outcome.h"

namespace paxoscope {

struct SnapshotTestOptions {
  uint64_t seeds = 100;
  uint64_t first_seed = 1;
  uint32_t entries = 24;  ///< For each seed. The time grows with its square.
};

/// What test_snapshots() needs to know.
template <class Entry>
struct SnapshotTest {
  using State = typename StateOf<Entry>::Type;

  /// Returns a random entry. It must draw all its choices from the argument, or a seed cannot be repeated.
  std::function<Entry(Rng&)> generate = {};
  /// Optional. Returns what is wrong with the state, or an empty string.
  std::function<std::string(const State&)> invariant = {};
  /// Optional. Returns a short text for an entry, for the report.
  std::function<std::string(const Entry&)> label = {};
  /// Optional. Returns a short text for a state, for the report.
  std::function<std::string(const State&)> describe = {};
};

namespace detail {

struct IndexedEntry {
  LogIndex index = 0;
  std::any entry;
};

/// A SnapshotTest and its StateOf without their types. An empty function is one that the user does not have.
struct ErasedSnapshotTest {
  struct Type {
    bool has_equality = false;
    std::function<ComparedValue(const std::any&)> compared;
    /// Returns an empty value if the bytes cannot be decoded.
    std::function<std::any(const std::string&)> decode;
    std::function<std::string(const std::any&)> describe;
  };

  Type entry, state;
  std::function<std::any(Rng&)> generate;
  std::function<std::any()> create;
  std::function<void(std::any&, const IndexedEntry&)> apply;
  std::function<std::string(const std::any&)> invariant;
  std::function<std::any(const std::any&, std::span<const IndexedEntry>)> changes;
  std::function<void(std::any&, const std::any&)> merge;
  std::function<uint32_t(const std::any&)> items;
  std::function<std::any(const std::any&, uint32_t, uint32_t)> part;
};

TestOutcome test_erased_snapshots(const ErasedSnapshotTest& test, const SnapshotTestOptions& options);

template <class T>
ErasedSnapshotTest::Type erase_type(const std::function<std::string(const T&)>& describe) {
  ErasedSnapshotTest::Type type;
  type.has_equality = HasEquality<T>::value;
  type.compared = [](const std::any& value) { return ComparedValue::of(std::any_cast<const T&>(value)); };
  type.decode = [](const std::string& bytes) {
    Result<T> decoded = from_bytes<T>(bytes);
    return decoded ? std::any(std::move(*decoded)) : std::any();
  };
  if (describe)
    type.describe = [describe](const std::any& value) { return describe(std::any_cast<const T&>(value)); };
  return type;
}

}  // namespace detail

/// Applies random entries, and checks that a state which is copied, encoded and decoded, or merged from its
/// changes equals the one that has applied them all. A failure's report lists the fewest entries that show
/// it.
template <class Entry>
[[nodiscard]] TestOutcome test_snapshots(const SnapshotTest<Entry>& test,
                                         const SnapshotTestOptions& options = {}) {
  using Of = StateOf<Entry>;
  using State = typename Of::Type;
  using std::any, std::any_cast;
  if (!Of::exists) return {"usage", "The entry type has no StateOf. Specialize it before the test.\n"};
  if (!test.generate) return {"usage", "SnapshotTest::generate is not set.\n"};
  detail::ErasedSnapshotTest erased;
  erased.entry = detail::erase_type<Entry>(test.label);
  erased.state = detail::erase_type<State>(test.describe);
  erased.generate = [&](Rng& random) { return any(test.generate(random)); };
  erased.create = [] { return any(State{}); };
  erased.apply = [](any& state, const detail::IndexedEntry& next) {
    Of::apply(any_cast<State&>(state), next.index, any_cast<const Entry&>(next.entry));
  };
  if (test.invariant)
    erased.invariant = [&](const any& state) { return test.invariant(any_cast<const State&>(state)); };
  erased.merge = [](any& into, const any& changes) {
    Of::merge(any_cast<State&>(into), any_cast<const State&>(changes));
  };
  erased.changes = [](const any& at_end, std::span<const detail::IndexedEntry> entries) {
    return any(State(Of::changes(any_cast<const State&>(at_end), [&](auto&& visit) {
      for (const detail::IndexedEntry& one : entries) visit(one.index, any_cast<const Entry&>(one.entry));
    })));
  };
  if constexpr (requires(const State& state) { Of::items(state); }) {
    erased.items = [](const any& state) { return Of::items(any_cast<const State&>(state)); };
    erased.part = [](const any& state, uint32_t first, uint32_t count) {
      return any(State(Of::part(any_cast<const State&>(state), first, count)));
    };
  }
  return detail::test_erased_snapshots(erased, options);
}

}  // namespace paxoscope
