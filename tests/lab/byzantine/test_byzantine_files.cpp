// Scenario files: the [byzantine] table, scripts with liars, claims and warnings.
#include "engine/file/setup_edit.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "tests/lab/byzantine/played_run.h"

namespace paxoscope::byzantine_tests {
namespace {

std::string load_error(std::string_view protocol, std::string_view more) {
  const Result<Scenario> scenario = load_scenario(cluster_toml(protocol, 4, more), "test.toml");
  return scenario ? "" : scenario.error().text;
}

std::string all_warnings(std::string_view protocol, uint32_t servers, std::string_view more) {
  std::string text;
  for (const std::string& warning :
       scenario_warnings(test::load(cluster_toml(protocol, servers, more)), protocol))
    text += warning + "\n";
  return text;
}

std::string doing(std::string_view actions) {
  return concat("[[step]]\nat = '1ms'\ndo = [", actions, "]\n");
}

std::string waiting_for(std::string_view condition) {
  return concat("[[step]]\nwhen = \"", condition, "\"\ndo = 'heal all'\n");
}

}  // namespace

TEST_SUITE("Byzantine scenario files") {
  TEST_CASE("the [byzantine] table is read, bounded and written back") {
    const auto options_of = [](std::string_view keys) {
      const Scenario scenario = test::load(cluster_toml("pbft", 4, concat("[byzantine]\n", keys)));
      CHECK(test::load(*write_scenario(scenario)).world.byzantine == scenario.world.byzantine);
      return scenario.world.byzantine;
    };
    CHECK(options_of("") == ByzantineOptions{});
    CHECK(options_of("tolerated = 1\ncheckpoint_interval = 2\nwindow = 8\nreplies = 3") ==
          ByzantineOptions{1, 2, 8, 3});
    CHECK(options_of("checkpoint_interval = 100") == ByzantineOptions{0, 100, 200, 0});
    for (const char* keys :
         {"tolerated = 4", "tolerated = -1", "replies = 5", "replies = 0", "checkpoint_interval = 0",
          "checkpoint_interval = 129", "window = 3", "window = 257", "window = 'wide'", "liars = 1"})
      CHECK_MESSAGE(load_error("pbft", concat("[byzantine]\n", keys)).starts_with("test.toml:7:"), keys);
  }

  TEST_CASE("a script may name twins and clients that can exist") {
    CHECK(load_error("pbft",
                     doing(R"("byzantine A", "twin A", "partition A,B|A',C,D", "crash A'", "propose A x=1",
                                      "lie every Reply A>clients wrong-reply", "cut k1-B", "fire k1 timeout")")) ==
          "");
    CHECK(has_text(load_error("pbft", doing(R"("crash E'")")), "there is no server E"));
    CHECK(has_text(load_error("pbft", doing(R"("partition A|E'")")), "there is no server E"));
    CHECK(has_text(load_error("pbft", doing(R"("lie Commit A>B forge F")")), "there is no server F"));
    CHECK(has_text(load_error("pbft", doing(R"("propose A x=1", "cut k2-A")")), "there is no client k2"));
    CHECK(has_text(load_error("raft", doing(R"("propose A x=1", "cut k1-A")")),
                   "sends no messages of its own"));
  }

  TEST_CASE("a malformed claim says what is wrong") {
    const std::pair<const char*, const char*> examples[] = {
        {"prepared B", "expected a request"},
        {"votes B Vote 2", "'Vote' is not a certificate"},
        {"votes B Commit two", "expected a number of votes"},
        {"stable B", "expected a log index"},
        {"result B 1", "expected a client such as k1"},
        {"result k1 ok", "there is no client k1"},
        {"byzantine A'", "name the server instead"},
        {"entry E 1 x=1", "there is no server E"},
        {"not A can win", "cannot be combined with 'and', 'or' or 'not'"},
        {"held", "after 'held'"}};
    for (const auto& [claim, expected] : examples) {
      const std::string error = load_error("pbft", waiting_for(claim));
      CHECK_MESSAGE(has_text(error, expected), error);
    }
    CHECK(has_text(load_error("raft", waiting_for("prepared B x=1")), "applies only to PBFT"));
    CHECK(has_text(load_error("pbft", waiting_for("A can win")), "applies to none"));
  }

  TEST_CASE("claims about what can still happen keep their meaning beside the new verbs") {
    CHECK(parse_condition("entry 3.2 is safe")->state.kind == StateKind::answer);
    CHECK(parse_condition("held can win")->state.kind == StateKind::answer);
    CHECK_FALSE(parse_condition("not can win")->state.negated);
    CHECK(parse_condition("not quorum-connected A")->kind == ConditionKind::not_quorum_connected);
    CHECK(format_condition(*parse_condition("not entry B,A' 2 x=1")) == "not entry B,A' 2 x=1");
    for (const char* text : {"message Reply from A' to k1", "message Request from k2"})
      CHECK(parse_condition(format_condition(*parse_condition(text)))->server ==
            parse_condition(text)->server);
  }

  TEST_CASE("claims follow a request through its phases") {
    const PlayedRun run("pbft", 4, {}, "[byzantine]\ncheckpoint_interval = 1\n");
    const auto check = [&](std::initializer_list<const char*> claims) {
      for (const std::string claim : claims) CHECK_MESSAGE(run.holds(claim), claim);
    };
    check(
        {"byzantine none", "held nothing", "role A primary", "role B backup", "view A,B 1", "not view A' 1"});
    run.act({"play A", "propose A x=1"});
    check(
        {"byzantine A", "not byzantine A,B", "in flight Request k1>A", "replies k1 none", "result k1 none"});
    run.act({"deliver Request k1>A", "send PrePrepare A>B"});
    check({"held PrePrepare A>C", "not held PrePrepare A>B", "not held nothing", "not pre-prepared B x=1"});
    run.act({"deliver PrePrepare A>B"});
    check({"pre-prepared B x=1", "entry B 1 x=1", "not entry B 2 x=1", "not prepared B x=1",
           "votes B Prepare 1"});
    run.act({"send all", "deliver PrePrepare A>C", "deliver Prepare C>B"});
    check({"prepared B x=1", "not prepared B,C x=1", "votes B Prepare 2 at 1", "votes B Prepare 0 at 2",
           "votes B Commit 1", "executed B 0", "stable B 0"});
    run.wait_ms(90);
    check({"executed B,C,D 1", "stable B,C,D 1", "replies k1 B,C,D", "result k1 ok", "not result k1 9"});
  }

  TEST_CASE("only correct servers count for claims and conditions that name no server") {
    const PlayedRun run("raft", 3, {}, "first_leader = 'A'\n" + waiting_for("decided 2"));
    run.wait_ms(200);
    run.act({"byzantine A", "propose A x=1"});
    while (!run.holds("committed x=1 at A")) REQUIRE(run->step(StepUnit::event));
    CHECK(run.holds("not committed x=1"));
    CHECK(run.holds("decided at most 1"));
    run.wait_ms(100);
    CHECK(run.holds("committed x=1"));
    CHECK(summarize(*run).unreached_steps.empty());
  }

  TEST_CASE("warnings name more liars than f, too few servers and ignored settings") {
    CHECK(all_warnings("pbft", 4, doing(R"("play A", "wipe A")")) == "");
    CHECK(all_warnings("pbft", 7, doing(R"("byzantine A", "play B")")) == "");
    CHECK(all_warnings("pbft", 4, doing(R"("byzantine A", "play B")")) ==
          "the script marks A, B as Byzantine, but pbft tolerates only 1 of 4 servers, so safety is not "
          "guaranteed\n");
    CHECK(has_text(all_warnings("raft", 3, doing(R"("byzantine A")")), "raft tolerates no Byzantine faults"));
    CHECK(has_text(all_warnings("pbft", 3, "[byzantine]\ntolerated = 1"),
                   "needs 4 servers to tolerate 1 Byzantine server"));
    CHECK(has_text(all_warnings("pbft", 4, "[byzantine]\nreplies = 1"), "needs f + 1 = 2"));
    CHECK(has_text(all_warnings("pbft", 7, "write_quorum = 4"), "its quorum size (5 of 7)"));
    CHECK(has_text(all_warnings("pbft", 4, "first_leader = 'B'"), "pbft ignores 'first_leader'"));
    CHECK(all_warnings("pbft", 4, "first_leader = 'A'") == "");
    for (const std::string key : {"tolerated", "checkpoint_interval", "window", "replies"})
      CHECK(
          all_warnings("raft", 7, concat("[byzantine]\n", key, " = 5")).starts_with("raft ignores '" + key));
  }

  TEST_CASE("editing the setup keeps the liars' actions that still apply") {
    const Scenario scenario = test::load(
        cluster_toml("pbft", 5,
                     "[byzantine]\nreplies = 5\n" +
                         doing(R"("byzantine A", "twin A", "partition A,B,C,D|A'|E", "propose A x=1",
            "cut k1-B", "lie every Commit A>B forge E", "withhold every Reply A>clients")")));
    WorldConfig world = scenario.world;
    set_cluster_size(world, 4, 0);
    const Result<std::string> source = rewrite_setup(scenario, world, "pbft");
    REQUIRE_MESSAGE(source, source.error().text);
    const Scenario edited = test::load(*source);
    std::string actions;
    for (const Action& action : edited.steps.at(0).actions) actions += format_action(action) + "; ";
    CHECK(actions ==
          "byzantine A; twin A; partition A,B,C,D|A'; propose A x=1; cut k1-B; withhold every Reply "
          "A>clients; ");
    CHECK(edited.world.byzantine.replies == 4);
  }

  TEST_CASE("a comparison that disables one of PBFT's rules also starts with another protocol") {
    const Scenario scenario = test::load(cluster_toml("pbft", 4, "[right]\nwithout = ['Z1.size']\n"));
    CHECK(test::start(scenario)->beside()->options().switches_off.size() == 1);
    CHECK(test::start(scenario, 1, {}, "raft")->beside()->options().switches_off.empty());
  }

  TEST_CASE("a lab that switches to PBFT gets at least four servers") {
    const auto world_of = [](uint32_t servers) { return test::load(cluster_toml("raft", servers)).world; };
    CHECK(size_for_protocol(world_of(3), "pbft") == 4);
    CHECK(size_for_protocol(world_of(3), "raft") == 0);
    CHECK(size_for_protocol(world_of(5), "pbft") == 0);
  }
}

}  // namespace paxoscope::byzantine_tests
