// Textbook OmniPaxos behaves as in the paper, and each optimization changes only what it says.
#include <doctest/doctest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "base/text.h"
#include "omnipaxos/config/rules.h"
#include "protocols.h"
#include "replica/textbook.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"
#include "world/optimizations.h"

namespace paxoscope::omnipaxos_textbook_test {

constexpr TimeUs kMs = 1'000;
constexpr TimeUs kRoundUs = 100 * kMs;

/// A textbook run that the test acts on, with at most one optimization turned on.
class Lab {
 public:
  Lab(const std::string& cluster, const std::string& optimization, uint64_t seed = 1,
      const char* latency = "\"10ms\"") {
    Scenario scenario = test::load(
        concat("title = \"Test\"\nprotocols = [\"omnipaxos\"]\nduration = \"20s\"\n[cluster]\n", cluster,
               "\nelection_timeout = \"100ms\"\nresend = \"250ms\"\n[network]\nlatency = ", latency,
               "\n[options]\ntextbook = true\n"));
    if (!optimization.empty()) scenario.world.optimizations.push_back({optimization, true});
    run_ = test::start(scenario, seed);
  }

  void act(const std::string& action) { REQUIRE(run_->perform(test::action(action), now_us_).has_value()); }
  void pass(TimeUs duration_us) {
    now_us_ += duration_us;
    run_->run_until(now_us_);
    REQUIRE_FALSE(run_->violated());
  }
  /// Makes sent() and senders() ignore the messages so far.
  void forget_messages() { first_message_ = run_->timeline().arrows.size(); }

  [[nodiscard]] std::vector<ArrowRecord> sent(std::string_view type) const {
    const std::vector<ArrowRecord>& arrows = run_->timeline().arrows;
    std::vector<ArrowRecord> found;
    for (size_t i = first_message_; i < arrows.size(); ++i)
      if (type == arrows[i].type) found.push_back(arrows[i]);
    return found;
  }
  /// Returns the ballots that have had a prepare phase.
  [[nodiscard]] std::set<std::string> prepared_ballots() const {
    std::set<std::string> ballots;
    for (const ArrowRecord& arrow : sent("Prepare")) ballots.insert(epoch_label(arrow.epoch));
    return ballots;
  }
  [[nodiscard]] const Facts& facts(ServerId id) const { return run_->world().host(id)->facts; }
  [[nodiscard]] Aims aims(ServerId id) const { return run_->world().host(id)->server->aims(); }
  /// Returns the detail of the first such message in flight.
  [[nodiscard]] std::string in_flight(std::string_view name) const {
    for (const MessageView& message : run_->observe({}).messages)
      if (message.name == name) return message.detail;
    return {};
  }
  Run& run() { return *run_; }

 private:
  std::unique_ptr<Run> run_;
  TimeUs now_us_ = 0;
  size_t first_message_ = 0;
};

constexpr const char* kFive = "servers = 5\nfirst_leader = \"A\"";
constexpr const char* kThree = "servers = 3\nfirst_leader = \"A\"";
constexpr ServerId kA = 1, kB = 2, kC = 3, kE = 5;
using Ballots = std::set<std::string>;

const Protocol<Command>& protocol() {
  return *find_protocol("omnipaxos");
}

TEST_CASE("omnipaxos textbook: the optimizations are in the order of their enumerators") {
  using omnipaxos::Optimization;
  const std::pair<Optimization, std::string_view> ids[] = {
      {Optimization::immediate_takeover, "immediate_takeover"},
      {Optimization::leader_priority, optimization_id::kLeaderPriority},
      {Optimization::staggered_rounds, optimization_id::kStaggeredRounds},
      {Optimization::explicit_rejection, "explicit_rejection"},
      {Optimization::piggybacked_decide, "piggybacked_decide"},
      {Optimization::resumed_sync, "resumed_sync"},
      {Optimization::sync_announcement, "sync_announcement"},
      {Optimization::relays, "relays"},
      {Optimization::early_prepare_request, "early_prepare_request"},
      {Optimization::orphan_reports, optimization_id::kOrphanReports}};
  const auto optimizations = protocol().info().textbook->optimizations;
  REQUIRE(optimizations.size() == std::size(ids));
  for (const auto& pair : ids) CHECK(optimizations[static_cast<size_t>(pair.first)].id == pair.second);
}

TEST_CASE("omnipaxos textbook: an idle leader never learns that it was overtaken") {
  for (const bool on : {false, true}) {
    Lab lab(kFive, on ? "orphan_reports" : "");
    lab.pass(350 * kMs);
    lab.act("cut A-D");
    lab.pass(10 * kRoundUs);
    lab.act("only A");
    lab.act("propose B x=1");
    lab.pass(40 * kRoundUs);
    CHECK(lab.facts(kB).decided == (on ? 1 : 0));
  }
}

TEST_CASE("omnipaxos textbook: a raised ballot is elected only in the next round") {
  for (const bool on : {false, true}) {
    Lab lab(kFive, on ? "immediate_takeover" : "");
    lab.pass(350 * kMs);
    lab.act("crash A");
    lab.forget_messages();
    lab.pass(2 * kRoundUs);
    for (ServerId id = kB; id <= kE; ++id) CHECK(lab.aims(id).stands.number == 2);
    CHECK(lab.prepared_ballots() == (on ? Ballots{"2·B", "2·C", "2·D", "2·E"} : Ballots{}));
    lab.pass(kRoundUs);
    CHECK(epoch_label(lab.facts(kE).leads) == "2·E");
    if (!on) CHECK(lab.prepared_ballots() == Ballots{"2·E"});
  }
}

TEST_CASE("omnipaxos textbook: the first leader leads without a priority") {
  for (ServerId first = kA; first <= kE; ++first) {
    for (const char* logs : {"", "\nlogs = [\"A: 1 1\", \"B: 1 1\", \"C: 1\"]"}) {
      for (const bool on : {false, true}) {
        CAPTURE(first);
        CAPTURE(on);
        Lab lab(concat("servers = 5\nfirst_leader = \"", server_label(first), "\"", logs),
                on ? "leader_priority" : "");
        lab.pass(5 * kRoundUs);
        REQUIRE(lab.facts(first).leads);
        CHECK(lab.facts(first).leads.priority == (on ? 1 : 0));
        CHECK(lab.prepared_ballots().size() == 1);
      }
    }
  }
  Lab unnamed("servers = 5", "");
  unnamed.pass(150 * kMs);
  CHECK(epoch_label(unnamed.facts(kE).leads) == "1·E");
}

TEST_CASE("omnipaxos textbook: a restarted first leader does not take the lead back") {
  Lab lab(kThree, "");
  lab.pass(350 * kMs);
  lab.act("crash A");
  lab.pass(5 * kRoundUs);
  lab.act("restart A");
  lab.pass(10 * kRoundUs);
  CHECK(lab.prepared_ballots() == Ballots{"1·A", "2·C"});
}

/// Crashes the leader of five connected servers at a time that depends on the seed, restarts it, and crashes
/// its successor. Returns how many of the two crashes caused more than one prepare phase.
uint64_t contested_takeovers(const std::string& optimization, uint64_t seed) {
  Lab lab(concat("servers = 5\nfirst_leader = \"", server_label(1 + seed % 5), "\""), optimization, seed,
          "[\"2ms\", \"18ms\"]");
  uint64_t contested = 0;
  for (uint64_t crash = 1; crash <= 2; ++crash) {
    lab.pass(4 * kRoundUs + static_cast<TimeUs>(seed * crash * 7'919 % kRoundUs));
    ServerId leader = kA;
    while (leader < kE && !lab.facts(leader).leads) ++leader;
    REQUIRE(lab.facts(leader).leads);
    lab.act("crash " + server_label(leader));
    lab.forget_messages();
    lab.pass(5 * kRoundUs);
    REQUIRE_FALSE(lab.prepared_ballots().empty());
    if (lab.prepared_ballots().size() > 1) ++contested;
    lab.act("restart " + server_label(leader));
  }
  return contested;
}

TEST_CASE("omnipaxos textbook: one leader crash among five servers causes one prepare phase") {
  for (uint64_t seed = 1; seed <= effort(1000, 200, 20); ++seed)
    CHECK_MESSAGE(contested_takeovers("", seed) == 0, "seed ", seed);
}

TEST_CASE("omnipaxos textbook: with staggered rounds, an early server can elect itself first") {
  const uint64_t seeds = effort(1000, 200, 20);
  uint64_t contested = 0;
  for (uint64_t seed = 1; seed <= seeds; ++seed) contested += contested_takeovers("staggered_rounds", seed);
  MESSAGE(contested, " of ", 2 * seeds, " crashes caused more than one prepare phase");
  CHECK(contested > 0);
  CHECK(contested < 2 * seeds);
}

/// Cuts A off from C in a cluster of three, and waits until C has taken over.
void form_chain(Lab& lab) {
  lab.pass(350 * kMs);
  lab.act("cut A-C");
  lab.pass(6 * kRoundUs);
  REQUIRE(lab.facts(kC).leads);
  lab.forget_messages();
}

TEST_CASE("omnipaxos textbook: a lower ballot is ignored") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "explicit_rejection" : "");
    form_chain(lab);
    lab.act("propose A x=1");
    lab.pass(10 * kRoundUs);
    CHECK(lab.sent("NotAccepted").empty() == !on);
    CHECK(static_cast<bool>(lab.facts(kA).leads) == !on);
    CHECK(lab.facts(kB).length == 0);
    CHECK(epoch_label(lab.facts(kC).leads) == "2·C");
  }
}

TEST_CASE("omnipaxos textbook: a leader steps down when it elects a higher ballot") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "explicit_rejection" : "");
    form_chain(lab);
    lab.pass(90 * kMs);  // C's resend timeout has just expired, so no Prepare follows for a while.
    lab.act("heal all");
    while (lab.aims(kA).follows.owner != kC) lab.pass(kMs);
    REQUIRE(epoch_label(lab.facts(kA).promised) == "1·A");
    CHECK(static_cast<bool>(lab.facts(kA).leads) == on);
  }
}

TEST_CASE("omnipaxos textbook: a promise to a failed server does not block the only quorum-connected one") {
  Lab lab(kFive, "");
  lab.pass(350 * kMs);
  lab.act("cut A-E,A-D");
  lab.act("crash D");
  lab.pass(6 * kRoundUs);
  REQUIRE(epoch_label(lab.facts(kB).promised) == "2·E");
  // A never saw ballot 2·E in a heartbeat, and B and C cannot take over themselves.
  lab.act("crash E");
  lab.act("only A");
  lab.act("propose A x=1");
  lab.pass(15 * kRoundUs);
  CHECK(epoch_label(lab.facts(kA).leads) == "3·A");
  CHECK(lab.facts(kB).decided == 1);
}

TEST_CASE("omnipaxos textbook: only Decide carries the decided index") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "piggybacked_decide" : "");
    lab.pass(260 * kMs);
    lab.act("propose A x=1");
    lab.pass(25 * kMs);
    lab.act("lose Decide A>B");
    lab.act("propose A x=2");
    lab.pass(15 * kMs);
    CHECK(lab.facts(kB).length == 2);
    CHECK(lab.facts(kB).decided == (on ? 1 : 0));
  }
}

TEST_CASE("omnipaxos textbook: a late follower gets a Decide after its AcceptSync") {
  Lab lab(kThree, "");
  lab.act("crash C");
  lab.pass(260 * kMs);
  lab.act("propose A x=1");
  lab.pass(40 * kMs);
  lab.act("restart C");
  lab.forget_messages();
  lab.act("reconnect A-C");
  lab.pass(50 * kMs);
  CHECK_FALSE(lab.sent("Decide").empty());
  CHECK(lab.facts(kC).decided == 1);
}

TEST_CASE("omnipaxos textbook: a follower that is prepared again is synchronized from its decided index") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "resumed_sync" : "");
    lab.pass(260 * kMs);
    lab.act("propose A x=1");
    lab.pass(15 * kMs);
    lab.act("crash B");
    lab.pass(30 * kMs);
    lab.act("restart B");
    lab.pass(35 * kMs);
    const std::string sync = lab.in_flight("AcceptSync");
    CHECK_MESSAGE(sync.starts_with(on ? "keep up to index 1" : "replace the log"), sync);
  }
}

TEST_CASE("omnipaxos textbook: no Decide is sent until an entry is decided") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "sync_announcement" : "");
    lab.pass(10 * kRoundUs);
    CHECK(lab.sent("Decide").size() == (on ? 2 : 0));
  }
}

TEST_CASE("omnipaxos textbook: nobody relays a proposal") {
  for (const bool on : {false, true}) {
    Lab lab("servers = 5\nfirst_leader = \"A\"", on ? "relays" : "");
    lab.pass(350 * kMs);
    lab.act("cut A-E,B-E,C-E");
    lab.pass(4 * kRoundUs);
    lab.act("propose E x=1");
    lab.pass(10 * kRoundUs);
    CHECK(lab.sent("Relay").empty() == !on);
    CHECK(lab.facts(kA).decided == (on ? 1 : 0));
  }
}

TEST_CASE("omnipaxos textbook: only a restarted server sends PrepareRequest") {
  for (const bool on : {false, true}) {
    Lab lab(kThree, on ? "early_prepare_request" : "");
    lab.act("isolate C");
    lab.pass(6 * kRoundUs);
    CHECK(lab.sent("PrepareRequest").empty() == !on);
    lab.act("crash C");
    lab.act("restart C");
    lab.forget_messages();
    lab.pass(6 * kRoundUs);
    CHECK_FALSE(lab.sent("PrepareRequest").empty());
  }
}

TEST_CASE("omnipaxos textbook: the three partial-connectivity scenarios recover") {
  for (const std::string id : {"quorum-loss", "constrained-election", "chained"}) {
    Scenario scenario = test::load_file(id);
    scenario.world.textbook = true;
    for (const bool staggered : {false, true}) {
      scenario.world.optimizations = {{std::string(optimization_id::kStaggeredRounds), staggered}};
      // With staggered rounds, a server that is about to lose its quorum can still win one election.
      for (Expectation& expectation : scenario.expectations)
        if (staggered && expectation.kind == Expectation::Kind::recovers_within)
          expectation.value += kRoundUs;
      for (uint64_t seed = 1; seed <= test::kSeeds; ++seed) {
        const auto run = test::start(scenario, seed);
        run->run_to_end();
        for (const ExpectationResult& expectation : run->expectations())
          CHECK_MESSAGE(expectation.held,
                        concat(id, staggered ? ", staggered" : "", ", seed ", seed, ": ", expectation.text));
      }
    }
  }
}

TEST_CASE("omnipaxos textbook: random faults break nothing, with any set of optimizations") {
  for (uint64_t seed = 1; seed <= effort(2000, 100, 10); ++seed) {
    auto drawn = draw_case(seed, "optimizations", draw_options(protocol().info()));
    REQUIRE(drawn.has_value());
    if (seed % 2 == 0) {
      drawn->world.textbook = true;
      drawn->world.optimizations.clear();
    }
    const SwarmResult result = play_case(protocol(), *drawn, {});
    CHECK_MESSAGE(!result.failure, "seed ", seed, ": ", result.failure.value_or(SwarmFailure()).text);
  }
}

}  // namespace paxoscope::omnipaxos_textbook_test
