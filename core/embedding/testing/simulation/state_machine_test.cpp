#include "testing/state_machine_test.h"

#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>

#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "default_protocols.h"
#include "node/platform/private_file.h"
#include "node_simulation/workload/case_shrinker.h"
#include "protocols.h"
#include "testing/simulation/application_case.h"
#include "testing/simulation/crash_note.h"
#include "testing/simulation/direct_run.h"
#include "testing/simulation/long_run.h"
#include "testing/simulation/order_probe.h"

namespace paxoscope::simulation {
namespace {

namespace workload = native::sim::workload;

Result<const Protocol<Payload>*> protocol_for(const StateMachineTestOptions& options, uint64_t seed) {
  const std::string id = !options.protocol.empty() ? options.protocol
                         : seed % 2 == 1           ? kDefaultProtocol
                                                   : kDefaultServerProtocol;
  std::string choices;
  for (const Protocol<Payload>* protocol : server_protocols()) {
    if (!protocol->info().traits.has_log) continue;
    if (protocol->info().id == id) return protocol;
    append_item(choices, ", ", protocol->info().id);
  }
  return fail(
      concat("StateMachineTestOptions::protocol is ", quote(id), ", but must be one of: ", choices, "."));
}

/// Returns whether there is a file at `path` that differs from `text`.
bool holds_other_text(const std::string& path, const std::string& text) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  std::ifstream file(path, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(file), {}) != text;
}

/// One seed's case and entries.
class SeedTest {
 public:
  SeedTest(const detail::TestedApplication& application, const StateMachineTestOptions& options,
           const Protocol<Payload>& protocol, uint64_t seed, bool is_long_run)
      : application_(application),
        options_(options),
        is_long_run_(is_long_run),
        case_(draw_application_case(protocol, seed)),
        crash_note_(concat("test_state_machine: the program has crashed in ",
                           is_long_run ? "the long run of " : "", "seed ", case_.seed,
                           ". To repeat it, pass the options ", replay(), ".\n")) {}

  TestOutcome run(TestCoverage& coverage) {
    generate(is_long_run_ ? options_.long_run_entries : case_.requests.size());
    for (const detail::GeneratedEntry& entry : entries_)
      if (!entry.survives_encoding)
        return {
            "encoding",
            concat(
                "The entry ", in_quotes(entry.label),
                " is different after it has been encoded and decoded. Its fields() function must list every "
                "member.\nTo repeat it, pass the options ",
                replay(), ".\n"),
            case_.seed};
    return is_long_run_ ? run_long(coverage) : run_cluster(coverage);
  }

 private:
  /// Extends the entries to `count`. Beyond those that the case needs, it stops if they take too much memory.
  void generate(uint64_t count) {
    constexpr size_t kMaxBytes = size_t{256} << 20U;
    for (size_t bytes = 0;
         entries_.size() < count && (bytes < kMaxBytes || entries_.size() < case_.requests.size());) {
      detail::GeneratedEntry& entry = entries_.emplace_back(application_.generate(random_));
      entry.label = entry.label.empty() ? concat("entry ", entries_.size()) : plain_line(entry.label);
      bytes += sizeof entry + entry.bytes.size() + entry.label.size();
    }
  }

  TestOutcome run_cluster(TestCoverage& coverage) {
    ApplicationRun run = play(case_);
    coverage.add(run.coverage);
    if (!run.result.failure) return check_hash_order(entries_.size());
    if (TestOutcome order = rule_out_hash_order(run.result.failure->check); !order) return order;

    const auto try_case = [&](const ServerCase& candidate) { return play(candidate).result; };
    const ServerCase smallest =
        workload::shrink_server_case(case_, run.result.failure->check, {.play = try_case});
    const bool repeats = record(smallest, run) || record(case_, run);
    return describe(
        run, repeats,
        concat(repeats ? "The smallest run that failed again has " : "The run has ",
               quantity(case_.servers.size(), "server"), ", ", quantity(case_.requests.size(), "request"),
               ", ", quantity(case_.faults.size(), "fault"), " and ",
               quantity(case_.tasks.size(), "operator task"), "."));
  }

  TestOutcome run_long(TestCoverage& coverage) {
    size_t played = 0;
    std::optional<DirectFailure> failure =
        direct_.run([&](Ledger& ledger, std::span<const EntryNumber> entries) {
          LongRunResult result = play_long_run(ledger, entries, SnapshotChecks::spaced);
          coverage.long_run_applied = ledger.applied().size();
          coverage.long_run_ended_early = result.ended_early || entries.size() < options_.long_run_entries;
          coverage.has_ignored_order |= ledger.has_ignored_order();
          played = ledger.applied().empty() ? 0 : ledger.applied().rbegin()->second.entry + 1;
          return result.finding;
        });
    if (!failure) return check_hash_order(played);
    if (TestOutcome order = rule_out_hash_order(failure->finding.check, played); !order) return order;
    DirectFailure smallest =
        direct_.shrink(std::move(*failure), [](Ledger& ledger, std::span<const EntryNumber> entries) {
          return play_long_run(ledger, entries, SnapshotChecks::at_end).finding;
        });
    constexpr size_t kSignedByteLimit = 128;
    if (Finding& finding = smallest.finding;
        finding.index >= kSignedByteLimit && finding.check != Check::determinism)
      finding.advice = concat("Only a long run fails, so look for a size limit, or for a number that ",
                              finding.check == Check::snapshot ? "snapshot() or restore()" : "the state",
                              " holds in too few bits.", finding.advice.empty() ? "" : " ", finding.advice);
    return describe(smallest);
  }

  /// A restore changes the order of unordered containers, so that is ruled out before a snapshot is blamed.
  /// Only the first `count` entries are tried, because later ones may make the state very large.
  TestOutcome rule_out_hash_order(Check failed, size_t count = SIZE_MAX) {
    if (failed != Check::snapshot) return {};
    constexpr size_t kMinEntries = 500;  // Only a container with three elements can be shuffled.
    generate(kMinEntries);
    return check_hash_order(std::max(count, kMinEntries));
  }

  /// Fails if the result of the first `count` entries depends on the order of unordered containers.
  [[nodiscard]] TestOutcome check_hash_order(size_t count) const {
    const auto probe = [&](Ledger& ledger, std::span<const EntryNumber> entries) {
      return probe_hash_order(application_, ledger, entries.first(std::min(entries.size(), count)));
    };
    std::optional<DirectFailure> failure = direct_.run(probe);
    // A rare random choice does not come again at the same index.
    const std::optional<DirectFailure> again = failure ? direct_.run(probe) : std::nullopt;
    if (!again || again->finding.index != failure->finding.index) return {};
    return describe(direct_.shrink(std::move(*failure), probe));
  }

  [[nodiscard]] ApplicationRun play(const ServerCase& played,
                                    const std::optional<TraceRequest>& trace = {}) const {
    return play_application_case(played, application_, entries_, trace);
  }

  [[nodiscard]] std::string replay() const {
    return concat("{.seeds = 1, .first_seed = ", case_.seed,
                  options_.protocol.empty() ? "" : concat(", .protocol = \"", options_.protocol, "\""),
                  is_long_run_ ? concat(", .long_run_entries = ", options_.long_run_entries) : "", "}");
  }

  /// Replaces `run` with a traced run of `played` that fails, and returns whether there is one. The story
  /// needs the failing entry in advance, and a state machine that is not deterministic may fail elsewhere
  /// each time.
  bool record(const ServerCase& played, ApplicationRun& run) {
    constexpr int kTries = 8;
    bool has_failed = false;
    for (int i = 0; i < kTries; ++i) {
      const FailedEntry expected = run.failed;
      ApplicationRun traced = play(played, TraceRequest{expected, replay()});
      if (!traced.result.failure) continue;
      run = std::move(traced);
      has_failed = true;
      if (run.failed == expected) break;
    }
    if (has_failed) case_ = played;
    return has_failed;
  }

  [[nodiscard]] TestOutcome describe(const DirectFailure& failure) const {
    return describe(direct_.record(failure, case_, replay()), true,
                    concat("The shortest failing run that was found has ",
                           quantity(failure.entries.size(), "entry", "entries"), ", and needs no servers."));
  }

  /// `size` is a sentence about the run's size.
  [[nodiscard]] TestOutcome describe(const ApplicationRun& run, bool repeats, const std::string& size) const {
    constexpr size_t kMaxListed = 12;
    const workload::Failure& failure = *run.result.failure;
    const workload::CheckInfo& check = workload::info_of(failure.check);
    TestOutcome outcome{check.id, "", case_.seed, run.failed.index};
    std::string& report = outcome.report;
    std::string difference;
    for (const std::string& sentence : state_difference(run.states))
      difference += concat("  ", sentence, "\n");
    report = concat("Seed ", case_.seed, " (",
                    is_long_run_ ? std::string("the long run") : case_.protocol->info().name,
                    ") failed the check '", check.id, "': ", plain_line(failure.text), ".\n", difference,
                    failure.advice, failure.advice.empty() ? "" : "\n", size);
    if (!run.applied.empty()) report += run.applied.size() > kMaxListed ? " It ends with:" : " It applies:";
    for (size_t i = run.applied.size() - std::min(run.applied.size(), kMaxListed); i < run.applied.size();
         ++i)
      report += concat("\n  index ", run.applied[i].first, ": ", entries_[run.applied[i].second].label);
    report +=
        repeats
            ? concat("\nTo repeat it, pass the options ", replay(), ".\n")
            : "\nThe failure did not repeat, so the state machine depends on something outside the run.\n";
    if (repeats && !options_.directory.empty()) save(run.trace, outcome);
    return outcome;
  }

  void save(const std::string& trace, TestOutcome& outcome) const {
    std::error_code ignored;  // Writing the file then fails too.
    std::filesystem::create_directories(options_.directory, ignored);
    const std::string stem =
        (std::filesystem::path(options_.directory) /
         concat("failure-", outcome.check, "-", case_.protocol->info().id, "-", case_.seed))
            .lexically_normal();
    std::string path = stem + ".jsonl";
    for (int number = 2; holds_other_text(path, trace); ++number) path = concat(stem, "-", number, ".jsonl");
    if (native::platform::make_private(path) && std::ofstream(path, std::ios::binary) << trace << std::flush)
      outcome.recording = path;
    outcome.report += outcome.recording.empty()
                          ? concat("Its recording could not be written to ", path, ".\n")
                          : concat("To step through it: paxoscope-desktop ", path, "\n");
  }

  const detail::TestedApplication& application_;
  const StateMachineTestOptions& options_;
  bool is_long_run_;
  ServerCase case_;
  CrashNote crash_note_;
  Rng random_{case_.seed};
  std::vector<detail::GeneratedEntry> entries_;
  DirectRuns direct_{application_, entries_};
};

}  // namespace
}  // namespace paxoscope::simulation

namespace paxoscope::detail {

TestOutcome test_application(const TestedApplication& application, const StateMachineTestOptions& options,
                             bool entry_has_equality) {
  if (options.seeds == 0) return {"usage", "StateMachineTestOptions::seeds must be at least 1."};
  simulation::TestCoverage coverage{.entry_has_equality = entry_has_equality};
  const auto run = [&](uint64_t seed, bool is_long_run) -> TestOutcome {
    const auto protocol = simulation::protocol_for(options, seed);
    if (!protocol) return {"usage", protocol.error().text};
    return simulation::SeedTest(application, options, **protocol, seed, is_long_run).run(coverage);
  };
  for (uint64_t count = 0; count < options.seeds; ++count)
    if (TestOutcome outcome = run(options.first_seed + count, false); !outcome) return outcome;
  if (coverage.applied == 0)
    return {"usage", "No entry was applied, so nothing was tested. Does is_well_formed() refuse them all?"};
  if (TestOutcome outcome = run(options.first_seed, true); !outcome) return outcome;
  return {"", concat(quantity(options.seeds, "seed"), " passed, with ",
                     quantity(coverage.applied, "entry", "entries"), " applied.\n",
                     simulation::describe_coverage(coverage, application))};
}

}  // namespace paxoscope::detail
