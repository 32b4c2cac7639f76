// The Paxos family and VR lengthen their timeouts when replies arrive late, and only then.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "base/text.h"
#include "replica/late_reply_backoff.h"
#include "tests/lab/fixture.h"

namespace paxoscope::late_replies_test {

constexpr const char* kProtocols[] = {"omnipaxos", "vr", "multipaxos", "multipaxos-quiet"};
constexpr TimeUs kElectionTimeoutUs = 100'000;

/// Server A leads first, and a client writes at the last server.
std::unique_ptr<Run> start_cluster(const std::string& protocol, ServerId servers, const std::string& rest) {
  return test::start(test::load(
      concat("title = 'Late replies'\nprotocols = ['", protocol,
             "']\nduration = '120s'\n[cluster]\nfirst_leader = 'A'\nservers = ", servers,
             "\n[[client]]\nstay = true\nthink = '500ms'\nserver = '", server_label(servers), "'\n", rest)));
}

std::string step_at(const char* time, const char* actions) {
  return concat("[[step]]\nat = '", time, "'\ndo = [", actions, "]\n");
}

LogIndex decided_at_last_server(const Run& run) {
  return summarize(run).servers.back().decided;
}

/// Returns whether the client's server decides two more entries between two times.
bool decides_between(Run& run, TimeUs from_us, TimeUs to_us) {
  run.run_until(from_us);
  const LogIndex goal = decided_at_last_server(run) + 2;
  for (TimeUs now_us = from_us; now_us < to_us && decided_at_last_server(run) < goal;)
    run.run_until(now_us += kElectionTimeoutUs);
  return decided_at_last_server(run) >= goal && !run.violated();
}

TimeUs longest_election_timeout_us(const Run& run) {
  TimeUs longest = 0;
  for (const ServerView& server : run.observe({1, 0}).servers)
    for (const TimerView& timer : server.timers)
      if (timer.kind == TimerKind::election) longest = std::max(longest, timer.period_us);
  return longest;
}

TEST_CASE("late replies: a bare majority elects a leader despite slow disks or links") {
  const char* const obstacles[] = {"[[server]]\nname = 'B'\ndisk_latency = '300ms'\n",
                                   "[disk]\nlatency = '180ms'\n", "[network]\nlatency = '220ms'\n",
                                   "[network]\nlatency = ['100ms', '400ms']\n",
                                   "[[step]]\nat = '1s'\ndo = 'latency B>C 450ms'\n"};
  for (const std::string protocol : kProtocols)
    for (const std::string obstacle : obstacles)
      for (const ServerId servers : {3, 5}) {
        CAPTURE(protocol);
        CAPTURE(obstacle);
        CAPTURE(servers);
        const auto run = start_cluster(
            protocol, servers, obstacle + step_at("1s", servers == 3 ? "'crash A'" : "'crash A', 'crash D'"));
        CHECK(decides_between(*run, 2'000'000, 30'000'000));
      }
}

TEST_CASE("late replies: timeouts return to their configured length once the network is fast again") {
  for (const std::string protocol : {"omnipaxos", "vr", "multipaxos-quiet"}) {
    CAPTURE(protocol);
    const auto run = start_cluster(
        protocol, 3, step_at("500ms", "'latency all 130ms', 'crash A'") + step_at("6s", "'latency all 5ms'"));
    TimeUs longest_us = 0;
    for (TimeUs at_us = 0; at_us < 5'900'000; at_us += 5 * kElectionTimeoutUs) {
      run->run_until(at_us);
      longest_us = std::max(longest_us, longest_election_timeout_us(*run));
    }
    CHECK(longest_us > kElectionTimeoutUs);
    run->run_until(60'000'000);
    CHECK(longest_election_timeout_us(*run) == kElectionTimeoutUs);
  }
}

TEST_CASE("late replies: partitions and a single pause leave timeouts alone") {
  for (const std::string protocol : kProtocols) {
    CAPTURE(protocol);
    const auto run = start_cluster(protocol, 5,
                                   step_at("300ms", "'pause A'") + step_at("1500ms", "'resume A'") +
                                       step_at("2s", "'partition A,B|C,D|E'"));
    for (TimeUs at_us = 0; at_us < 6'000'000; at_us += 5 * kElectionTimeoutUs) {
      run->run_until(at_us);
      CHECK(longest_election_timeout_us(*run) == kElectionTimeoutUs);
    }
  }
}

TEST_CASE("late replies: a duel of Paxos proposers ends although a round trip outlasts the usual backoff") {
  const Scenario scenario = test::load(
      "title = 'Slow duel'\nprotocols = ['paxos']\nduration = '600s'\n[cluster]\nservers = 5\nresend = '2s'\n"
      "[network]\nlatency = ['2s', '6s']\n" +
      step_at("0s", "'propose A a', 'propose B b', 'propose C c', 'propose D d', 'propose E e'"));
  for (uint64_t seed = 1; seed <= 4; ++seed) {
    CAPTURE(seed);
    const auto run = test::start(scenario, seed);
    run->run_to_end();
    CHECK(decided_at_last_server(*run) == 1);
  }
}

TEST_CASE("late replies: the factor grows only with late replies, and is bounded") {
  LateReplyBackoff backoff(10);
  for (int attempt = 0; attempt < 100; ++attempt) CHECK_FALSE(backoff.record_failure());
  for (uint32_t attempt = 1; attempt <= LateReplyBackoff::kFirstFailures; ++attempt) {
    backoff.record_late_reply();
    CHECK(backoff.record_failure() == (attempt == LateReplyBackoff::kFirstFailures));
  }
  CHECK(backoff.timeout_ticks() == 20);
  backoff.record_stability(20 * LateReplyBackoff::kTimeoutsToRelax - 1);
  CHECK(backoff.factor() == 2);
  backoff.record_stability(1);
  CHECK(backoff.factor() == 1);

  // One outlier does not decide the new timeout.
  for (const uint64_t needed_ticks : {70, 5000}) {
    backoff.record_late_reply(needed_ticks);
    backoff.record_failure();
  }
  CHECK(backoff.timeout_ticks() == 80);
  for (uint64_t now = 0; now <= 100; now += 2) backoff.record_heartbeat(now);
  CHECK(backoff.heartbeat_factor() == 1);
  backoff.record_heartbeat(105);
  CHECK(backoff.heartbeat_factor() == 8);

  LateReplyBackoff long_timeout(UINT32_MAX / 8);
  for (int attempt = 0; attempt < 100; ++attempt)
    for (LateReplyBackoff* one : {&backoff, &long_timeout}) {
      one->record_late_reply();
      one->record_failure();
    }
  CHECK(backoff.factor() == LateReplyBackoff::kMaxFactor);
  CHECK(long_timeout.factor() == 4);
}

}  // namespace paxoscope::late_replies_test
