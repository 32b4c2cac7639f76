#include "play/election_timeout.h"

#include <algorithm>
#include <array>
#include <utility>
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

/// A node in real time makes the user wait, so its measurement is shorter.
constexpr TimeUs kMeasuredNodeTimeUs = 10'000'000;
constexpr size_t kEnoughPauses = 9, kEnoughPausesInRealTime = 5;
/// Vote requests that follow each other this closely belong to one election.
constexpr TimeUs kSameElectionUs = 30'000;

/// Collects the pauses between the elections of nodes that hear nothing.
class ElectionPauses {
 public:
  void observe(const Message& message, TimeUs now_us) {
    if (message.raft.type != RaftType::vote_request && !message.raft.pre_vote) return;
    Candidate& candidate = candidates_[message.from - 1];
    if (const TimeUs pause_us = now_us - candidate.asked_us; pause_us >= kSameElectionUs)
      between_requests_.push_back(pause_us);
    candidate.asked_us = now_us;
    asked_ = true;
    if (!(message.raft.term > candidate.term)) return;
    if (const TimeUs pause_us = now_us - candidate.campaigned_us; pause_us >= kSameElectionUs)
      between_terms_.push_back(pause_us);
    candidate.term = *message.raft.term;
    candidate.campaigned_us = now_us;
  }

  [[nodiscard]] bool anybody_asked() const { return asked_; }
  /// A candidate may repeat its request within a term, but with PreVote it stays in one term.
  [[nodiscard]] const std::vector<TimeUs>& pauses() const {
    return !between_terms_.empty() ? between_terms_ : between_requests_;
  }

 private:
  struct Candidate {
    int64_t term = 0;
    TimeUs campaigned_us = 0, asked_us = 0;
  };
  std::array<Candidate, kMeasuredServers> candidates_ = {};
  std::vector<TimeUs> between_terms_, between_requests_;
  bool asked_ = false;
};

TimeUs typical_pause(std::vector<TimeUs> pauses) {
  if (pauses.empty()) return kDefaultTimeoutUs;
  std::sort(pauses.begin(), pauses.end());
  return std::clamp(pauses[pauses.size() / 2] / 10'000 * 10'000, kMinTimeoutUs, kMaxTimeoutUs);
}

Result<TestPlan> calibrate_nodes(TestPlan plan, const Subject& subject) {
  const auto cluster = subject.make_cluster({.servers = kMeasuredServers});
  if (!cluster) return tl::unexpected<Error>(cluster.error());
  Transcript transcript{.servers = kMeasuredServers, .name_prefix = "n", .front_end = subject.front_end};
  for (ServerId server = 1; server <= kMeasuredServers; ++server) (*cluster)->start(server);
  Recognizer recognizer = subject.recognizer;
  ElectionPauses elections;
  const size_t enough = subject.front_end.exact ? kEnoughPauses : kEnoughPausesInRealTime;
  size_t recognized = 0;
  for (TimeUs now_us = 0; now_us - (*cluster)->lag_us() < kMeasuredNodeTimeUs &&
                          elections.pauses().size() < enough && recognized < kMaxMeasuredEvents;) {
    const Result<TimeUs> reached =
        (*cluster)->run_until(kMeasuredNodeTimeUs + (*cluster)->lag_us(), transcript);
    if (!reached) return tl::unexpected<Error>(reached.error());
    now_us = *reached;
    for (; recognized < transcript.messages.size(); ++recognized) {
      recognizer.recognize(transcript.messages[recognized], transcript);
      elections.observe(transcript.messages[recognized], now_us);
    }
    if (!transcript.events.empty() && transcript.events.back().type == EventType::aborted) break;
  }
  plan.speaks_raft = elections.anybody_asked();
  plan.election_timeout_us = typical_pause(elections.pauses());
  return plan;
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
  return typical_pause(std::move(pauses));
}

Result<TestPlan> calibrate(TestPlan plan, const Subject& subject) {
  plan.front_end = subject.front_end;
  if (subject.front_end.clients) return calibrate_nodes(std::move(plan), subject);
  const Result<TimeUs> timeout_us = measure_election_timeout(subject.make_cluster);
  if (!timeout_us) return tl::unexpected<Error>(timeout_us.error());
  plan.election_timeout_us = *timeout_us;
  return plan;
}

}  // namespace paxoscope::testing
