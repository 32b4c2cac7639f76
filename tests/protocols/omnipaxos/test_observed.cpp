// What an Observation says of the shadow log, futures, the election and log migration, held against the
// replicas.
#include <map>

#include "swarm/swarm.h"
#include "tests/effort.h"
#include "tests/simulator/world_bench.h"
#include "view/lookup.h"
#include "view/named_text.h"
#include "world/describe.h"

namespace test_observed {

using namespace paxoscope;
using namespace paxoscope::bench;

namespace {

/// A world that explains its steps, driven by actions in their written form.
class Explained {
 public:
  explicit Explained(uint32_t servers, const SwitchSet& switches = {}, bool relay = true)
      : world(config_of(servers, relay), switches, 1, true) {
    run_for(5);
  }
  void act(const char* text) { REQUIRE_MESSAGE(world.perform(parse_action(text).value()), text); }
  void run_for(TimeUs election_timeouts) {
    const TimeUs until = world.now_us() + election_timeouts * kEt;
    while (world.next_event_us() <= until) world.step();
  }
  FutureLife life(size_t position) const { return describe(world, {}).lives.at(position); }

  PlainWorld world;

 private:
  static WorldConfig config_of(uint32_t servers, bool relay) {
    WorldConfig config = small_world(servers, 1);
    config.clients.clear();
    config.relay = relay;
    return config;
  }
};

std::string titles_of(const LifeAttempt& attempt) {
  std::string titles;
  for (const LifeStage& stage : attempt.stages) titles += (titles.empty() ? "" : ", ") + stage.title;
  return titles;
}

/// Server B proposes in the minority with the old leader, and C in the majority.
void propose_on_both_sides(Explained& run) {
  run.act("partition A,B|C,D,E");
  run.act("propose B y=9");
  run.run_for(8);
  run.act("propose C z=7");
  run.run_for(2);
}

bool is_attempt(const ShadowEntry& entry, const omnipaxos::Attempt& attempt) {
  return entry.proposer == attempt.proposer && entry.incarnation == attempt.incarnation &&
         entry.counter == attempt.counter && entry.ballot.number == attempt.tag.n &&
         entry.ballot.owner == attempt.tag.server;
}

/// Compares observations of one randomized run with its replicas, and counts what it has come across.
class Comparison {
 public:
  explicit Comparison(std::map<std::string, uint64_t>& met) : met_(met) {}

  void compare(const World& world) {
    LogIndex longest = 0;
    for (const World::Host& host : world.hosts()) longest = std::max(longest, host.storage().facts().length);
    const Observation seen = describe(world, {longest > 24 ? longest - 23 : 1, 24});
    for (const World::Host& host : world.hosts()) {
      const ServerView& view = *server_of(seen, host.id);
      compare_cells(world, host, view);
      if (!host.server) continue;
      compare_pending(service_of(host), view);
      compare_election(service_of(host), view);
    }
    for (const FutureLife& life : seen.lives) compare_life(world, life);
  }

 private:
  void compare_cells(const World& world, const World::Host& host, const ServerView& view) {
    const OmniPaxosStorage& storage = storage_of(host.storage());
    for (const LogCell& cell : view.cells) {
      if (cell.fetched_from != 0) {
        ++met_["fetched"];
        REQUIRE(cell.index > storage.log.length());
        const uint64_t at_donor = world.host(cell.fetched_from)->storage().identity(cell.index);
        REQUIRE((at_donor == 0 || at_donor == cell.attempt_id));
        continue;
      }
      if (cell.index <= storage.log.trimmed_to()) continue;
      const omnipaxos::Attempt attempt = storage.attempts.at(cell.index);
      ++met_[attempt.proposer == 0 ? "released" : cell.cleaned_up ? "cleaned up" : "held"];
      REQUIRE((attempt.proposer == 0 ? cell.cleaned_up && !cell.shadow : is_attempt(cell.shadow, attempt)));
      if (!cell.cleaned_up) continue;
      // Whatever is cleaned up, no future may wait for it.
      for (const World::Host& other : world.hosts())
        for (const OpenFuture& future : other.futures) REQUIRE(future.command.identity() != cell.attempt_id);
    }
  }

  void compare_pending(const OmniPaxosService& server, const ServerView& view) {
    uint64_t unplaced = 0;
    server.proposer().each([&](uint64_t, const auto& waiting) { unplaced += waiting.index == 0 ? 1 : 0; });
    REQUIRE(view.shadow_log.pending_count == unplaced);
    for (const PendingEntry& pending : view.shadow_log.pending) {
      ++met_["pending"];
      REQUIRE(is_attempt(pending.entry, server.proposer().attempt_at(pending.entry.counter)));
      REQUIRE(pending.entry.counter >= view.shadow_log.own_mark);
      for (const LogCell& cell : view.cells)
        REQUIRE((cell.fetched_from != 0 || !cell.shadow.same_attempt(pending.entry)));
    }
  }

  void compare_election(const OmniPaxosService& server, const ServerView& view) {
    REQUIRE(view.election.has_value() == (server.instance() != nullptr));
    if (!view.election) return;
    const ElectionView& shown = *view.election;
    const auto& election = server.instance()->election();
    REQUIRE(shown.last_round.size() + 1 == election.heard_count());
    REQUIRE(shown.elected.owner == election.leader().server);
    if (shown.round == 0) return;
    REQUIRE(shown.quorum_connected == (shown.last_round.size() + 1 >= shown.quorum));
    for (const HeartbeatReplyView& reply : shown.last_round) {
      ++met_["reply"];
      REQUIRE((contains(shown.peers, reply.from) && reply.ballot.owner == reply.from));
      if (shown.quorum_connected && reply.quorum_connected && reply.ballot.number > 0 &&
          !server.config().calm_takeover && !election.disk_stalled())
        REQUIRE(shown.elected >= reply.ballot);
    }
    if (shown.hand_over == HandOver::leading) REQUIRE(server.is_leader());
  }

  void compare_life(const World& world, const FutureLife& life) {
    const World::Host& host = *world.host(life.server);
    const ShadowEntry& entry = life.attempts.back().entry;
    const LifeStage& last = life.last_stage();
    const bool same_start = host.server && service_of(host).proposer().incarnation() == entry.incarnation;
    const auto* waiting = same_start ? service_of(host).proposer().waiting_at(entry.counter) : nullptr;
    ++met_[std::string(stage_name(last.kind)) + " life"];
    met_["retry"] += life.attempts.size() - 1;
    REQUIRE(!life.why.empty());
    REQUIRE(life.certain == (last.kind == LifeStageKind::resolved || last.kind == LifeStageKind::cancelled));
    // An incarnation that never became durable is used again, so only the command tells the futures apart.
    REQUIRE(life.waiting() == (waiting != nullptr && waiting->entry.identity() == life.attempt_id));
    if (life.waiting()) REQUIRE(waiting->index == (last.kind == LifeStageKind::accepted ? last.index : 0));
    for (const World::Host& other : world.hosts()) {
      const Durable<Command>& log = other.storage();
      if (last.kind == LifeStageKind::resolved && last.index <= log.facts().decided &&
          log.at(last.index) != nullptr)
        REQUIRE(log.identity(last.index) == life.attempt_id);
      if (last.kind == LifeStageKind::accepted && log.identity(last.index) == life.attempt_id &&
          log.attempt(last.index).counter == entry.counter)
        REQUIRE(last.detail.find(server_label(other.id)) != std::string::npos);
    }
    for (const LifeAttempt& attempt : life.attempts) {
      uint64_t event = 0;
      REQUIRE(attempt.stages.front().kind == LifeStageKind::pending);
      if (&attempt != &life.attempts.back())
        REQUIRE(titles_of(attempt).find("Cancelled") != std::string::npos);
      for (const LifeStage& stage : attempt.stages) {
        REQUIRE(stage.event >= std::exchange(event, stage.event));
        met_["overwritten"] += stage.kind == LifeStageKind::overwritten ? 1 : 0;
      }
    }
  }

  std::map<std::string, uint64_t>& met_;
};

}  // namespace

TEST_SUITE("observing OmniPaxos") {
  TEST_CASE("a proposal in the minority is pending, accepted, overwritten and cancelled") {
    Explained run(5, {}, false);
    run.act("retry off");
    propose_on_both_sides(run);
    CHECK(titles_of(run.life(0).attempts.at(0)) == "Pending, Accepted at 1");
    CHECK(run.life(0).last_stage().detail == "on A and B only: a majority is 3");
    CHECK_FALSE(run.life(0).certain);
    CHECK(titles_of(run.life(1).attempts.at(0)) == "Pending, Accepted at 1, Resolved");
    run.act("heal all");
    run.run_for(10);
    const FutureLife life = run.life(0);
    REQUIRE(life.attempts.size() == 1);
    CHECK(shadow_entry_label({}, life.attempts[0].entry) == "B#1 · 1·A");
    CHECK(titles_of(life.attempts[0]) == "Pending, Accepted at 1, Overwritten, Pending again, Cancelled");
    CHECK(life.certain);
    CHECK(life.rule == "F5");
  }

  TEST_CASE("a relay can cancel a future before its entry is overwritten") {
    Explained run(5);
    run.act("retry off");
    propose_on_both_sides(run);
    run.act("heal all");
    run.run_for(10);
    const FutureLife life = run.life(0);
    CHECK(titles_of(life.attempts.at(0)) == "Pending, Accepted at 1, Cancelled, Overwritten");
    CHECK_FALSE(life.waiting());
    CHECK(life.certain);
    CHECK(life.rule == "F9");
  }

  TEST_CASE("an automatic retry adds a second attempt to the same future") {
    Explained run(5);
    propose_on_both_sides(run);
    run.act("heal all");
    run.run_for(10);
    const FutureLife life = run.life(0);
    REQUIRE(life.attempts.size() == 2);
    CHECK(titles_of(life.attempts[0]).find("Cancelled") != std::string::npos);
    CHECK(shadow_name(life.attempts[1].entry) == "B#2");
    CHECK(titles_of(life.attempts[1]) == "Pending, Accepted at 2, Resolved");
  }

  TEST_CASE("retry stays off after a restart, and a crash leaves the outcome unknown") {
    Explained run(3);
    run.act("retry off");
    run.act("propose B x=1");
    run.act("crash B");
    run.act("restart B");
    CHECK(titles_of(run.life(0).attempts.at(0)) == "Pending, Unknown");
    CHECK(run.life(0).rule == "F7");
    CHECK_FALSE(service_of(*run.world.host(2)).proposer().resubmits());
  }

  TEST_CASE("a cancellation that a disabled rule allowed is not called certain") {
    Explained run(5, switched_off({omnipaxos::Switch::F5_own}));
    run.act("retry off");
    run.act("isolate A");
    run.act("propose E x=1");
    run.run_for(8);
    REQUIRE(run.life(0).last_stage().kind == LifeStageKind::cancelled);
    CHECK_FALSE(run.life(0).certain);
    CHECK(run.life(0).why.find("F5.own") != std::string::npos);
  }

  TEST_CASE("a spare that is added during a run fetches the sealed log from several donors") {
    Explained run(3);
    for (int entry = 0; entry < 11; ++entry) run.act("propose A x=1");
    run.act("cut B-C");
    CHECK(run.world.perform(parse_action("spare E").value()).error().text ==
          "the next server must be named D");
    run.act("spare D");
    CHECK_FALSE(run.world.link(2, 3).up);
    CHECK(describe(run.world, {}).servers.at(3).role_text == "Spare");
    run.act("reconfigure A,B,D");
    ServerSet donors = 0;
    while (run.world.host(4)->facts.runs != 2 && run.world.now_us() < 20 * kEt) {
      run.world.step();
      const Observation seen = describe(run.world, {});
      for (const LogCell& cell : seen.servers.at(3).cells) donors |= server_bit(cell.fetched_from);
    }
    CHECK(count_of(donors) > 1);
    CHECK(describe(run.world, {}).servers.at(3).cells.at(11).state == CellState::stop_sign);
  }

  TEST_CASE("a world that nobody observes records no lives") {
    Watched run(small_world(3, 1));
    run.run_to(5);
    CHECK(run.world.futures().made() > 0);
    CHECK(run.world.lives().all().empty());
  }

  TEST_CASE("observations match the replicas throughout randomized runs") {
    const Protocol<Command>& protocol = *find_protocol("omnipaxos");
    std::map<std::string, uint64_t> met;
    for (uint64_t seed = 1; seed <= effort(400, 16, 16); ++seed) {
      CAPTURE(seed);
      const SwarmCase drawn = draw_case(seed, "default", draw_options(protocol.info().traits)).value();
      const SwarmResult played = play_case(protocol, drawn, {});
      REQUIRE_FALSE(played.failure);
      World world(protocol, drawn.world, {}, drawn.world_seed, true);
      Comparison comparison(met);
      const uint64_t every = 1 + played.events / effort(300, 120, 120);
      for (const TimedAction& timed : played.actions) {
        while (world.next_event_us() >= 0 && world.next_event_us() <= timed.at_us) {
          world.step();
          const ServerId touched = world.touched();
          if (world.event() % every == 0 ||
              (touched != 0 && world.host(touched)->facts.joins != 0 && met["fetched"] < 100))
            comparison.compare(world);
        }
        world.advance_to(std::max(world.now_us(), timed.at_us));
        (void)world.perform(timed.action);  // An action that does not fit is simply one fault fewer.
      }
    }
    for (const char* what : {"held", "cleaned up", "released", "pending", "fetched", "reply", "overwritten",
                             "retry", "accepted life", "resolved life", "cancelled life", "lost life"})
      CHECK_MESSAGE(met[what] > 0, std::string(what));
  }
}

}  // namespace test_observed
