// The player, the schedules and the shrinker, against the simulator's Raft.
#include <doctest/doctest.h>

#include <map>
#include <set>

#include "play/election_timeout.h"
#include "play/schedules.h"
#include "play/shrinker.h"
#include "protocols.h"
#include "tests/tester/unit/simulated_cluster.h"

namespace player_tests {

using namespace paxoscope;
using namespace paxoscope::testing;

const TestPlan kPlan{.election_timeout_us = kSimulatedElectionTimeoutUs};

Subject raft_without(const char* switch_id = nullptr) {
  SimulatedRaft raft{.textbook = true};
  if (switch_id != nullptr) REQUIRE(find_protocol("raft")->info().turn_off(switch_id, raft.switches));
  return {simulated_cluster(raft)};
}

size_t count_events(const Transcript& transcript, EventType type) {
  size_t count = 0;
  for (const Event& event : transcript.events) count += event.type == type ? 1 : 0;
  return count;
}

/// Servers that never do anything.
class SilentCluster : public Cluster {
 public:
  void start(ServerId /*server*/) override {}
  void crash(ServerId /*server*/) override {}
  void deliver(MessageId /*message*/) override {}
  void lose(MessageId /*message*/) override {}
  void propose(ServerId /*server*/, int64_t /*command*/) override {}
  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& /*transcript*/) override { return deadline_us; }
};

/// Servers that never do anything, and that wait for a processor for this percentage of the time.
template <TimeUs kPercent>
class StarvedCluster final : public SilentCluster {
 public:
  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& /*transcript*/) override {
    return now_us_ = deadline_us;
  }
  [[nodiscard]] TimeUs lag_us() const override { return now_us_ * kPercent / 100; }

 private:
  TimeUs now_us_ = 0;
};

/// Server 1 sends a request every 10 microseconds.
class FloodingCluster final : public SilentCluster {
 public:
  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& transcript) override {
    if (deadline_us < next_us_) return deadline_us;
    const auto id = static_cast<MessageId>(transcript.messages.size() + 1);
    transcript.messages.push_back({.id = id, .from = 1, .to = 2, .name = "Ping"});
    transcript.events.push_back({.type = EventType::sent, .time_us = next_us_, .server = 1, .message = id});
    return std::exchange(next_us_, next_us_ + 10);
  }

 private:
  TimeUs next_us_ = 10;
};

template <class Program>
Subject subject_of() {
  return {
      [](const ClusterOptions&) -> Result<std::unique_ptr<Cluster>> { return std::make_unique<Program>(); }};
}

TEST_CASE("a case gives the same run twice, and another seed gives another") {
  std::set<uint64_t> fingerprints;
  for (uint64_t seed = 1; seed <= 6; ++seed) {
    const uint64_t first = fingerprint(play_case(draw_case(seed, kPlan), raft_without())->transcript);
    CHECK(fingerprint(play_case(draw_case(seed, kPlan), raft_without())->transcript) == first);
    fingerprints.insert(first);
  }
  CHECK(fingerprints.size() == 6);
}

TEST_CASE(
    "a message arrives at most once, at a running server, and a reply only at the incarnation that asked") {
  size_t crashes = 0, losses = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const Transcript transcript = play_case(draw_case(seed, kPlan), raft_without())->transcript;
    std::map<ServerId, EventIndex> started;
    std::set<MessageId> ended;
    bool consistent = true;
    for (EventIndex i = 0; i < transcript.events.size(); ++i) {
      const Event& event = transcript.events[i];
      consistent = consistent && (i == 0 || transcript.events[i - 1].time_us <= event.time_us);
      if (event.type == EventType::started)
        consistent = consistent && started.emplace(event.server, i).second;
      if (event.type == EventType::crashed) consistent = consistent && started.erase(event.server) == 1;
      if (event.type == EventType::lost || event.type == EventType::delivered)
        consistent = consistent && ended.insert(event.message).second;
      if (event.type != EventType::delivered) continue;
      const MessageId request = transcript.message(event.message).reply_to;
      consistent = consistent && started.contains(event.server) &&
                   (request == 0 || started[event.server] < transcript.message(request).sent);
    }
    CHECK_MESSAGE(consistent, "seed ", seed);
    crashes += count_events(transcript, EventType::crashed);
    losses += count_events(transcript, EventType::lost);
  }
  CHECK(crashes > 20);
  CHECK(losses > 200);
}

TEST_CASE("each part uses only what the earlier parts of the lab implement") {
  for (const Part part : {Part::election, Part::log, Part::persist, Part::snapshot}) {
    size_t commands = 0, crashes = 0, snapshots = 0;
    for (uint64_t seed = 1; seed <= 8; ++seed) {
      const Outcome outcome =
          *play_case(draw_case(seed, {part, kSimulatedElectionTimeoutUs}), raft_without());
      CHECK(!outcome.failure);
      commands += count_events(outcome.transcript, EventType::proposed);
      crashes += count_events(outcome.transcript, EventType::crashed);
      snapshots += count_events(outcome.transcript, EventType::snapshot_taken);
    }
    CHECK((commands != 0) == (part >= Part::log));
    CHECK((crashes != 0) == (part >= Part::persist));
    CHECK((snapshots != 0) == (part >= Part::snapshot));
  }
}

TEST_CASE("every schedule reaches its last step in some of eight seeds") {
  for (const ScheduleInfo& schedule : schedules()) {
    if (schedule.nodes_only) continue;    // test_simulated_nodes.cpp plays these.
    if (schedule.needs_clerks) continue;  // test_key_value.py plays these.
    TestPlan plan = kPlan;
    plan.schedule = schedule.name;
    bool completed = false;
    for (uint64_t seed = 1; seed <= 8 && !completed; ++seed)
      completed = play_case(draw_case(seed, plan), raft_without())->schedule_completed;
    CHECK_MESSAGE(completed, plan.schedule);
  }
}

TEST_CASE("listing the lost and late messages gives the same run as drawing them") {
  TestCase drawn = draw_case(1, kPlan);
  drawn.loss_permille = drawn.late_permille = 50;
  const Outcome first = *play_case(drawn, raft_without());
  REQUIRE(first.message_faults.size() > 10);
  drawn.loss_permille = drawn.late_permille = 0;
  drawn.message_faults = first.message_faults;
  const Outcome second = *play_case(drawn, raft_without());
  CHECK(fingerprint(second.transcript) == fingerprint(first.transcript));
  CHECK(second.faults == first.faults);
}

TEST_CASE("a failure among many random faults shrinks to a few, and its case replays it") {
  const Subject subject = raft_without("R2.uptodate");
  std::optional<FailingCase> found;
  for (uint64_t seed = 1; seed < 200 && !found; seed += 2) {
    Outcome outcome = *play_case(draw_case(seed, kPlan), subject);
    if (outcome.failure && outcome.faults > 15) found = {draw_case(seed, kPlan), std::move(outcome)};
  }
  REQUIRE(found.has_value());
  const ShrunkCase small = shrink(*found, subject, {});
  CHECK(small.end == ShrunkCase::End::finished);
  CHECK(small.outcome.faults <= 3);
  CHECK(small.outcome.failure->check == found->outcome.failure->check);
  const Outcome replayed = *play_case(small.test_case, subject);
  CHECK(fingerprint(replayed.transcript) == fingerprint(small.outcome.transcript));

  CHECK(shrink(*found, subject, {.max_runs = 2}).end == ShrunkCase::End::run_limit);
  const ShrunkCase untouched = shrink(*found, subject, {.cancelled = [] { return true; }});
  CHECK(untouched.end == ShrunkCase::End::cancelled);
  CHECK(untouched.outcome.faults == found->outcome.faults);
  CHECK(fingerprint(play_case(untouched.test_case, subject)->transcript) ==
        fingerprint(found->outcome.transcript));
}

TEST_CASE("servers that do nothing stall 20 s after the last fault, unless that check is skipped") {
  Subject subject = subject_of<SilentCluster>();
  const TestCase drawn = draw_case(2, {Part::log, 500'000});
  const Outcome outcome = *play_case(drawn, subject);
  REQUIRE(outcome.failure.has_value());
  CHECK(outcome.failure->kind == FailureKind::stall);
  CHECK(outcome.simulated_us == drawn.faults_until_us + 20'000'000);
  subject.skipped_checks = {"stall"};
  CHECK(!play_case(drawn, subject)->failure);
}

TEST_CASE("starved servers get longer to make progress, and then their run is inconclusive") {
  const TestCase drawn = draw_case(2, {Part::log, 500'000});
  const Outcome delayed = *play_case(drawn, subject_of<StarvedCluster<5>>());
  CHECK(delayed.failure.value_or(Failure{}).kind == FailureKind::stall);
  CHECK(delayed.simulated_us == drawn.faults_until_us + 40'000'000);
  CHECK(!delayed.inconclusive);
  const Outcome starved = *play_case(drawn, subject_of<StarvedCluster<50>>());
  CHECK(!starved.failure);
  CHECK(starved.inconclusive);
}

TEST_CASE("a flood of messages ends at the limit") {
  const Outcome outcome = *play_case(draw_case(2, kPlan), subject_of<FloodingCluster>());
  REQUIRE(outcome.failure.has_value());
  CHECK(outcome.failure->kind == FailureKind::limit);
  CHECK(outcome.transcript.messages.size() == kMaxMessages + 1);
}

TEST_CASE("the election timeout is measured, with and without PreVote") {
  for (const char* protocol : {"raft", "raft-prevote"}) {
    const TimeUs measured_us =
        *measure_election_timeout(simulated_cluster({.protocol = protocol, .textbook = true}));
    CHECK(measured_us >= 300'000);
    CHECK(measured_us <= 600'000);
  }
  CHECK(*measure_election_timeout(subject_of<SilentCluster>().make_cluster) == 500'000);
}

}  // namespace player_tests
