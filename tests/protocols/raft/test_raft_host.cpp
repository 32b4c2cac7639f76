// What a host builds on Raft: snapshots as futures, a cluster from one server.
#include <doctest/doctest.h>

#include "raft_cluster.h"

using namespace paxoscope;
using namespace paxoscope::raft;

TEST_SUITE("raft 7: snapshots") {
  TEST_CASE("perform_snapshot settles once it is durable, and is visible then") {
    TestServer server = server_of(config_of(1, 3), storage_of({1, 1, 1}, 1, 0, false));
    sent_by(server);
    const auto reach = [&] {
      server.storage().state.set_durable(server.storage().state.written());
      server.storage_progress();
      sent_by(server);
    };
    reach();
    CHECK(server.perform_snapshot(1).error().text.find("end at index 0") != std::string::npos);
    server.handle(message_of(2, 1, 1, Heartbeat{1, 3, 3, true}));
    const SnapshotFuture future = *server.perform_snapshot(2);
    CHECK_FALSE(server.settled(future));
    CHECK(server.snapshot() == nullptr);
    reach();
    CHECK(server.settled(future));
    REQUIRE(server.snapshot() != nullptr);
    CHECK(server.snapshot()->index == 2);
    const SnapshotFuture next = *server.perform_snapshot(0);
    CHECK(next.index == 3);
    CHECK(server.snapshot()->index == 2);
    reach();
    CHECK(server.snapshot()->index == 3);
    CHECK_FALSE(server.perform_snapshot(0));
  }

  TEST_CASE("a duplicated reply does not start a second transfer of a snapshot") {
    const auto parts_sent = [](bool duplicates) {
      Config config;
      config.chunk_items = 3;
      Cluster c(3, config, false, 1);
      c.elect(1);
      c.crash(3);
      for (uint32_t i = 0; i < 20; ++i) c.propose(1, i);
      c.settle();
      REQUIRE(c[1].perform_snapshot(0));
      c.start(3);
      uint32_t parts = 0;
      for (uint32_t tick = 0; tick < 200; ++tick)
        for (c.tick(1); !c.flying().empty(); c.deliver(0)) {
          parts += std::holds_alternative<InstallSnapshot<Word>>(c.flying()[0].body) ? 1 : 0;
          if (duplicates && std::holds_alternative<SnapshotAnswer>(c.flying()[0].body)) c.deliver(0, true);
        }
      CHECK(c[3].commit_index() == c.committed());
      return parts;
    };
    CHECK(parts_sent(true) == parts_sent(false));
  }

  TEST_CASE("a follower that lacks what is gone gets the snapshot in parts, also when each part is lost once") {
    Config config;
    config.chunk_items = 3;
    Cluster c(3, config, true, 1);
    c.settle();
    c.elect(1);
    c.crash(3);
    for (uint32_t i = 0; i < 20; ++i) c.propose(1, i);
    c.settle();
    REQUIRE(c[1].perform_snapshot(15));
    c.pump(1);
    c.settle();
    c.start(3);
    uint32_t parts = 0;
    uint32_t seen = 0;
    for (uint32_t tick = 0; tick < 200; ++tick) {
      for (ServerId id = 1; id <= 3; ++id) c.tick(id);
      while (!c.flying().empty()) {
        const bool part = std::holds_alternative<InstallSnapshot<Word>>(c.flying()[0].body);
        parts += part ? 1 : 0;
        if (part && ++seen % 2 == 1)
          c.drop(0);
        else
          c.deliver(0);
      }
      c.settle();
    }
    CHECK(c.broken() == "");
    CHECK(parts >= 10);
    CHECK(c[3].storage().snapshot != nullptr);
    CHECK(c[3].commit_index() == c.committed());
    CHECK(c[3].storage().snapshot->state == c[1].storage().snapshot->state);
    c.crash(3);
    c.start(3);
    CHECK(c[3].commit_index() >= 15);
    CHECK(c[3].membership()->voters == Servers{1, 2, 3});
  }

  TEST_CASE("a snapshot keeps what follows it in the log, and replaces a log that it does not fit") {
    InstallSnapshot<Word> m;
    m.index = 2;
    m.last_term = 1;
    m.membership = std::make_shared<const Membership>(Membership{.voters = {1, 2, 3, 4}});
    m.membership_index = 1;
    m.state = std::make_shared<const StateOf<Word>::Type>(StateOf<Word>::Type{{9, 2}});
    TestServer fits = server_of(config_of(1, 3), storage_of({1, 1, 2}, 2));
    fits.handle(message_of(2, 1, 2, m));
    CHECK(fits.log_length() == 3);
    CHECK(fits.storage().log.trimmed_to() == 2);
    CHECK(fits.commit_index() == 2);
    TestServer other = server_of(config_of(1, 3), storage_of({1, 2, 2}, 2));
    other.handle(message_of(2, 1, 2, m));
    CHECK(other.log_length() == 2);
    CHECK(other.membership()->voters.size() == 4);
    CHECK(other.storage().marks.last_term() == 1);
    const auto sent = sent_by(other);
    CHECK(find_body<AppendAnswer>(sent, 2)->match == 2);
  }
}

TEST_SUITE("raft 6: one server becomes a cluster") {
  TEST_CASE("a server alone leads and commits at once, and others join it as learners that are promoted") {
    Config config;
    Cluster c(4, config, true, 1, 1);
    c.run(25);
    REQUIRE(c.leader() == 1);
    for (uint32_t i = 0; i < 10; ++i) c.propose(1, i);
    c.settle();
    CHECK(c.committed() == 11);
    c.read(1);
    CHECK(c.reads_done() == 1);
    CHECK(c[2].log_length() == 0);
    REQUIRE(c[1].reconfigure({1, 2, 3, 4}));
    c.pump(1);
    c.run(20);
    CHECK(c[1].membership()->voters == Servers{1, 2, 3, 4});
    CHECK_FALSE(c[1].membership()->joint());
    for (ServerId id = 1; id <= 4; ++id) CHECK(c[id].commit_index() == c.committed());
    CHECK(c.broken() == "");
  }

  TEST_CASE("a server that nobody has added waits and never campaigns") {
    Config config;
    config.id = 9;
    TestServer server = server_of(config, storage_of({}, 0));
    server.tick(200);
    CHECK(server.role() == Role::follower);
    CHECK(server.term() == 0);
    CHECK(sent_by(server).empty());
  }
}
