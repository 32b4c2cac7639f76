// Every check can fail: a rule is switched off in a rough world until the check says so. With all rules on
// the same worlds hold.
#include "chaos.h"
#include "check/invariant_text.h"
#include "odd_servers.h"
#include "protocols.h"

namespace test_checks {

using namespace paxoscope;
using namespace paxoscope::bench;
using omnipaxos::Switch;

namespace {

/// The first seed whose run violates `check`, or 0.
uint64_t first_seed_that_breaks(CheckId check, std::initializer_list<Switch> off, TimeUs disk_us = 0,
                                uint32_t servers = 3) {
  for (uint64_t seed = 1; seed <= 1000; ++seed) {
    Watched run(rough_world(servers, disk_us), switched_off(off), seed);
    play_rough(run, seed, 8);
    if (!run.found(check)) continue;
    const Violation& violation = run.checker.violations().front();
    CHECK_FALSE(violation.text.empty());
    for (uint64_t event : violation.events) CHECK(event <= run.world.event());
    for (const CheckView& view : run.checker.describe())
      if (view.id == std::string(check_info(check).id)) CHECK_FALSE(view.holds);
    return seed;
  }
  return 0;
}

/// Decides what nobody proposed.
struct Forger : Odd<Forger> {
  using Odd::Odd;
  Result<uint64_t> propose(const Command& command) override {
    return Odd::propose(Command::make(command.client, command.number + 1000, "forged"));
  }
};

/// Replaces the server's news by a cancellation of each waiting proposal.
void give_up(OmniPaxosReplica& replica, Output<Command>& out) {
  out.news.clear();
  replica.server().proposer().each([&](uint64_t, const auto& waiting) {
    News<Command>& cancelled = out.news.emplace_back();
    cancelled.number = waiting.future;
    cancelled.fate = Fate::never;
  });
}

/// Gives each proposal up aloud as soon as it is made, and goes on with it.
struct Quitter : Odd<Quitter> {
  using Odd::Odd;
  void take(Output<Command>& out) override {
    Odd::take(out);
    give_up(*this, out);
  }
};

/// Misses the messages that would decide its proposal, and then gives it up.
struct LateQuitter : Odd<LateQuitter> {
  using Odd::Odd;
  void deliver(const Envelope& envelope) override {
    bool is_waiting = false;
    server().proposer().each([&](uint64_t, const auto&) { is_waiting = true; });
    if (is_waiting)
      ++missed;
    else
      Odd::deliver(envelope);
  }
  void take(Output<Command>& out) override {
    Odd::take(out);
    if (missed >= 4) give_up(*this, out);
  }
  int missed = 0;
};

}  // namespace

TEST_SUITE("checks") {
  TEST_CASE("decided logs agree") {
    CHECK(first_seed_that_breaks(CheckId::decided_agree, {Switch::P3_order}) != 0);
  }
  TEST_CASE("decided indexes never go back") {
    CHECK(first_seed_that_breaks(CheckId::decided_grow, {Switch::P5_decided}) != 0);
  }
  TEST_CASE("no command is decided twice") {
    CHECK(first_seed_that_breaks(CheckId::decided_once, {Switch::F2_repeat}) != 0);
  }
  TEST_CASE("what is decided is durable on a quorum") {
    CHECK(first_seed_that_breaks(CheckId::decided_durable, {Switch::P7_own}, 30'000) != 0);
  }
  TEST_CASE("one leader per ballot: a promise that was not durable is given, and led with, again") {
    for (const bool off : {true, false}) {
      WorldConfig config = small_world(3, 1);
      config.disk = {400'000, 400'000};
      Watched run(config, off ? switched_off({Switch::P1_durable}) : SwitchSet{});
      while (run.world.now_us() < 300'000 && !run.server(1).instance()->paxos().leading()) run.step();
      run.run_to(3);
      run.act("crash A");
      run.act("restart A");
      run.run_to(40);
      CHECK(run.found(CheckId::one_leader) == off);
      if (!off) CHECK(run.checker.chosen_length() > 0);
    }
  }
  TEST_CASE("a leader's log holds all that is decided") {
    CHECK(first_seed_that_breaks(CheckId::leader_complete, {Switch::P3_order}) != 0);
  }
  TEST_CASE("promises never go back") {
    CHECK(first_seed_that_breaks(CheckId::promises_grow, {Switch::P1_order}) != 0);
  }
  TEST_CASE("each step finds what the rules guarantee") {
    CHECK(first_seed_that_breaks(CheckId::facts_hold, {Switch::P1_order}) != 0);
  }
  TEST_CASE("what is decided was proposed: a forged command is seen") {
    const OddProtocol<Forger> odd;
    World world(odd, small_world(3, 1), {}, 1);
    Checker checker(world);
    while (world.now_us() < 1'000'000 && !checker.violated()) {
      world.step();
      checker.after_event(world);
    }
    REQUIRE(checker.violated());
    CHECK(checker.violations().front().check == std::string(check_info(CheckId::decided_proposed).id));
  }
  TEST_CASE("what a client was told has failed never takes effect") {
    const OddProtocol<Quitter> odd;
    World world(odd, small_world(3, 1), {}, 1);
    Checker checker(world);
    while (world.now_us() < 1'000'000 && !checker.violated()) {
      world.step();
      checker.after_event(world);
    }
    REQUIRE(checker.violated());
    CHECK(checker.violations().front().check == std::string(check_info(CheckId::failed_never).id));
  }
  TEST_CASE("a failure that is reported after the entry was applied shows at the report's event") {
    const OddProtocol<LateQuitter> odd;
    WorldConfig config = small_world(3, 1);
    config.clients = {config.clients.back()};  // The other two servers decide without this one.
    config.clients.front().start_us = 2 * kEt;
    World world(odd, config, {}, 1);
    Checker checker(world);
    while (world.now_us() < 1'000'000 && !checker.violated()) {
      world.step();
      checker.after_event(world);
    }
    REQUIRE(checker.violated());
    const Violation& violation = checker.violations().front();
    CHECK(violation.check == std::string(check_info(CheckId::failed_never).id));
    CHECK(violation.events.front() < world.event());
    CHECK(violation.events.back() == world.event());
  }
  TEST_CASE(
      "with all rules on the rough worlds hold, with and without a slow disk, with three and five servers") {
    LogIndex decided = 0;
    for (uint64_t seed = 1; seed <= 60; ++seed) {
      CAPTURE(seed);
      Watched run(rough_world(seed % 2 == 0 ? 3 : 5, seed % 3 == 0 ? 60'000 : 0), {}, seed);
      play_rough(run, seed, 8);
      CHECK_MESSAGE(!run.checker.violated(), run.what());
      decided += run.checker.chosen_length();
    }
    CHECK(decided > 5'000);
  }

  TEST_CASE("no built-in protocol may send a message to itself") {
    for (const Protocol<Command>* protocol : protocols()) CHECK_MESSAGE(!protocol->info().sends_to_itself, protocol->info().id);
  }

  TEST_CASE("invariants carry the names that each protocol's literature uses") {
    const ProtocolInfo& omni = protocols()[0]->info();
    const ProtocolInfo& raft = find_protocol("raft")->info();
    CHECK(invariant_text(CheckId::decided_agree, omni).title == "Uniform Agreement");
    CHECK(invariant_text(CheckId::decided_agree, raft).label == "State Machine Safety: committed logs agree");
    CHECK(invariant_text(CheckId::one_leader, raft).label == "Election Safety: at most one leader per term");
    for (size_t i = 0; i < kCheckCount; ++i) {
      const InvariantText text = invariant_text(static_cast<CheckId>(i), raft);
      CHECK_MESSAGE(text.label.starts_with(text.title + ": "), text.label);
      CHECK_MESSAGE(text.description.find("ballot") == std::string::npos, text.description);
    }
  }
}

}  // namespace test_checks
