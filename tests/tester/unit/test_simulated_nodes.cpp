// The checks against our simulator's Raft as Maelstrom nodes: no alarm with every rule on, and the right name
// with one off.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "model/trace_export.h"
#include "play/case_file.h"
#include "play/election_timeout.h"
#include "play/schedules.h"
#include "play/shrinker.h"
#include "raft/rules/rules.h"
#include "tests/effort.h"
#include "tests/lab/recording/traces.h"
#include "tests/tester/unit/scripted_run.h"
#include "tests/tester/unit/simulated_cluster.h"

namespace paxoscope::testing::simulated_node_tests {
namespace {

TestPlan plan_for(Part part = Part::store, bool restarts = true, std::string schedule = {}) {
  return {.part = part,
          .election_timeout_us = kSimulatedElectionTimeoutUs,
          .schedule = std::move(schedule),
          .front_end = node_front_end(restarts, true)};
}

Subject subject_for(const SimulatedRaft& raft, const TestPlan& plan = plan_for()) {
  return {.make_cluster = simulated_cluster(raft), .front_end = plan.front_end};
}

Outcome play(uint64_t seed, const SimulatedRaft& raft, const TestPlan& plan = plan_for()) {
  return play_case(draw_case(seed, plan), subject_for(raft, plan)).value();
}

SimulatedRaft without(SimulatedRaft raft, std::string_view switch_id) {
  raft.switches.turn_off(static_cast<uint8_t>(raft::find_switch(switch_id).value()));
  if (switch_id.ends_with("durable")) raft.disk_latency_us = 8'000;
  return raft;
}

const SimulatedRaft kPlainNodes{.textbook = true, .nodes = NodeDialect{}};

std::string skipped_text(const Coverage& coverage) {
  std::string text;
  for (const SkippedCheck& check : coverage.skipped()) text += concat(check.id, ": ", check.reason, "; ");
  return text;
}

size_t count_of_type(const Transcript& transcript, EventType type) {
  return std::count_if(transcript.events.begin(), transcript.events.end(),
                       [type](const Event& event) { return event.type == type; });
}

TEST_CASE("simulated nodes: no alarm with every rule on") {
  const FrontEnd front_end = node_front_end(true, true);
  for (const Part part : parts_of(front_end)) {
    Coverage coverage;
    const uint64_t seeds = effort(20'000, 2'000, 160) / (part == Part::store ? 1 : 5);
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      CAPTURE(seed);
      CAPTURE(kPartNames[static_cast<size_t>(part)]);
      const Outcome outcome = play(seed, simulated_node_variant(seed), plan_for(part));
      REQUIRE(outcome.failure.value_or(Failure{}).verdict == "");
      coverage.merge(outcome.coverage);
    }
    const std::string unseen =
        "decided-agree: a node does not show what it applies; apply-order: a node does not show what it "
        "applies; snapshots-agree: a node does not show what it applies; ";
    const std::string skipped = skipped_text(coverage);
    if (part == Part::store) CHECK(skipped == unseen);
    if (part == Part::log) CHECK(skipped == unseen + "linearizable: it belongs to --part store; ");
    if (part == Part::election) CHECK(skipped.starts_with("vote-restriction: it belongs to --part log; "));
  }
}

TEST_CASE("simulated nodes: a follower still follows after a PreVote that nothing marks as such") {
  const SimulatedRaft raft = simulated_node_variant(102);
  REQUIRE(raft.disguises_pre_votes);
  const Outcome outcome = play(102, raft, plan_for(Part::election));
  CHECK(outcome.failure.value_or(Failure{}).verdict == "");
  const std::vector<Message>& messages = outcome.transcript.messages;
  CHECK(messages.back().raft.term == 1);
  CHECK(std::ranges::any_of(messages, [](const Message& message) { return message.raft.term == 2; }));
}

TEST_CASE("simulated nodes: a disabled rule is found and named") {
  struct Expectation {
    std::string_view switch_id;
    std::string_view check;
    bool names_switch = true;  ///< False: without the true log, another bug could look the same.
  };
  constexpr Expectation kExpectations[] = {
      {"R1.once", "one-vote"},
      {"R1.durable", "one-vote"},
      {"R2.uptodate", "vote-restriction", false},
      {"R3.previous", "log-matching"},
      {"R3.conflict", "ack-kept"},
      {"R4.durable", "ack-kept", false},
      {"R5.term", "commit-term"},
      {"R12.round", "linearizable"},
      {"R12.term", "linearizable"},
  };
  constexpr uint64_t kMaxSeeds = 600;
  for (const Expectation& expected : kExpectations) {
    CAPTURE(expected.switch_id);
    bool named = false;
    for (uint64_t seed = 1; seed <= kMaxSeeds && !named; ++seed) {
      CAPTURE(seed);
      const Outcome outcome = play(seed, without(simulated_node_variant(seed), expected.switch_id));
      if (!outcome.failure) continue;
      check_well_formed(*outcome.failure, outcome.transcript);
      if (!outcome.failure->switch_id.empty()) CHECK(outcome.failure->switch_id == expected.switch_id);
      named = outcome.failure->check == expected.check &&
              (!expected.names_switch || !outcome.failure->switch_id.empty());
    }
    CHECK(named);
  }
}

TEST_CASE("simulated nodes: every schedule reaches its last step in some of 24 seeds") {
  for (const ScheduleInfo& schedule : schedules()) {
    const TestPlan plan = plan_for(Part::store, true, schedule.name);
    CHECK(check_plan(plan).has_value() == (schedule.part != Part::snapshot && !schedule.needs_clerks));
    if (!can_play(schedule, plan)) continue;
    bool completed = false;
    for (uint64_t seed = 1; seed <= 24 && !completed; ++seed)
      completed = play(seed, simulated_node_variant(seed), plan).schedule_completed;
    CHECK_MESSAGE(completed, plan.schedule);
  }
}

TEST_CASE("simulated nodes: the first 36 seeds play every schedule with three servers and with five") {
  std::set<std::pair<std::string, uint32_t>> played;
  for (uint64_t seed = 1; seed <= 36; ++seed)
    if (const TestCase drawn = draw_case(seed, plan_for(Part::store, false)); !drawn.schedule.empty())
      played.emplace(drawn.schedule, drawn.servers);
  CHECK(played.size() == 24);

  TestPlan unrecognized = plan_for();
  unrecognized.speaks_raft = false;
  for (uint64_t seed = 1; seed <= 6; ++seed) CHECK(draw_case(seed, unrecognized).schedule.empty());
}

TEST_CASE("simulated nodes: only restarts bring crashes, and only the store brings answers that count") {
  size_t crashes = 0, duplicates = 0;
  for (uint64_t seed = 3; seed <= 30; seed += 3) {
    crashes += count_of_type(play(seed, kPlainNodes).transcript, EventType::crashed);
    const Transcript transcript = play(seed, kPlainNodes, plan_for(Part::store, false)).transcript;
    CHECK(count_of_type(transcript, EventType::crashed) == 0);
    duplicates += count_of_type(transcript, EventType::duplicated);
    CHECK(play(seed, kPlainNodes, plan_for(Part::election)).transcript.operations.empty());
  }
  CHECK(crashes > 0);
  CHECK(duplicates > 0);
}

TEST_CASE("simulated nodes: a client has one open request, and stays with one server") {
  const Transcript transcript = play(3, kPlainNodes).transcript;
  std::map<uint32_t, ServerId> servers;
  std::set<uint32_t> waiting;
  for (const Event& event : transcript.events) {
    if (event.type != EventType::invoked && event.type != EventType::answered) continue;
    const Operation& operation = transcript.operation(event.command);
    CHECK(operation.from < operation.id);
    CHECK(servers.try_emplace(operation.client, operation.server).first->second == operation.server);
    if (event.type == EventType::invoked) CHECK(waiting.insert(operation.client).second);
    if (event.type == EventType::answered) waiting.erase(operation.client);
  }
  CHECK(servers.size() < transcript.operations.size());
}

TEST_CASE("simulated nodes: the election timeout is measured from their messages") {
  for (const char* protocol : {"raft", "raft-prevote"}) {
    const TestPlan plan = calibrate({}, subject_for({.protocol = protocol, .nodes = NodeDialect{}})).value();
    CHECK(plan.speaks_raft);
    CHECK(plan.front_end.clients);
    CHECK(plan.election_timeout_us >= 300'000);
    CHECK(plan.election_timeout_us <= 600'000);
  }
}

TEST_CASE("simulated nodes: a trace has their names, their clients and every copy of a message") {
  TestCase drawn = draw_case(3, plan_for());
  drawn.duplicate_permille = 200;
  const Outcome outcome = play_case(drawn, subject_for(kPlainNodes)).value();
  const std::string trace = export_trace(outcome.transcript, nullptr, {.seed = 3});
  const auto recording = trace_tests::open_traces({trace});
  CHECK(recording->warnings() == std::vector<std::string>());
  const auto count = [&trace](std::string_view text) {
    size_t found = 0;
    for (size_t at = trace.find(text); at != std::string::npos; at = trace.find(text, at + 1)) ++found;
    return found;
  };
  CHECK(count(R"("name":"n0")") == 1);
  CHECK(count(R"("k":"ask")") == count_of_type(outcome.transcript, EventType::invoked));
  CHECK(count(R"("k":"answer")") > 0);
  CHECK(count(R"("k":"send")") ==
        outcome.transcript.messages.size() + count_of_type(outcome.transcript, EventType::duplicated));
  CHECK(count(R"("role":"leader")") > 0);
  CHECK(count(R"("inferred":true)") == count(R"("k":"state")"));
}

TEST_CASE("simulated nodes: the shrinker can play several candidates at once") {
  const Subject subject = subject_for(without(kPlainNodes, "R3.conflict"));
  std::optional<FailingCase> failing;
  for (uint64_t seed = 1; seed <= 20 && !failing; ++seed) {
    TestCase drawn = draw_case(seed, plan_for(Part::store, false, "late-append"));
    drawn.servers = 5;
    drawn.duplicate_permille = 100;
    if (Outcome outcome = play_case(drawn, subject).value(); outcome.failure)
      failing = {drawn, std::move(outcome)};
  }
  REQUIRE(failing.has_value());
  size_t widest = 0;
  const auto play_together = [&](const std::vector<TestCase>& cases) {
    widest = std::max(widest, cases.size());
    std::vector<Result<Outcome>> outcomes;
    outcomes.reserve(cases.size());
    for (const TestCase& one : cases) outcomes.push_back(play_case(one, subject));
    return outcomes;
  };
  const ShrunkCase shrunk = shrink(*failing, subject, {.attempts = 3, .play_together = play_together});
  CHECK(shrunk.end == ShrunkCase::End::finished);
  CHECK(is_same_failure(*shrunk.outcome.failure, *failing->outcome.failure));
  CHECK(shrunk.outcome.faults < failing->outcome.faults);
  CHECK(widest > 3);
  CHECK(widest <= 12);

  ShrinkOptions limited{.max_runs = 0, .play_together = play_together};
  CHECK(shrink(*failing, subject, limited).end == ShrunkCase::End::run_limit);
  limited.cancelled = [] { return true; };
  CHECK(shrink(*failing, subject, limited).end == ShrunkCase::End::cancelled);
}

TEST_CASE("simulated nodes: a case keeps the command line") {
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    SavedCase saved{.program = "/home/a b",
                    .test_case = draw_case(seed, plan_for()),
                    .command = {"python3", "my \"raft\".py", ""},
                    .restarts = seed % 2 == 0,
                    .real_time = seed % 3 == 0};
    saved.test_case.message_faults = {{1, 3, 17, 1'000, true}};
    CHECK(read_case_file(write_case_file(saved), "case.toml").value() == saved);
  }
  CHECK(read_case_file(write_case_file({.test_case = draw_case(1, plan_for())}), "case.toml")
            .error()
            .text.find("'part' can be store only") != std::string::npos);
}

}  // namespace
}  // namespace paxoscope::testing::simulated_node_tests
