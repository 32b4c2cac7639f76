// The parts of the host that change the membership and admit peers, each by itself.
#include <doctest/doctest.h>

#include "host_fakes.h"

namespace test_host_membership {

using namespace host_fakes;

std::string join_entry(char kind, uint64_t directory) {
  return encode_entry(kind, Newcomer{{{0, "127.0.0.1", 9}, directory}});
}

/// Server 1 of three.
struct Server {
  std::string apply(const std::string& entry) { return state.apply_next(entry).value().reply; }
  void request(const std::vector<ServerId>& voters, bool forced = false) {
    requests.start(plan_voter_change(voters, forced, 0b111, roster).value(), state.roster_version(),
                   outcomes.of("change"));
  }
  /// Applies the oldest proposal, and reports that to its request.
  void commit() {
    REQUIRE_FALSE(proposals.empty());
    proposals.front().second({Ending::Kind::done, apply(proposals.front().first)});
    proposals.pop_front();
  }
  std::string admit(ServerId id, uint64_t directory, ServerSet removed = 0,
                    uint32_t flags = Hello::kRequiredFlags | Hello::kSince07) {
    return admission.admit({.cluster = 7,
                            .protocol = "raft",
                            .id = id,
                            .to = 1,
                            .incarnation = flags,
                            .folder = directory,
                            .address = {}},
                           removed, true);
  }

  FakeRuntime runtime;
  FakeNetwork network;
  TextMachine machine;
  Outcomes outcomes;
  PathCounters paths;
  NodeOptions options;
  std::vector<std::string> lines;
  LogSink log = [this](const std::string& line) { lines.push_back(line); };
  Roster roster{three_servers(), paths};
  ReplicatedState state{machine, roster, paths};
  std::deque<std::pair<std::string, NodeCore::Done>> proposals;
  std::map<ServerId, uint64_t> probes;
  SendProbe send_probe = [this](ServerId to, uint64_t number) { probes[to] = number; };
  bool lags = false;  ///< A read does not end at once, but waits in `read`.
  NodeCore::Done read;
  MembershipRequests requests{roster,
                              {500, 1'000},
                              [this](std::string entry, NodeCore::Done done) {
                                proposals.emplace_back(std::move(entry), std::move(done));
                              },
                              [this](NodeCore::Done done) { lags ? void(read = std::move(done)) : done({}); },
                              send_probe,
                              runtime,
                              outcomes.replies,
                              paths};
  PeerDialer dialer{roster, options, false, network};
  RegisterQuorums quorums;
  FoundingGate gate;
  PeerAdmission admission{roster, gate, quorums, dialer, network, true, log, paths};
};

TEST_CASE("host: servers get their IDs in the order of the log, also when it is applied again") {
  Server server;
  for (int pass = 0; pass < 2; ++pass) {
    server.apply(join_entry(kNewcomer, 44));
    server.apply(join_entry(kNewLearner, 55));
    CHECK(server.roster.find_by_directory(55)->address.id == 5);
    CHECK(server.roster.voters() == 0b01111);
    CHECK(server.roster.learners() == 0b10000);
    CHECK(server.roster.take_servers_changed() == (pass == 0));
  }
  for (uint64_t directory = 100; directory < 112; ++directory) server.apply(join_entry(kNewcomer, directory));
  CHECK(identity_for_joiner(110, server.roster));
  CHECK(identity_for_joiner(111, server.roster).error().text.starts_with("a cluster can have at most 16"));
}

TEST_CASE(
    "host: a membership change is proposed only after a majority of its voters has answered its probe") {
  Server server;
  server.request({1, 2});
  server.requests.advance({0b111}, 0);
  REQUIRE(server.probes.size() == 1);
  server.requests.probe_answered(3, server.probes.at(2));
  server.requests.probe_answered(2, server.probes.at(2) + 2);
  server.requests.advance({0b111}, 499);
  CHECK(server.proposals.empty());

  SUBCASE("no answer") {
    server.requests.advance({0b111}, 500);
    CHECK(server.outcomes.take() == "change never");
    CHECK(server.outcomes.last.starts_with("server 2 is unreachable"));
  }
  SUBCASE("an answer") {
    server.requests.probe_answered(2, server.probes.at(2));
    server.requests.advance({0b111}, 499);
    server.commit();
    server.requests.advance({0b011, 0, true}, 500);
    CHECK(server.outcomes.take() == "");
    server.requests.advance({0b011}, 501);
    CHECK(server.outcomes.take() == "change done");
    CHECK(server.outcomes.last == "1 2");
  }
  CHECK(server.requests.empty());
}

TEST_CASE("host: a membership change does not undo one that its server had not seen") {
  Server server;
  server.request({1, 2}, true);
  server.apply(make_conditional(join_entry(kNewcomer, 44), 0));
  server.commit();
  CHECK(server.outcomes.take() == "change never");
  CHECK(server.roster.wanted() == 0b1111);

  server.request({1, 2}, true);
  server.requests.advance({0b111}, 0);
  server.requests.probe_answered(4, server.probes.at(4));
  server.requests.advance({0b111}, 1);
  server.commit();
  CHECK(server.roster.wanted() == 0b1011);
  // The replica's configuration still has server 3.
  CHECK(plan_voter_change({1, 3}, false, 0b111, server.roster).error().kind == Ending::Kind::never);
  server.requests.shut_down();
  CHECK(server.outcomes.take() == "change unknown");
}

TEST_CASE("host: a change of the voters is proposed only after its server has caught up") {
  Server server;
  server.lags = true;
  server.request({1, 2}, true);
  SUBCASE("it had missed an unconditional join") {
    server.apply(join_entry(kNewLearner, 44));
    server.read({});
  }
  SUBCASE("the read fails") {
    server.read({Ending::Kind::unknown, "timed out"});
  }
  CHECK(server.outcomes.take() == "change never");
  CHECK(server.proposals.empty());
  CHECK(server.requests.empty());
}

TEST_CASE("host: a membership change goes ahead after a joiner's long silence, and keeps the join") {
  constexpr int64_t kWaitMs = MembershipRequests::kJoinerWaitMs;
  Server server;
  server.apply(join_entry(kNewcomer, 44));
  server.request({1, 2});
  server.requests.advance({0b111}, 0);
  server.requests.probe_answered(2, server.probes.at(2));
  server.requests.advance({0b111}, kWaitMs - 1);
  CHECK(server.proposals.empty());

  SUBCASE("a late answer") {
    server.requests.probe_answered(4, server.probes.at(4));
    server.requests.advance({0b111}, kWaitMs);
    server.commit();
    CHECK(server.roster.wanted() == 0b1011);
    server.requests.advance({0b011}, kWaitMs);
    CHECK(server.outcomes.take() == "change done");
  }
  SUBCASE("no answer") {
    server.requests.advance({0b111}, kWaitMs);
    server.commit();
    CHECK(server.roster.wanted() == 0b1011);
    server.requests.advance({0b011}, kWaitMs);
    CHECK(server.outcomes.take() == "change done");
  }
  SUBCASE("no answer, but other messages") {
    server.requests.heard_from(4);
    server.requests.advance({0b111}, kWaitMs);
    server.commit();
    CHECK(server.roster.wanted() == 0b1011);
  }
  SUBCASE("no answer from a server that has become a voter") {
    server.requests.advance({0b1111}, kWaitMs);
    CHECK(server.outcomes.take() == "change never");
    CHECK(server.proposals.empty());
  }
}

TEST_CASE("host: only a leader that has applied its initial log refuses removed servers") {
  Server server;
  RecordingReplica replica;
  MembershipReconciler reconciler(server.roster, server.network, {server.send_probe, server.runtime});
  server.roster.apply_members(0b011);
  const auto removed = [&](const Epoch& leads, LogIndex length, LogIndex applied) {
    reconciler.observe(leads, length, applied);
    reconciler.find_removed(replica, applied);
    return reconciler.removed();
  };
  CHECK(removed({.number = 1, .owner = 1}, 10, 9) == 0);
  CHECK(removed({.number = 1, .owner = 1}, 12, 10) == 0b100);
  CHECK(removed({}, 12, 12) == 0);
}

TEST_CASE("host: a removed server is refused only on a connection that is older than a completed read") {
  Server server;
  RemovalNotifier notifier([&](NodeCore::Done done) { server.read = std::move(done); }, server.network,
                           server.runtime, server.paths);
  CHECK(server.admit(3, 33, 0b100) == "");
  notifier.advance(0b100, 0);
  CHECK(notifier.is_removed(3));
  Ending outcome;
  SUBCASE("the read fails") {
    outcome.kind = Ending::Kind::never;
  }
  SUBCASE("the read shows that it was added again") {
    notifier.advance(0, 1);
  }
  SUBCASE("it has reconnected") {
    notifier.peer_admitted(3);
  }
  std::exchange(server.read, nullptr)(outcome);
  CHECK(server.network.turned_away == 0);

  notifier.advance(0b100, 1'000);
  server.read({});
  CHECK(server.network.turned_away == 0b100);
}

TEST_CASE("host: a peer is held to its first data directory, and its refusal is logged once") {
  Server server;
  CHECK(server.admit(2, 22) == "");
  CHECK(server.roster.take_changed());
  CHECK(server.admit(2, 23) != "");
  CHECK(server.admit(2, 23) != "");
  CHECK(server.lines.size() == 1);
  CHECK(server.admit(2, 22) == "");
  CHECK(server.lines.back() == "accepting connections from server 2 again");
}

TEST_CASE("host: a stranger is admitted once it accepts this server, until the log contradicts it") {
  Server server;
  server.dialer.start();
  server.network.reachable = 0b111;
  CHECK(server.admit(4, 44) == "server 1 has not heard of server 4 yet");
  CHECK(server.network.dialed.size() == 4);
  server.network.reachable = 0b1111;
  CHECK(server.admit(4, 44) == "");
  CHECK(server.lines.empty());
  server.apply(join_entry(kNewcomer, 45));
  server.dialer.roster_changed();
  CHECK(server.network.hung_up == 0b1000);
}

TEST_CASE("host: without TLS, a member that has joined beyond loopback is not dialed") {
  Server server;
  server.options.require_tls = true;
  server.apply(encode_entry(kNewcomer, Newcomer{{{0, "192.0.2.1", 9}, 44}}));
  REQUIRE(server.roster.find(4) != nullptr);
  server.dialer.start();
  CHECK(server.network.dialed.size() == 3);
}

TEST_CASE("host: a server of an unsupported release is refused, and told what to do") {
  // These are the flags of 0.0.2, which sent its count of starts, of 0.1.0, and of 0.2.0 and 0.3.0.
  for (const uint32_t flags : {3U, 1U << 31 | 3U, 1U << 31 | 1U << 30}) {
    CAPTURE(flags);
    Server server;
    CHECK(server.admit(2, 22, 0, flags) == std::string("server 2 ") + Hello::kTooOld);
    CHECK(server.lines.size() == 1);
    CHECK(server.roster.find(2)->folder == 0);
    const Hello request{.protocol = "", .incarnation = flags, .folder = 44, .address = {}};
    CHECK(plan_join(request, server_protocols().front()->info(), server.dialer)
              .error()
              .text.ends_with(Hello::kTooOld));
  }
}

TEST_CASE("host: a peer needs the flags of 0.7.0, and gets them") {
  constexpr uint32_t kOlderFlags = 1U << 31 | 1U << 30 | 1U << 27, kFlags = kOlderFlags | 1U << 24;
  Server server;
  CHECK(server.admit(2, 22, 0, kOlderFlags) == std::string("server 2 ") + Hello::kTooOld);
  CHECK(server.admit(2, 22, 0, kFlags) == "");
  Hello own;
  CHECK(own.incarnation == kOlderFlags);  // A request to join is sent like this.
  CHECK(own.is_supported());
  own.to = 2;
  server.admission.update_hello(own, true);
  CHECK((own.incarnation & kFlags) == kFlags);
}

}  // namespace test_host_membership
