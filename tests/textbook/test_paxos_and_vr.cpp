// Textbook Paxos and textbook Viewstamped Replication: each optimization on and off, fuzzing, and
// counterexamples.
#include <doctest/doctest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/debug/counterexample.h"
#include "protocols.h"
#include "replica/initial_state.h"
#include "swarm/swarm.h"
#include "tests/lab/fixture.h"

namespace paxoscope::paxos_and_vr_test {

/// A textbook cluster in which no message arrives and no timer expires unless the test says so.
class ManualCluster {
 public:
  explicit ManualCluster(const std::string& protocol, const std::string& optimization = "", int servers = 3,
                         const char* disk_latency = "0ms")
      : run_(test::start(test::load(concat(
            "title = \"Manual\"\nprotocols = [\"", protocol, "\"]\nduration = \"1s\"\n[cluster]\nservers = ",
            servers, "\nelection_timeout = \"50s\"\nresend = \"50s\"\n[network]\nlatency = \"5s\"\n",
            "[disk]\nlatency = \"", disk_latency, "\"\n[options]\ntextbook = true\n",
            optimization.empty() ? "" : concat("[optimizations]\n", optimization, " = true\n"))))) {}

  /// Performs actions that are separated by semicolons. A message's name and link deliver that message.
  void play(const std::string& script) {
    std::istringstream steps(script);
    for (std::string step; std::getline(steps >> std::ws, step, ';');) {
      const bool is_message = step.front() >= 'A' && step.front() <= 'Z';
      const Result<void> done = run_->perform(test::action(is_message ? "deliver " + step : step));
      REQUIRE_MESSAGE(done.has_value(), concat(step, ": ", done ? "" : done.error().text));
    }
    CHECK_FALSE(run_->violated());
  }

  /// Performs the actions, and then plays events until every disk is idle.
  void play_and_write(const std::string& script) {
    play(script);
    const auto is_writing = [](const World::Host& host) { return host.disk.next() != nullptr; };
    while (std::ranges::any_of(run_->world().hosts(), is_writing)) run_->seek(run_->event() + 1);
    CHECK_FALSE(run_->violated());
  }

  /// Returns the messages that the last event sent, such as "Prepare>B Prepare>C".
  std::string sent() const {
    std::string text;
    const World& world = run_->world();
    for (const World::Flight* flight : world.flights())
      if (flight->info.sent_event == world.event())
        text += concat(text.empty() ? "" : " ", world.protocol().label(flight->message).name, ">",
                       server_label(flight->info.to));
    return text;
  }
  const Durable<Command>& disk(char server) const {
    return run_->world().host(static_cast<ServerId>(server - 'A' + 1))->storage();
  }
  std::string promised(char server) const { return epoch_label(disk(server).facts().promised); }
  std::string accepted(char server) const { return epoch_label(disk(server).accepted().ballot); }
  std::string headline() const { return run_->observe({}).event.title; }
  Run& run() { return *run_; }

 private:
  std::unique_ptr<Run> run_;
};

TEST_CASE("textbook Paxos: an acceptor ignores a lower ballot, unless refusals are on") {
  const std::string script = "prepare C 5 y; Prepare C>B; prepare A 3 x; Prepare A>B";
  ManualCluster paper("paxos");
  paper.play(script);
  CHECK(paper.sent() == "");
  CHECK(paper.headline() == "B ignores Prepare: it has promised ballot 5·C.");
  paper.play("fire A resend; Prepare A>B");
  CHECK(paper.promised('A') == "4·A");
  CHECK(paper.sent() == "");
  // The third request in a row is refused, so that the proposer need not count its way up.
  paper.play("fire A resend; Prepare A>B");
  CHECK(paper.sent() == "Refused>A");

  ManualCluster optimized("paxos", "refusal_replies");
  optimized.play(script);
  CHECK(optimized.sent() == "Refused>A");
  CHECK(optimized.headline() == "B refuses Prepare: it has promised ballot 5·C.");
}

TEST_CASE("textbook Paxos: a ballot is promised once, unless retransmission is on") {
  const std::string script = "propose A x; duplicate Prepare A>B; Prepare A>B; Prepare A>B";
  ManualCluster paper("paxos");
  paper.play(script);
  CHECK(paper.sent() == "");
  CHECK(paper.headline() == "B ignores Prepare for ballot 1·A.");
  paper.play("fire A resend");
  CHECK(paper.promised('A') == "2·A");

  ManualCluster optimized("paxos", "ballot_retransmission");
  optimized.play(script);
  CHECK(optimized.sent() == "Promise>A");
  optimized.play("fire A resend");
  CHECK(optimized.sent() == "Prepare>B Prepare>C");
  CHECK(optimized.promised('A') == "1·A");
}

TEST_CASE("textbook Paxos: accepting promises nothing, but the highest-numbered proposal is kept") {
  // Server E misses both Prepares, and gets the Accept of ballot 2 before that of ballot 1.
  const std::string script =
      "prepare A 1 x; Prepare A>C; Prepare A>D; Promise C>A; Promise D>A; "
      "prepare B 2 y; Prepare B>C; Prepare B>D; Promise C>B; Promise D>B; Accept B>E; Accept A>E";
  ManualCluster paper("paxos", "", 5);
  paper.play(script);
  CHECK(paper.sent() == "Accepted>A Accepted>B Accepted>C Accepted>D");
  CHECK(paper.headline() == "E accepts x in ballot 1·A, but remembers ballot 2·B.");
  CHECK_FALSE(paper.disk('E').facts().promised);
  CHECK(paper.accepted('E') == "2·B");
  paper.play("Prepare B>E");
  CHECK(paper.sent() == "");
  paper.play("prepare A 3 z; Prepare A>E; Prepare A>C; Promise C>A; Promise E>A");
  CHECK(paper.headline() == "A must propose y, which may already be chosen, instead of z.");

  ManualCluster optimized("paxos", "accept_promises", 5);
  optimized.play(script);
  CHECK(optimized.sent() == "");
  CHECK(optimized.promised('E') == "2·B");
}

TEST_CASE("textbook Paxos: a lower ballot that an acceptor does not store counts towards its quorum") {
  // Servers A and C accept ballot 1. E gets the Accept of ballot 2 first, and so stores only that.
  const auto two_ballots = [](const char* disk_latency) {
    ManualCluster paper("paxos", "", 5, disk_latency);
    for (const char* script :
         {"prepare A 1 x", "Prepare A>C; Prepare A>D", "Promise C>A; Promise D>A",
          "Accept A>C; prepare B 2 y", "Prepare B>C; Prepare B>D", "Promise C>B; Promise D>B"})
      paper.play_and_write(script);
    return paper;
  };
  for (const char* disk_latency : {"0ms", "10ms"}) {
    ManualCluster paper = two_ballots(disk_latency);
    paper.play_and_write("Accept B>E");
    CHECK(paper.run().observe({}).chosen_length == 0);
    paper.play("Accept A>E");
    CHECK(paper.run().observe({}).chosen_length == 1);
    paper.play("Accepted C>A; Accepted E>A; Accepted E>A");
    CHECK(paper.disk('A').facts().decided == 1);
  }

  // Until ballot 2 is on disk, a crash would take back both acceptances.
  ManualCluster slow = two_ballots("10ms");
  slow.play("Accepted A>E; Accepted C>E; Accept B>E; Accept A>E");
  CHECK(slow.run().observe({}).chosen_length == 0);
  slow.play_and_write("");
  slow.run().seek(slow.run().observe({1, 1}).chosen.at(0).event);
  CHECK(slow.run().observe({}).event.reasons.starts_with("A, C and E have accepted it in ballot 1·A"));
}

TEST_CASE("Paxos: 'prepare' chooses any ballot number that the proposer has not used") {
  CHECK(format_action(test::action("prepare A 5 x=1")) == "prepare A 5 x=1");
  for (const char* wrong : {"prepare A x=1", "prepare A 0 x=1", "prepare A 5", "prepare A 1000001 x"})
    CHECK_MESSAGE(!parse_action(wrong).has_value(), wrong);
  const auto error_of = [](ManualCluster& cluster, const char* action) {
    const uint64_t before = cluster.run().state_hash();
    const Result<void> done = cluster.run().perform(test::action(action));
    CHECK(cluster.run().state_hash() == before);
    return done ? std::string() : done.error().text;
  };

  ManualCluster cluster("paxos");
  cluster.play("prepare A 5 x; crash A; restart A");
  CHECK(cluster.promised('A') == "5·A");
  CHECK(error_of(cluster, "prepare A 5 y") ==
        "this server has already used ballot number 5; choose a higher one");
  cluster.play("prepare A 7 y; prepare A 9 z; Prepare A>B; Promise B>A; Accept A>B; Accepted B>A");
  CHECK(cluster.accepted('B') == "9·A");
  CHECK(cluster.disk('A').at(1)->label() == "z");
  CHECK(error_of(cluster, "prepare A 11 x").starts_with("this server has already learned"));

  ManualCluster other("vr");
  CHECK(error_of(other, "prepare A 5 x=1").starts_with("only a single-decree Paxos proposer"));
}

TEST_CASE("Paxos: a preloaded acceptor keeps its state, and proposers start above the initial ballots") {
  const Command value = Command::make(0, Command::kLastProposalNumber + 1, "x");
  const Protocol<Command>& paxos = *find_protocol("paxos");
  const auto disk = paxos.preloaded({7, 0, {9, 0, 2}, {{{4, 0, 2}, 1, value}}, Ballot{2, 0, 2}});
  REQUIRE(disk != nullptr);
  for (const bool textbook : {true, false}) {
    Start start{.id = 1, .members = 7};
    if (textbook) start.options.optimizations = no_optimizations();
    const auto replica = paxos.start(start, *disk);
    REQUIRE(replica.has_value());
    CHECK(epoch_label((*replica)->facts().promised) == (textbook ? "2" : "4"));
    CHECK(epoch_label((*replica)->durable().accepted().ballot) == "4");
    CHECK(*(*replica)->durable().at(1) == value);
    REQUIRE((*replica)->propose(Command::make(0, 1, "y")).has_value());
    CHECK(epoch_label((*replica)->aims().stands) == "10·A");
  }
}

TEST_CASE("textbook VR: backups learn of a commit from the next Prepare") {
  const std::string script = "propose A x=1; Prepare A>B; PrepareOk B>A";
  ManualCluster paper("vr");
  paper.play(script);
  CHECK(paper.disk('A').facts().decided == 1);
  CHECK(paper.sent() == "");
  paper.play("propose A x=2; Prepare A>B");
  CHECK(paper.disk('B').facts().decided == 1);

  ManualCluster optimized("vr", "commit_notice");
  optimized.play(script);
  CHECK(optimized.sent() == "Commit>B Commit>C");
}

TEST_CASE("textbook VR: only an idle primary sends Commit, and there is no Heartbeat") {
  const auto sent_by_busy_primary = [](const char* optimizations, const char* name) {
    const auto run = test::start(test::load(
        concat("title = \"Busy\"\nprotocols = [\"vr\"]\nduration = \"1s\"\n[network]\nlatency = \"1ms\"\n",
               "[cluster]\nservers = 3\n[options]\ntextbook = true\n", optimizations,
               "[[client]]\nserver = \"A\"\nloop = \"open\"\nevery = \"10ms\"\n")));
    run->run_until(200'000);
    size_t count = 0;
    while (run->step(StepUnit::event))
      for (const World::Flight* flight : run->world().flights())
        if (std::string(name) == run->world().protocol().label(flight->message).name) ++count;
    return count;
  };
  CHECK(sent_by_busy_primary("", "Prepare") > 0);
  CHECK(sent_by_busy_primary("", "Commit") == 0);
  CHECK(sent_by_busy_primary("", "Heartbeat") == 0);
  CHECK(sent_by_busy_primary("[optimizations]\nheartbeat_message = true\n", "Heartbeat") > 0);

  ManualCluster idle("vr");
  idle.play("propose A x=1; Prepare A>B; PrepareOk B>A; fire A heartbeat");
  CHECK(idle.sent() == "Commit>B Commit>C");
  idle.play("Commit A>B");
  CHECK(idle.disk('B').facts().decided == 1);
}

TEST_CASE("textbook VR: a DoViewChange starts a view change, but is no vote for it") {
  const std::string script = "fire A election; StartViewChange A>C; DoViewChange C>B";
  ManualCluster paper("vr");
  paper.play(script);
  CHECK(paper.sent() == "StartViewChange>A StartViewChange>C");
  paper.play("StartViewChange C>B");
  CHECK(paper.sent() == "StartView>A StartView>C");

  ManualCluster optimized("vr", "do_view_change_vote");
  optimized.play(script);
  CHECK(optimized.sent().ends_with("StartView>A StartView>C"));
}

TEST_CASE("textbook VR: a backup acknowledges a new log only if it has uncommitted operations") {
  const std::string change =
      "fire B election; StartViewChange B>C; StartViewChange C>B; DoViewChange C>B; StartView B>C";
  ManualCluster empty("vr");
  empty.play(change);
  CHECK(empty.sent() == "");

  ManualCluster uncommitted("vr");
  uncommitted.play("propose A x=1; Prepare A>B; " + change);
  CHECK(uncommitted.sent() == "PrepareOk>B");

  ManualCluster optimized("vr", "eager_prepare_ok");
  optimized.play(change);
  CHECK(optimized.sent() == "PrepareOk>B");
}

TEST_CASE("textbook Paxos and VR: fuzzing finds nothing, with no optimizations or with some") {
  for (const std::string id : {"paxos", "vr", "vr-diskless"}) {
    const Protocol<Command>& protocol = *find_protocol(id);
    for (uint64_t seed = 1; seed <= effort(1000, 100, 10); ++seed) {
      const bool mixed = seed % 2 == 0;
      auto drawn = draw_case(seed, mixed ? "optimizations" : "default", draw_options(protocol.info()));
      REQUIRE(drawn.has_value());
      if (!mixed) drawn->world.textbook = true;
      const SwarmResult result = play_case(protocol, *drawn, {});
      CHECK_MESSAGE(!result.failure,
                    concat(id, ", seed ", seed, ": ", result.failure ? result.failure->text : ""));
    }
  }
}

TEST_CASE("textbook Paxos: a proposer without a quorum does not keep ahead of one that backs off") {
  const Protocol<Command>& protocol = *find_protocol("paxos");
  SwarmCase drawn = *draw_case(13523, "default", draw_options(protocol.info()));
  drawn.world.textbook = true;
  CHECK(!play_case(protocol, drawn, {}).failure);
}

/// Returns whether the switch guards a part of VR that this variant does not run.
bool is_unused(const std::string& protocol, std::string_view rule) {
  if (protocol == "vr") return rule.starts_with("V7.") || rule == "V3.wait";
  return protocol == "vr-diskless" && (rule == "V5.write" || rule.starts_with("V6."));
}

TEST_CASE("textbook Paxos and VR: every safety switch has a counterexample in textbook mode") {
  for (const std::string id : {"paxos", "vr", "vr-diskless"}) {
    for (const SwitchInfo& rule : find_protocol(id)->info().switches) {
      if (rule.kind != SwitchKind::safety || is_unused(id, rule.id)) continue;
      const std::string switch_id = rule.id;
      INFO(switch_id, " in ", id);
      std::vector<std::string> rules = companion_switches(id, switch_id);
      rules.insert(rules.begin(), switch_id);
      CounterexampleSearch search({id, rules, 8, {.textbook = true}});
      search.advance();
      CHECK(search.progress().status == SearchStatus::found);
      if (search.progress().status != SearchStatus::found) continue;

      Scenario scenario = test::load(search.progress().scenario);
      CHECK(scenario.world.textbook);
      // An acceptor that promises each number once gives it to one proposer, so shared numbers are harmless.
      CHECK(scenario.world.optimizations.size() == (switch_id == "S1.server" ? 1U : 0U));
      scenario.switches_off.clear();
      const auto without_rule = test::start(scenario, 1, rules);
      without_rule->run_to_end();
      CHECK(without_rule->violated());
      const auto with_rule = test::start(scenario, 1, {rules.begin() + 1, rules.end()});
      with_rule->run_to_end();
      CHECK_FALSE(with_rule->violated());
    }
  }
}

}  // namespace paxoscope::paxos_and_vr_test
