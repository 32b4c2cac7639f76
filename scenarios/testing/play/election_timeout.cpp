#include "scenarios/testing/play/election_timeout.h"

#include <algorithm>
#include <vector>

namespace paxoscope::testing {
namespace {

constexpr uint32_t kMeasuredServers = 3;
constexpr TimeUs kMeasuredTimeUs = 15'000'000;
constexpr size_t kMaxMeasuredEvents = 5'000;
constexpr TimeUs kDefaultTimeoutUs = 500'000, kMinTimeoutUs = 100'000, kMaxTimeoutUs = 5'000'000;

/// Returns the pauses between the events of one server for which `counts` holds, for all servers together.
template <class Predicate>
std::vector<TimeUs> pauses_between(const Transcript& transcript, Predicate counts) {
  std::vector<TimeUs> pauses, previous_us(kMeasuredServers + 1, 0);
  for (const Event& event : transcript.events) {
    if (!counts(event)) continue;
    if (const TimeUs pause_us = event.time_us - previous_us[event.server]; pause_us > 0)
      pauses.push_back(pause_us);
    previous_us[event.server] = event.time_us;
  }
  return pauses;
}

}  // namespace

Result<TimeUs> measure_election_timeout(const ClusterFactory& make_cluster) {
  const auto cluster = make_cluster({.servers = kMeasuredServers});
  if (!cluster) return tl::unexpected<Error>(cluster.error());
  Transcript transcript{.servers = kMeasuredServers};
  for (ServerId server = 1; server <= kMeasuredServers; ++server) (*cluster)->start(server);
  for (TimeUs now_us = 0; now_us < kMeasuredTimeUs && transcript.events.size() < kMaxMeasuredEvents;) {
    const Result<TimeUs> reached = (*cluster)->run_until(kMeasuredTimeUs, transcript);
    if (!reached) return tl::unexpected<Error>(reached.error());
    if (!transcript.events.empty() && transcript.events.back().type == EventType::aborted) break;
    now_us = *reached;
  }

  std::vector<int64_t> terms(kMeasuredServers + 1, 0);
  std::vector<TimeUs> pauses = pauses_between(transcript, [&terms](const Event& event) {
    if (event.type != EventType::state || event.state->term.value_or(0) <= terms[event.server]) return false;
    terms[event.server] = *event.state->term;
    return true;
  });
  // With PreVote, a server that hears nobody keeps its term, but it still asks after each timeout.
  if (pauses.size() < kMeasuredServers)
    pauses = pauses_between(transcript, [](const Event& event) { return event.type == EventType::sent; });
  if (pauses.empty()) return kDefaultTimeoutUs;
  std::sort(pauses.begin(), pauses.end());
  return std::clamp(pauses[pauses.size() / 2] / 10'000 * 10'000, kMinTimeoutUs, kMaxTimeoutUs);
}

Result<TestPlan> calibrate(TestPlan plan, const Subject& subject) {
  plan.front_end = subject.front_end;
  const Result<TimeUs> timeout_us = measure_election_timeout(subject.make_cluster);
  if (!timeout_us) return tl::unexpected<Error>(timeout_us.error());
  plan.election_timeout_us = *timeout_us;
  return plan;
}

}  // namespace paxoscope::testing
