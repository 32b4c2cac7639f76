#include "play/shrinker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/assert.h"
#include "base/hash.h"
#include "fuzzing/list_minimizer.h"

namespace paxoscope::testing {
namespace {

/// A failure with this many faults or fewer is not worth a fresh search.
constexpr uint32_t kFewFaults = 2;
/// The fresh search is cut short after this many runs once the failure has no more than kReadableFaults.
constexpr uint32_t kBriefSearchRuns = 60;
constexpr uint32_t kReadableFaults = 5;

auto size_of(const Outcome& outcome) {
  return std::tuple(outcome.faults, outcome.transcript.servers, outcome.transcript.events.size());
}

/// Removes what comes after the failure, which cannot change the run up to it. The margin leaves room for a
/// replay against a program whose timing has changed a little.
void cut_after_failure(TestCase& c, const Outcome& outcome) {
  const TimeUs failed_us = outcome.simulated_us;
  c.faults_until_us = std::min(c.faults_until_us, failed_us - failed_us % 1'000 + 4 * c.election_timeout_us);
  std::erase_if(c.faults, [failed_us](const Fault& fault) { return fault.at_us > failed_us; });
}

class Shrinker {
 public:
  Shrinker(FailingCase original, const Subject& subject, const ShrinkOptions& options)
      : best_(std::move(original)), subject_(subject), options_(options) {}

  ShrunkCase run() {
    const TestCase original = best_.test_case;
    remove_groups();
    if (best_.outcome.faults <= 4 * kReadableFaults) remove_single_faults();
    if (best_.outcome.faults > few_faults()) search_afresh(original);
    if (!remove_single_faults() && end_ == ShrunkCase::End::finished) end_ = ShrunkCase::End::run_limit;
    shorten_workload();
    drop_what_follows();
    return {std::move(best_), end_};
  }

 private:
  /// Is asked only when there is more to try, so it also records why the search ends.
  bool exhausted() {
    if (options_.cancelled && options_.cancelled())
      end_ = ShrunkCase::End::cancelled;
    else if (runs_ >= options_.max_runs)
      end_ = ShrunkCase::End::run_limit;
    return end_ != ShrunkCase::End::finished;
  }

  /// Nodes are slow to run, so a case that is readable is small enough.
  [[nodiscard]] uint32_t few_faults() const {
    return subject_.front_end.clients ? kReadableFaults : kFewFaults;
  }

  /// Adopts the candidate if it fails in the same way and is no larger.
  bool try_case(const TestCase& candidate) {
    if (candidate == best_.test_case) return false;
    for (uint32_t attempt = 0; attempt < options_.attempts && !exhausted(); ++attempt) {
      ++runs_;
      Result<Outcome> outcome = play_case(candidate, subject_);
      if (!outcome && exhausted()) return false;
      if (!outcome || !outcome->failure || !is_same_failure(*outcome->failure, *best_.outcome.failure))
        continue;
      if (size_of(*outcome) > size_of(best_.outcome)) return false;
      best_ = {candidate, std::move(*outcome)};
      return true;
    }
    return false;
  }

  template <class Edit>
  bool try_edit(Edit edit) {
    TestCase candidate = best_.test_case;
    edit(candidate);
    return try_case(candidate);
  }

  void remove_groups() {
    drop_what_follows();
    try_edit([](TestCase& c) { c.loss_permille = c.late_permille = c.duplicate_permille = 0; });
    try_edit([](TestCase& c) { c.loss_permille = 0; });
    try_edit([](TestCase& c) { c.duplicate_permille = 0; });
    try_edit([](TestCase& c) { c.init_delay_us = 0; });
    try_edit([](TestCase& c) { c.faults.clear(); });
    try_edit([](TestCase& c) {
      c.schedule.clear();
      c.strikes = 0;
    });
    try_edit([](TestCase& c) { c.strikes = std::min(c.strikes, 1U); });
    if (!options_.keeps_servers) try_edit([](TestCase& c) { c.servers = kMinTestServers; });
    // Listing the lost and late messages gives the same run, and lets them be removed one by one.
    const std::vector<MessageFault> listed = best_.outcome.message_faults;
    if (listed.size() > kMaxListedFaults) return;
    try_edit([&listed](TestCase& c) {
      c.loss_permille = c.late_permille = c.duplicate_permille = 0;
      c.message_faults = listed;
    });
  }

  /// Removes halves of the list, then quarters, and so on down to single elements. Returns false if
  /// `max_runs` runs were too few.
  template <class Element>
  bool remove_from(std::vector<Element> TestCase::*list, uint32_t max_runs) {
    const uint32_t last_run = runs_ + max_runs;
    bool complete = true;
    const ChunkOrder order{.first_size = ((best_.test_case.*list).size() + 1) / 2, .rounds_up = true};
    minimize_list(
        best_.test_case, list, order,
        [this](const TestCase& candidate, size_t /*chunk_size*/) { return try_case(candidate); },
        [&] {
          complete = !exhausted() && runs_ < last_run;
          return complete;
        });
    return complete;
  }

  /// Returns whether it has tried to remove every fault.
  bool remove_single_faults() {
    drop_what_follows();
    const bool complete = remove_from(&TestCase::faults, options_.max_runs / 10);
    return remove_from(&TestCase::message_faults, options_.max_runs / 10) && complete;
  }

  void search_afresh(const TestCase& original) {
    const uint32_t first_run = runs_;
    const std::vector<Message>& messages = best_.outcome.transcript.messages;
    const bool speaks_raft = !subject_.front_end.clients ||
                             std::any_of(messages.begin(), messages.end(),
                                         [](const Message& one) { return one.raft.type != RaftType::other; });
    for (uint64_t i = 0; best_.outcome.faults > few_faults() && !exhausted(); ++i) {
      const uint32_t allowed =
          best_.outcome.faults <= kReadableFaults ? kBriefSearchRuns : options_.max_runs * 2 / 3;
      if (runs_ - first_run >= allowed) return;
      TestPlan plan{.part = original.part,
                    .election_timeout_us = original.election_timeout_us,
                    .front_end = subject_.front_end,
                    .speaks_raft = speaks_raft};
      plan.servers = options_.keeps_servers || i % 4 == 3 ? original.servers : kMinTestServers;
      if (i % 3 == 0) plan.schedule = original.schedule;
      TestCase candidate = draw_small_case(hash_of(original.seed, i) % 1'000'000'000, plan);
      if (original.service_delay_us != 0) {
        candidate.service_delay_us = original.service_delay_us;
        candidate.snapshot_every = original.snapshot_every;
      }
      // A failure that needed late or lost messages may need only a few of them.
      if (i % 5 == 4 && candidate.schedule.empty()) {
        candidate.late_permille = original.late_permille / 4;
        candidate.loss_permille = original.loss_permille / 4;
        candidate.duplicate_permille = original.duplicate_permille / 4;
      }
      if (try_case(candidate)) remove_groups();
    }
  }

  void shorten_workload() {
    try_edit([](TestCase& c) { c.service_delay_us = 0; });
    if (best_.test_case.service_delay_us == 0) try_edit([](TestCase& c) { c.snapshot_every = 0; });
    for (const uint32_t commands : {0U, 2U, 5U, 12U, 30U})
      if (commands < best_.test_case.max_commands &&
          try_edit([commands](TestCase& c) { c.max_commands = commands; }))
        return;
  }

  void drop_what_follows() {
    TestCase& c = best_.test_case;
    cut_after_failure(c, best_.outcome);
    std::erase_if(c.message_faults, [this](const MessageFault& fault) {
      const std::vector<MessageFault>& injected = best_.outcome.message_faults;
      return std::find(injected.begin(), injected.end(), fault) == injected.end();
    });
  }

  FailingCase best_;
  const Subject& subject_;
  const ShrinkOptions& options_;
  uint32_t runs_ = 0;
  ShrunkCase::End end_ = ShrunkCase::End::finished;
};

/// Returns simpler variants of a case, the boldest first. They list no single messages, because in real time
/// a message's number on its link differs from run to run.
std::vector<TestCase> simpler_cases(const TestCase& original, bool keeps_servers) {
  std::vector<TestCase> cases;
  const auto add = [&](TestCase candidate, const auto& edit) {
    edit(candidate);
    if (candidate != original && std::find(cases.begin(), cases.end(), candidate) == cases.end())
      cases.push_back(std::move(candidate));
  };
  const auto calm_network = [](TestCase& c) { c.loss_permille = c.late_permille = c.duplicate_permille = 0; };
  const auto no_faults = [](TestCase& c) { c.faults.clear(); };
  add(original, [&](TestCase& c) {
    calm_network(c);
    no_faults(c);
    c.strikes = std::min(c.strikes, 1U);
    if (!keeps_servers) c.servers = kMinTestServers;
  });
  add(original, calm_network);
  add(original, no_faults);
  add(original, [](TestCase& c) { c.strikes = std::min(c.strikes, 1U); });
  for (const size_t chunk : {(original.faults.size() + 1) / 2, size_t{1}})
    for (size_t first = 0; first < original.faults.size(); first += chunk)
      add(original, [&](TestCase& c) {
        const auto begin = c.faults.begin() + static_cast<ptrdiff_t>(first);
        c.faults.erase(begin, begin + static_cast<ptrdiff_t>(std::min(chunk, c.faults.size() - first)));
      });
  if (!keeps_servers) add(original, [](TestCase& c) { c.servers = kMinTestServers; });
  for (uint32_t TestCase::*rate :
       {&TestCase::loss_permille, &TestCase::late_permille, &TestCase::duplicate_permille})
    add(original, [rate](TestCase& c) { c.*rate = 0; });
  return cases;
}

/// In real time there is time for only a few runs one after another, so each round plays several candidates
/// at once and adopts the smallest that fails.
ShrunkCase shrink_in_rounds(FailingCase best, const ShrinkOptions& options) {
  std::vector<TestCase> tried;
  for (size_t runs = 0; !(options.cancelled && options.cancelled());) {
    // A candidate that passes would otherwise run to its end, long after the instant of the failure.
    TestCase shortened = best.test_case;
    cut_after_failure(shortened, best.outcome);
    std::vector<TestCase> round;
    for (const TestCase& candidate : simpler_cases(shortened, options.keeps_servers)) {
      if (!round.empty() && round.size() + options.attempts > options.max_together) break;
      if (std::find(tried.begin(), tried.end(), candidate) != tried.end()) continue;
      tried.push_back(candidate);
      round.insert(round.end(), options.attempts, candidate);
    }
    if (round.empty()) return {std::move(best), ShrunkCase::End::finished};
    if (runs >= options.max_runs) return {std::move(best), ShrunkCase::End::run_limit};
    runs += round.size();
    std::vector<Result<Outcome>> outcomes = options.play_together(round);
    for (size_t i = 0; i < outcomes.size(); ++i)
      if (Result<Outcome>& outcome = outcomes[i]; outcome && outcome->failure &&
                                                  is_same_failure(*outcome->failure, *best.outcome.failure) &&
                                                  size_of(*outcome) <= size_of(best.outcome))
        best = {round[i], std::move(*outcome)};
  }
  return {std::move(best), ShrunkCase::End::cancelled};
}

}  // namespace

bool is_same_failure(const Failure& first, const Failure& second) {
  // A loop is stopped at whichever of its lines it has reached.
  const bool has_own_line = first.kind != FailureKind::violation && first.kind != FailureKind::hang;
  return first.check == second.check && first.bug == second.bug &&
         (!has_own_line || first.location == second.location);
}

ShrunkCase shrink(FailingCase original, const Subject& subject, const ShrinkOptions& options) {
  PAXO_ASSERT(original.outcome.failure.has_value());
  if (options.play_together) return shrink_in_rounds(std::move(original), options);
  return Shrinker(std::move(original), subject, options).run();
}

}  // namespace paxoscope::testing
