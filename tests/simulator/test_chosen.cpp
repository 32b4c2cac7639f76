// What is chosen is known to who watches all servers before any of them knows it, and it never changes.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "check/chosen.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"

namespace test_chosen {

using namespace paxoscope;

namespace {

/// A world with the log of what is chosen in it.
struct Watched {
  Watched(const char* protocol, const WorldConfig& config, uint64_t seed = 1)
      : world(*find_protocol(protocol), config, {}, seed), chosen(world) {}

  bool step() {
    if (!world.step()) return false;
    chosen.look(world);
    return true;
  }
  bool perform(const Action& action) {
    if (!world.perform(action)) return false;
    chosen.look(world);
    return true;
  }
  void act(const std::string& text) {
    const Result<Action> action = parse_action(text);
    REQUIRE_MESSAGE(action, text);
    REQUIRE_MESSAGE(perform(*action), text);
  }
  void play_until(TimeUs until_us) {
    while (world.next_event_us() >= 0 && world.next_event_us() <= until_us) step();
    if (world.now_us() < until_us) world.advance_to(until_us);
  }
  /// Plays on, at most for a second, until it holds.
  template <class Holds>
  void wait(Holds&& holds) {
    const TimeUs end_us = world.now_us() + 1'000'000;
    while (!holds() && world.now_us() < end_us) step();
    REQUIRE(holds());
  }
  LogIndex decided() const {
    LogIndex most = 0;
    for (const auto& host : world.hosts())
      if (host.server) most = std::max(most, host.facts.decided);
    return most;
  }

  World world;
  ChosenLog chosen;
};

WorldConfig world_of(uint32_t servers, TimeUs disk_us = 0) {
  WorldConfig config;
  for (ServerId id = 1; id <= servers; ++id) config.servers.push_back(id);
  config.first_leader = 1;
  config.latency = {10'000, 10'000};
  config.disk = {disk_us, disk_us};
  return config;
}

/// The leader proposes, and the first server that accepts makes it chosen, a message before the leader knows.
void chosen_before_the_leader_knows(Watched w) {
  w.play_until(800'000);
  const LogIndex before = w.decided();
  CHECK(w.chosen.length() == before);
  w.act("propose A x=1");
  const LogIndex index = before + 1;
  w.wait([&] { return w.chosen.length() == index; });
  CHECK(w.decided() == before);
  CHECK(w.world.touched() != 1);
  const ChosenLog::Entry& entry = w.chosen.at(index);
  CHECK(entry.by == (server_bit(1) | server_bit(w.world.touched())));
  CHECK(entry.at_us == w.world.now_us());
  CHECK(entry.event == w.world.event());
  CHECK(w.chosen.learnt_us(0, index) == -1);
  w.wait([&] { return w.decided() == index; });
  CHECK(w.chosen.learnt_us(0, index) == w.world.now_us());
  CHECK(w.chosen.learnt_us(0, index) == entry.at_us + 10'000);
  CHECK(w.chosen.learnt_us(1, index) == -1);
}

/// Plays a seed of the swarm once more, from what was done to its world. Every server decides only what was chosen, each
/// register's operation ends only once its value was, and nothing chosen changes. Adds up how many events saw something
/// chosen that nobody knew.
void nothing_but_what_was_chosen(const char* id, uint64_t seed, const std::string& profile, uint64_t& ahead, uint64_t& ended) {
  const Protocol<Command>& protocol = *find_protocol(id);
  const SwarmCase drawn = *draw_case(seed, profile, draw_options(protocol.info().traits));
  const SwarmResult result = play_case(protocol, drawn, {});
  REQUIRE(!result.failure);
  Watched w(id, drawn.world, drawn.world_seed);
  std::vector<LogIndex> compared(w.world.hosts().size());
  const auto compare = [&] {
    for (size_t i = 0; i < compared.size(); ++i) {
      const auto& host = w.world.hosts()[i];
      if (host.id != w.world.touched() || !host.server) continue;
      const LogIndex decided = host.facts.decided;
      REQUIRE_MESSAGE(decided <= w.chosen.length(), profile, " seed ", seed, " event ", w.world.event(), ": ", decided,
                      " decided by ", host.id, " of ", w.chosen.length());
      for (LogIndex index = std::min(compared[i], decided) + 1; index <= decided; ++index) {
        const uint64_t identity = host.storage().identity(index);
        const uint64_t known = w.chosen.at(index).identity;
        if (identity != 0 && known != 0)
          REQUIRE_MESSAGE(identity == known, profile, " seed ", seed, " event ", w.world.event(), " index ", index);
      }
      compared[i] = decided;
      ahead += w.chosen.length() > w.decided();
    }
    for (const auto& read : w.world.reads()) {
      if (protocol.info().traits.has_log || read.stamp.number == 0) continue;
      const auto key = parse_operation(read.command.label()).key;
      const auto& known = w.chosen.registers();
      const auto found = std::find_if(known.begin(), known.end(), [&](const auto& one) { return one.held.key.view() == key; });
      REQUIRE_MESSAGE(found != known.end(), "seed ", seed, " event ", w.world.event());
      REQUIRE_MESSAGE(found->held.stamp >= read.stamp, "seed ", seed, " event ", w.world.event());
      ++ended;
    }
    REQUIRE(!w.chosen.changed());
  };
  compare();
  for (const TimedAction& timed : result.actions) {
    while (w.world.next_event_us() >= 0 && w.world.next_event_us() < timed.at_us) {
      w.step();
      compare();
    }
    if (w.world.now_us() < timed.at_us) w.world.advance_to(timed.at_us);
    w.perform(timed.action);
    compare();
  }
  while (w.world.next_event_us() >= 0 && w.world.next_event_us() <= result.simulated_us) {
    w.step();
    compare();
  }
}

const uint64_t kSeeds = effort(300, 20, 5);

void nothing_but_what_was_chosen(const char* protocol, uint64_t& ahead, uint64_t& ended) {
  for (const SwarmProfile& profile : swarm_profiles())
    for (uint64_t seed = 1; profile.sound && seed <= kSeeds; ++seed)
      nothing_but_what_was_chosen(protocol, seed, profile.id, ahead, ended);
}

}  // namespace

TEST_SUITE("chosen") {
  TEST_CASE("OmniPaxos: an entry is chosen before its leader knows") {
    chosen_before_the_leader_knows(Watched("omnipaxos", world_of(3)));
  }
  TEST_CASE("Raft: an entry is chosen before its leader knows") {
    chosen_before_the_leader_knows(Watched("raft", world_of(3)));
  }

  TEST_CASE("an entry in memory alone is not chosen: the disk's time counts") {
    Watched w("omnipaxos", world_of(3, 7'000));
    w.play_until(800'000);
    w.act("propose A x=1");
    const TimeUs asked_us = w.world.now_us();
    w.wait([&] { return w.chosen.length() == 1; });
    CHECK(w.decided() == 0);
    CHECK(w.chosen.at(1).at_us >= asked_us + 10'000 + 7'000);
  }

  TEST_CASE("a register's value is chosen before its coordinator knows") {
    Watched w("register", world_of(3));
    w.play_until(50'000);
    w.act("propose A x=1");
    CHECK(w.chosen.registers().empty());
    w.wait([&] { return !w.chosen.registers().empty(); });
    const ChosenLog::Register known = w.chosen.registers().front();
    CHECK(known.held.value.view() == "1");
    CHECK(known.learnt_by == 0);
    CHECK(w.world.touched() != 1);
    CHECK(known.by == (server_bit(1) | server_bit(w.world.touched())));
    w.wait([&] { return w.chosen.registers().front().learnt_by != 0; });
    CHECK(w.chosen.registers().front().learnt_by == 1);
    CHECK(w.chosen.registers().front().learnt_us == known.at_us + 10'000);
  }

  TEST_CASE("whatever a server decides was chosen before, and the chosen log never changes") {
    uint64_t ahead = 0, ended = 0;
    nothing_but_what_was_chosen("omnipaxos", ahead, ended);
    CHECK(ahead > 1'000);
    MESSAGE(ahead, " events of OmniPaxos");
  }
  TEST_CASE("the same with Raft") {
    uint64_t ahead = 0, ended = 0;
    nothing_but_what_was_chosen("raft", ahead, ended);
    nothing_but_what_was_chosen("raft-both", ahead, ended);
    CHECK(ahead > 1'000);
    MESSAGE(ahead, " events of Raft");
  }
  TEST_CASE("a Raft leader decides by a membership that is on no disk yet") {
    uint64_t ahead = 0, ended = 0;
    nothing_but_what_was_chosen("raft", 114, "reconfigurations", ahead, ended);
  }
  TEST_CASE("what ends at a register's coordinator was on a quorum before") {
    uint64_t ahead = 0, ended = 0;
    nothing_but_what_was_chosen("register", ahead, ended);
    CHECK(ended > 1'000);
    MESSAGE(ended, " operations");
  }
}

TEST_CASE("what is chosen at the start does not depend on whether any server is running") {
  struct Start {
    ServerId holders;
    ServerSet acceptors;
    uint32_t write_quorum;
  };
  const auto chosen_length = [](const char* protocol, const Start& start, bool is_down) {
    WorldConfig config;
    config.servers = {1, 2, 3};
    config.roles.acceptors = start.acceptors;
    config.write_quorum = start.write_quorum;
    for (const ServerId id : config.servers) {
      InitialLog& log = config.initial_logs.emplace_back();
      log.server = id;
      log.is_down = is_down;
      if (id > start.holders) continue;
      log.terms = {1};
      log.value = "x";
    }
    return Watched(protocol, config).chosen.length();
  };
  for (const char* protocol : {"paxos", "multipaxos", "omnipaxos", "raft"}) {
    CAPTURE(std::string(protocol));
    CHECK(chosen_length(protocol, {1, Roles::kAll, 0}, true) == 0);
    CHECK(chosen_length(protocol, {2, Roles::kAll, 0}, true) == 1);
    for (const Start& start : {Start{1, server_bit(1), 0}, Start{1, Roles::kAll, 1}, Start{2, Roles::kAll, 3}}) {
      CAPTURE(start.write_quorum);
      CHECK(chosen_length(protocol, start, true) == chosen_length(protocol, start, false));
    }
  }
}

}  // namespace test_chosen
