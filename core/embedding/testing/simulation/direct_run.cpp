#include "testing/simulation/direct_run.h"

#include <numeric>
#include <utility>

#include "base/text.h"
#include "fuzzing/list_minimizer.h"

namespace paxoscope::simulation {

std::optional<DirectFailure> DirectRuns::run(const DirectTest& test) const {
  std::vector<EntryNumber> numbers(entries_.size());
  std::iota(numbers.begin(), numbers.end(), 0);
  return run(test, numbers);
}

std::optional<DirectFailure> DirectRuns::run(const DirectTest& test,
                                             std::span<const EntryNumber> numbers) const {
  Ledger ledger(application_, entries_);
  std::optional<Finding> finding = test(ledger, numbers);
  if (!finding) return {};
  DirectFailure failure{std::move(*finding)};
  for (const auto& [index, applied] : ledger.applied())
    if (index <= failure.finding.index) failure.entries.push_back(applied.entry);
  return failure;
}

DirectFailure DirectRuns::shrink(DirectFailure failure, const DirectTest& test) const {
  constexpr size_t kMaxTriedEntries = 500'000;
  size_t tried = 0;
  // A run may fail before its end, but minimize_list() needs a list that has lost only the chunk.
  DirectFailure list{.entries = failure.entries};
  const auto try_entries = [&](DirectFailure candidate, size_t /*chunk_size*/) {
    tried += candidate.entries.size();
    std::optional<DirectFailure> again = run(test, candidate.entries);
    if (!again || again->finding.check != failure.finding.check) return false;
    failure = std::move(*again);
    list = std::move(candidate);
    return true;
  };
  while (minimize_list(list, &DirectFailure::entries,
                       {.first_size = list.entries.size() / 2, .from_end = true}, try_entries,
                       [&] { return tried < kMaxTriedEntries; }))
    list.entries = failure.entries;
  // A test observes the states at its last entry, and may not have at an earlier one.
  try_entries({.entries = failure.entries}, 0);
  return failure;
}

ApplicationRun DirectRuns::record(const DirectFailure& failure, const ServerCase& drawn,
                                  const std::string& replay) const {
  constexpr LogIndex kShownEntries = 3;
  const Finding& finding = failure.finding;
  const ServerCase idle{
      .protocol = drawn.protocol, .seed = drawn.seed, .warm_up = false, .servers = {drawn.servers.front()}};
  native::sim::workload::CaseDriver driver(idle, true);
  driver.start_cluster();
  const auto& member = *driver.inventory.members().front();
  driver.testbed.wait_for([&] { return driver.testbed.id_on(member.machine) != 0; },
                          native::sim::workload::kSecond);

  ApplicationRun run{.failed = {finding.index}, .states = finding.states};
  for (const EntryNumber entry : failure.entries) {
    const LogIndex index = run.applied.size() + 1;
    run.applied.emplace_back(index, entry);
    if (index + kShownEntries <= finding.index) continue;
    driver.testbed.cluster.trace_step(
        {member.id, concat("Without servers, the test applies ", entries_[entry].label, " at index ", index),
         true});
  }
  driver.testbed.fail({.check = finding.check,
                       .text = finding.text,
                       .at_us = driver.testbed.now(),
                       .advice = finding.advice});
  run.result = driver.result();
  run.trace = trace_with_states(driver, run.result, finding.states, replay);
  return run;
}

}  // namespace paxoscope::simulation
