#include "testing/snapshot_test.h"

#include <algorithm>
#include <exception>
#include <vector>

#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "fuzzing/list_minimizer.h"
#include "testing/storage/byte_difference.h"

namespace paxoscope::snapshot_model {
namespace {

using detail::ComparedValue;
using detail::ErasedSnapshotTest;
using detail::IndexedEntry;

/// Each entry has its own seed, so a shrinker can remove any of them.
struct EntrySeeds {
  std::vector<uint64_t> seeds;
};

struct Failure {
  const char* check;
  std::string text;
  const char* hint = "";
  LogIndex index = 0;
};

/// Runs all checks on one list of entries. Each check throws its Failure.
class StateChecker {
 public:
  explicit StateChecker(const ErasedSnapshotTest& test) : test_(test) {}

  std::optional<Failure> check(const EntrySeeds& entries) {
    try {
      generate(entries);
      apply_all();
      check_determinism();
      check_entry_encoding();
      for (size_t count = 0; count <= log_.size(); ++count) check_restore(count);
      for (size_t end = 2; end <= log_.size(); ++end)
        for (size_t first = 1; first < end; ++first) check_delta(first, end);
      for (size_t count = 0; test_.items && count <= log_.size(); ++count) check_parts(count);
    } catch (const Failure& failure) {
      return failure;
    } catch (const std::exception& exception) {
      return Failure{"application", concat("it threw an exception: ", exception.what())};
    }
    return {};
  }

  [[nodiscard]] bool has_state_changed() const {
    return std::ranges::any_of(expected_,
                               [this](const ComparedValue& state) { return state != expected_[0]; });
  }
  [[nodiscard]] const std::vector<std::string>& labels() const { return labels_; }

 private:
  void generate(const EntrySeeds& entries) {
    LogIndex index = 0;
    for (const uint64_t seed : entries.seeds) {
      Rng random(seed);
      index += random.chance_permille(100) ? 2 : 1;  // A no-op takes an index, but is not applied.
      log_.push_back({index, test_.generate(random)});
      const std::any& entry = log_.back().entry;
      labels_.push_back(concat(
          "index ", index, ": ",
          test_.entry.describe ? plain_line(test_.entry.describe(entry)) : concat("entry ", log_.size())));
    }
  }

  /// Each state is a copy of the previous one, as each snapshot is.
  void apply_all() {
    states_ = {test_.create()};
    expected_ = {test_.state.compared(states_[0])};
    for (const IndexedEntry& entry : log_) {
      std::any next = states_.back();
      test_.apply(next, entry);
      if (test_.state.compared(states_.back()).bytes != expected_.back().bytes)
        throw Failure{
            "copy", concat("applying index ", entry.index, " to a copy changed the original"),
            "A snapshot is a copy of the state, so copies must not share anything that apply() changes.",
            entry.index};
      if (const std::string wrong = test_.invariant ? test_.invariant(next) : ""; !wrong.empty())
        throw Failure{"invariant", concat("after index ", entry.index, ", ", wrong), "", entry.index};
      expected_.push_back(test_.state.compared(next));
      states_.push_back(std::move(next));
    }
  }

  void check_determinism() const {
    constexpr const char* kHint =
        "apply() must depend only on the state, the index and the entry: not on a clock, a random number, an "
        "address or a global variable. A copy of the state must have all of its members.";
    std::any state = test_.create();
    expect(state, 0, {"determinism", "a second state was created", kHint});
    continue_from(state, 0, log_, {"determinism", "a second state applied the same entries", kHint});
  }

  void check_entry_encoding() const {
    constexpr const char* kHint = "The entry's `fields` must list every member.";
    std::vector<IndexedEntry> received;
    for (const auto& [index, entry] : log_) {
      const ComparedValue sent = test_.entry.compared(entry);
      received.push_back({index, test_.entry.decode(sent.bytes)});
      if (!received.back().entry.has_value() || test_.entry.compared(received.back().entry) != sent)
        throw Failure{"encoding",
                      concat("the entry at index ", index, " does not survive encoding and decoding"), kHint,
                      index};
    }
    std::any state = test_.create();
    continue_from(state, 0, received, {"encoding", "the entries were encoded and decoded", kHint});
  }

  void check_restore(size_t count) const {
    const Failure failure{"snapshot",
                          concat("the state at index ", index_of(count), " was encoded and decoded"),
                          "The state's `fields` must list every member that apply() reads or changes."};
    std::any state = transmit(states_[count], count);
    expect(state, count, failure);
    continue_from(state, count, log_, failure);
  }

  void check_delta(size_t first, size_t end) const {
    const std::any changes = test_.changes(states_[end], std::span(log_).subspan(first, end - first));
    std::any state = states_[first];
    test_.merge(state, transmit(changes, end));
    const Failure failure{
        "delta",
        concat("the changes up to index ", index_of(end), " were merged into the state at index ",
               index_of(first)),
        "changes() must return all that those entries did, including deletions, and merge() must repeat it."};
    expect(state, end, failure);
    // A member that the comparison cannot see may show in the next state.
    if (end == log_.size()) return;
    test_.apply(state, log_[end]);
    expect(state, end + 1, failure);
  }

  void check_parts(size_t count) const {
    for (const uint32_t size : {1u, 3u}) {
      std::any state = transmit(test_.part(states_[count], 0, size), count);
      for (uint32_t first = size; first < test_.items(states_[count]); first += size)
        test_.merge(state, transmit(test_.part(states_[count], first, size), count));
      expect(state, count,
             {"parts", "the state was sent in parts of " + quantity(size, "item"),
              "Merging the other parts into the first one must give the whole state."});
    }
  }

  [[nodiscard]] std::any transmit(const std::any& state, size_t count) const {
    std::any decoded = test_.state.decode(test_.state.compared(state).bytes);
    if (decoded.has_value()) return decoded;
    throw Failure{"snapshot", concat("the state at index ", index_of(count), " cannot be decoded"),
                  "The state's `fields` must read exactly what it writes.", index_of(count)};
  }

  void continue_from(std::any& state, size_t count, const std::vector<IndexedEntry>& log,
                     const Failure& failure) const {
    while (count < log.size()) {
      test_.apply(state, log[count]);
      expect(state, ++count, failure);
    }
  }

  /// Throws `failure`, with the difference added, unless `state` is the one after `count` entries.
  void expect(const std::any& state, size_t count, const Failure& failure) const {
    const ComparedValue found = test_.state.compared(state);
    const ComparedValue& expected = expected_[count];
    if (found == expected) return;
    const std::string text = test_.state.describe ? test_.state.describe(state) : "";
    const std::string expected_text = test_.state.describe ? test_.state.describe(states_[count]) : "";
    const std::string difference =
        text != expected_text ? concat("it is “", text, "” instead of “", expected_text, "”")
        : found.bytes == expected.bytes
            ? "operator== finds a difference in a member that is not encoded"
            : "its encoding is " + storage_model::describe_difference(found.bytes, expected.bytes);
    throw Failure{failure.check, concat(failure.text, ". At index ", index_of(count), ", ", difference),
                  failure.hint, index_of(count)};
  }

  [[nodiscard]] LogIndex index_of(size_t count) const { return count == 0 ? 0 : log_[count - 1].index; }

  const ErasedSnapshotTest& test_;
  std::vector<IndexedEntry> log_;
  std::vector<std::string> labels_;
  /// Both are indexed by the number of entries applied.
  std::vector<std::any> states_;
  std::vector<ComparedValue> expected_;
};

std::string describe_pass(const ErasedSnapshotTest& test, const SnapshotTestOptions& options,
                          bool has_state_changed) {
  std::string text =
      concat(quantity(options.seeds, "seed"), " passed.\nCompared ",
             test.state.has_equality ? "with operator==" : "by their encoding",
             ": states that were copied, applied twice, decoded and continued, or merged from changes()",
             test.items ? " or from parts" : "", ", over ", options.entries, " entries.\nNot tested: ",
             test.invariant ? "" : "whether apply() computes the right state (no invariant); ",
             "add_to(); a dependence on the machine, on the order of an unordered container, or on a clock "
             "that did not tick during a seed.\n");
  if (!test.state.has_equality)
    text +=
        "WARNING: the state has no operator==, so a member that `fields` omits was NOT seen, unless an "
        "encoded "
        "member depends on it. Define operator==, which may be `= default`.\n";
  if (!has_state_changed)
    text +=
        "WARNING: no entry ever changed the state, so it was NOT tested. Check generate, apply(), `fields` "
        "and "
        "operator==.\n";
  return text;
}

}  // namespace
}  // namespace paxoscope::snapshot_model

namespace paxoscope::detail {

TestOutcome test_erased_snapshots(const ErasedSnapshotTest& test, const SnapshotTestOptions& options) {
  using snapshot_model::EntrySeeds, snapshot_model::Failure;
  if (options.seeds == 0 || options.entries < 2)
    return {"usage", "SnapshotTestOptions needs at least 1 seed and 2 entries.\n"};
  bool has_state_changed = false;
  for (uint64_t seed = options.first_seed; seed - options.first_seed < options.seeds; ++seed) {
    EntrySeeds entries;
    for (Rng random(seed); entries.seeds.size() < options.entries;) entries.seeds.push_back(random.next());
    std::optional<Failure> failure;
    std::vector<std::string> labels;
    const auto try_entries = [&](EntrySeeds candidate, size_t /*chunk_size*/) {
      snapshot_model::StateChecker checker(test);
      std::optional<Failure> found = checker.check(candidate);
      has_state_changed = has_state_changed || (!found && checker.has_state_changed());
      if (!found || (failure && std::string_view(found->check) != failure->check)) return false;
      entries = std::move(candidate);
      failure = std::move(found);
      labels = checker.labels();
      return true;
    };
    if (!try_entries(entries, 0)) continue;
    while (minimize_list(entries, &EntrySeeds::seeds, {.first_size = entries.seeds.size()}, try_entries,
                         [] { return true; }))
      continue;
    std::string report =
        concat("Seed ", seed, " failed the check '", failure->check, "': ", plain_line(failure->text), ".\n");
    if (*failure->hint != '\0') {
      report += concat(failure->hint, "\n");
      if (!test.state.has_equality)
        report += "If equal states can have different encodings, define operator==.\n";
    }
    report += concat("The smallest run that failed has ", quantity(labels.size(), "entry", "entries"), ".\n");
    for (const std::string& label : labels) report += concat("  ", label, "\n");
    report += concat("To repeat it, set .seeds = 1 and .first_seed = ", seed, " in the options.\n");
    return {failure->check, report, seed, failure->index};
  }
  return {"", snapshot_model::describe_pass(test, options, has_state_changed)};
}

}  // namespace paxoscope::detail
