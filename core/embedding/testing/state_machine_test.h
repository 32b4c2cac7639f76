// Tests an application's state machine on real replicas, in virtual time and under faults. Link
// paxoscope::simulation. web/docs/testing-applications.md describes the checks.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/rng.h"
#include "library/encoding.h"
#include "node/node.h"
#include "testing/compared_value.h"
#include "testing/test_outcome.h"

namespace paxoscope {

struct StateMachineTestOptions {
  uint64_t seeds = 100;
  uint64_t first_seed = 1;
  /// The ID of a protocol with a log. If it is empty, odd seeds run "omnipaxos" and even ones "raft-both".
  std::string protocol = {};
  std::string directory = ".";  ///< A failure's recording is saved here, unless this is empty.
  /// After the seeds, one state machine applies this many entries, without servers. A counter of 8 bits
  /// overflows by default, and one of 16 bits needs several hundred thousand. 0 omits this run.
  uint64_t long_run_entries = 5'000;
};

/// A state as named rows of text, such as `{{"tickets", "2"}, {"seat 4", "Ada"}}`.
using StateDescription = std::map<std::string, std::string>;

namespace detail {

template <class T>
T entry_type_of(const StateMachine<T>&);

/// One instance of the user's state machine, whose entries are encoded.
class TestedMachine : public NodeCore::Machine {
 public:
  /// Returns what the user's invariant finds wrong, or an empty string.
  [[nodiscard]] virtual std::string check_invariant() const = 0;
  /// Returns nothing if the user's type has no operator==. `other` has the same type.
  [[nodiscard]] virtual std::optional<bool> equals(const TestedMachine& other) const = 0;
  /// Returns no rows if the user gave no description.
  [[nodiscard]] virtual StateDescription describe() const { return {}; }
};

struct GeneratedEntry {
  std::string bytes;
  std::string label;       ///< May be empty.
  bool survives_encoding;  ///< False if decoding fails, or gives an entry that is not equal.
};

struct TestedApplication {
  std::function<std::unique_ptr<TestedMachine>()> create;
  std::function<GeneratedEntry(Rng&)> generate;
};

TestOutcome test_application(const TestedApplication& application, const StateMachineTestOptions& options,
                             bool entry_has_equality = false);

}  // namespace detail

/// What test_state_machine() needs to know about `Machine`, which is derived from StateMachine<Entry>.
template <class Machine>
struct StateMachineTest {
  using Entry = decltype(detail::entry_type_of(std::declval<const Machine&>()));

  /// Returns a random entry. It must draw all its choices from the argument, or a seed cannot be repeated.
  std::function<Entry(Rng&)> generate = {};
  /// Optional. Returns what is wrong with the state, or an empty string.
  std::function<std::string(const Machine&)> invariant = {};
  /// Optional. Returns a short text for an entry, which the report and the recording show.
  std::function<std::string(const Entry&)> label = {};
  /// Returns an empty state machine. Optional if `Machine` has a default constructor.
  std::function<std::unique_ptr<Machine>()> create = {};
  /// Optional. Describes the state, leaving out whatever may differ between servers. The test compares the
  /// rows, the report lists those that differ, and the recording shows them.
  std::function<StateDescription(const Machine&)> describe = {};
};

namespace detail {

template <class Machine>
class TypedMachine final : public TestedMachine {
 public:
  using Entry = typename StateMachineTest<Machine>::Entry;

  TypedMachine(const StateMachineTest<Machine>& test, std::unique_ptr<Machine> machine)
      : test_(test), machine_(std::move(machine)) {}

  std::string apply(LogIndex position, const std::string_view& bytes) override {
    return try_apply(position, bytes).value_or("");
  }
  Result<std::string> try_apply(LogIndex position, const std::string_view& bytes) override {
    return from_bytes<Entry>(bytes).and_then(
        [&](const Entry& entry) { return base().try_apply(position, entry); });
  }
  [[nodiscard]] bool is_well_formed(const std::string_view& bytes) const override {
    const Result<Entry> entry = from_bytes<Entry>(bytes);
    return entry && base().is_well_formed(*entry);
  }
  std::unique_ptr<Parts> snapshot() override { return base().snapshot(); }
  Result<void> restore(Parts& parts) override { return base().restore(parts); }

  [[nodiscard]] std::string check_invariant() const override {
    return test_.invariant ? test_.invariant(*machine_) : "";
  }
  [[nodiscard]] std::optional<bool> equals([[maybe_unused]] const TestedMachine& other) const override {
    if constexpr (std::equality_comparable<Machine>)
      return *machine_ == *static_cast<const TypedMachine&>(other).machine_;
    else
      return std::nullopt;
  }
  [[nodiscard]] StateDescription describe() const override {
    return test_.describe ? test_.describe(*machine_) : StateDescription();
  }

 private:
  /// The overrides may be private.
  [[nodiscard]] StateMachine<Entry>& base() const { return *machine_; }

  const StateMachineTest<Machine>& test_;
  std::unique_ptr<Machine> machine_;
};

}  // namespace detail

/// Runs the seeds, and then the long run, until one fails. It shrinks that run, and saves it as a recording.
/// All of the user's functions run on the calling thread.
template <class Machine>
[[nodiscard]] TestOutcome test_state_machine(StateMachineTest<Machine> test,
                                             const StateMachineTestOptions& options = {}) {
  using Entry = typename StateMachineTest<Machine>::Entry;
  if constexpr (std::default_initializable<Machine>) {
    if (!test.create) test.create = [] { return std::make_unique<Machine>(); };
  }
  if (!test.generate) return {"usage", "StateMachineTest::generate is not set."};
  if (!test.create)
    return {"usage", "The state machine has no default constructor, so set StateMachineTest::create."};
  const auto create = [&test] {
    return std::make_unique<detail::TypedMachine<Machine>>(test, test.create());
  };
  const auto generate = [&test](Rng& random) {
    const Entry entry = test.generate(random);
    std::string bytes = to_bytes(entry);
    const Result<Entry> decoded = from_bytes<Entry>(bytes);
    return detail::GeneratedEntry{
        std::move(bytes), test.label ? test.label(entry) : "",
        decoded && (!detail::HasEquality<Entry>::value || detail::are_equal(entry, *decoded))};
  };
  return detail::test_application({create, generate}, options, detail::HasEquality<Entry>::value);
}

}  // namespace paxoscope
