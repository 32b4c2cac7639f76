// Multi-Paxos, message by message: each safety rule against a run that breaks without it, and what slots with holes do.
#include <doctest/doctest.h>

#include "multipaxos/multipaxos.h"
#include "tests/protocols/told_run.h"

namespace test_multipaxos {

using namespace paxoscope;

TEST_CASE("Multi-Paxos: each safety rule prevents a run in which servers disagree") {
  struct Told {
    const char* rule;
    const char* violation;
    const char* script;
  };
  const Told runs[] = {
      // C has accepted x in A's ballot, and B decides y in its own.
      {"M4.ballot", "decided-agree",
       "fire A election; Prepare A>B; Promise B>A; fire B election; Prepare B>A; Promise A>B; propose A x=1; Accept A>C; "
       "propose B x=2; Accept B>A; Accepted A>B; Decide B>C"},
      // x is decided in slot 1, and B has only a snapshot of it when it promises C's ballot.
      {"M1.dropped", "decided-agree",
       "fire A election; Prepare A>B; Promise B>A; propose A x=1; Accept A>B; Accepted B>A; Decide A>B; snapshot B; "
       "fire C election; Prepare C>B; Promise B>C; propose C x=2; Accept C>B; Accepted B>C"},
      // A's client knows that x is 1. B leads, has accepted that, and does not know that it was decided.
      {"M7.read", "reads-fresh",
       "fire A election; Prepare A>B; Promise B>A; propose A x=1; Accept A>B; Accepted B>A; "
       "fire B election; Prepare B>C; Promise C>B; propose B get x; Heartbeat B>C; Heartbeat reply C>B"},
  };
  for (const Told& told : runs) {
    CAPTURE(told.rule);
    const ToldRun off = play_told("multipaxos", told.script, told.rule);
    CHECK(off.left_out == "");
    CHECK(off.violations.count(told.violation) == 1);
    CHECK(play_told("multipaxos", told.script).violations.empty());
  }
}

namespace {

using Server = multipaxos::MultiPaxos<Command>;
using multipaxos::Message;

/// Three servers whose messages arrive at once, but for those that `lost` names.
struct Three {
  explicit Three(std::string_view without = "") {
    for (ServerId id = 1; id <= 3; ++id) {
      multipaxos::Config config;
      config.id = id;
      config.members = 7;
      config.promises = config.accepts = 2;
      if (without == "M2.gaps") config.switches.turn_off(static_cast<uint8_t>(multipaxos::Switch::M2_gaps));
      servers.emplace_back(config, multipaxos::Storage<Command>());
    }
  }
  Server& at(ServerId id) { return servers[id - 1]; }
  template <class Lost>
  void settle(const Lost& lost) {
    std::vector<Message<Command>> said;
    do {
      said.clear();
      for (Server& server : servers) server.take_outgoing(said);
      for (const auto& message : said)
        if (!lost(message)) at(message.to).handle(message);
    } while (!said.empty());
  }
  void settle() {
    settle([](const auto&) { return false; });
  }
  std::vector<Server> servers;
};

}  // namespace

TEST_CASE("Multi-Paxos: slots are chosen in any order, and a new leader closes the gaps") {
  for (const bool closes : {true, false}) {
    Three three(closes ? "" : "M2.gaps");
    three.at(1).campaign();
    three.settle();
    REQUIRE(three.at(1).role() == multipaxos::Role::leader);
    for (uint32_t number = 1; number <= 3; ++number) REQUIRE(three.at(1).propose(Command::make(0, number, "x=" + std::to_string(number))));
    // Nobody but A ever hears of slot 2.
    three.settle([](const Message<Command>& message) {
      const auto* accept = std::get_if<multipaxos::Accept<Command>>(&message.body);
      return accept != nullptr && accept->slot == 2 && message.to != 1;
    });
    CHECK(three.at(1).decided() == 1);
    CHECK(three.at(2).storage().at(2) == nullptr);
    CHECK(three.at(2).storage().at(3) != nullptr);
    // C takes over and hears only B.
    three.at(3).campaign();
    three.settle([](const Message<Command>& message) { return message.to == 1 || message.from == 1; });
    CHECK(three.at(3).decided() == (closes ? 3 : 1));
    if (!closes) continue;
    CHECK(three.at(2).storage().at(2)->origin == Origin{});
    CHECK(three.at(2).storage().at(3)->value.label() == "x=3");
    // A's own x=2 finds another place. So does x=3: A asks again before it hears that it was decided.
    three.at(3).beat();
    three.settle();
    CHECK(three.at(1).decided() == 5);
    CHECK(three.at(1).storage().at(4)->value.label() == "x=2");
    CHECK(three.at(1).storage().at(5)->value.label() == "x=3");
    CHECK(three.at(1).requests().empty());
  }
}

TEST_CASE("Multi-Paxos: who is next in line campaigns first, and the last hears of it in time") {
  for (const uint32_t count : {3u, 5u, 7u, 9u}) {
    multipaxos::Config config;
    config.members = (1u << count) - 1;
    config.promises = config.accepts = count / 2 + 1;
    uint32_t before = 0;
    for (ServerId id = 1; id <= count; ++id) {
      config.id = id;
      const uint32_t ticks = Server(config, multipaxos::Storage<Command>()).ticks_to_election();
      CHECK(ticks > before);
      before = ticks;
    }
    CHECK(before < config.election_ticks * 3 / 2);
  }
}

}  // namespace test_multipaxos
