// Regions, topologies, per-server settings and initial logs: their keys, and their effect on a run.
#include <algorithm>
#include <string>

#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "feasibility/log_feasibility.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "tests/lab/fixture.h"
#include "tests/required.h"
#include "world/initial_logs.h"

namespace paxoscope::test::setup_test {

using Verdict = LogVerdict::Kind;

constexpr char kExamLogs[] = "A 1 1 2, B 1 1 2 3, C 1, D 1 1 2 2 2, E 1 1";
constexpr const char* kLogProtocols[] = {"raft", "omnipaxos", "multipaxos", "vr"};

std::string text_with(const std::string& tables) {
  return "title = \"Setup\"\nprotocols = [\"raft\"]\nduration = \"1500ms\"\n" + tables;
}

Scenario with_logs(const std::string& logs, int servers, const std::string& more = "") {
  return load(text_with(concat("[cluster]\nservers = ", servers, "\nlogs = \"", logs, "\"\n", more)));
}

LogVerdict verdict_on(const std::string& logs, int servers, const char* protocol = "raft") {
  return judge_initial_logs(with_logs(logs, servers).world, find_protocol(protocol)->info());
}

std::string error_with(const std::string& tables) {
  const auto scenario = load_scenario(text_with(tables), "x");
  return scenario ? "" : scenario.error().text;
}

bool leads(const Run& run, ServerId id) {
  return static_cast<bool>(run.world().host(id)->facts.leads);
}

/// Returns the logs that a few leaders leave behind when each reaches random followers. They need not have
/// had a quorum, so some of the results are impossible.
std::string random_logs(Rng& rng, int servers, bool keep_order) {
  std::vector<InitialLog> logs;
  for (int id = 1; id <= servers; ++id) logs.push_back({static_cast<ServerId>(id)});
  for (uint32_t term = 1; term <= 4; ++term) {
    InitialLog& leader = logs[rng.below(logs.size())];
    leader.terms.insert(leader.terms.end(), 1 + rng.below(2),
                        keep_order ? term : 1 + static_cast<uint32_t>(rng.below(4)));
    for (InitialLog& follower : logs) {
      if (&follower == &leader || rng.below(2) == 0) continue;
      follower.terms = leader.terms;
      follower.terms.resize(leader.terms.size() - rng.below(2));
    }
  }
  std::string text;
  for (const InitialLog& log : logs) text += format_initial_log(log) + "; ";
  return text;
}

TEST_CASE("setup: an election among typed logs follows the election restriction") {
  // Server B has the most up-to-date log. A and D find three votes; C and E do not.
  for (ServerId candidate = 1; candidate <= 5; ++candidate) {
    CAPTURE(candidate);
    const auto run = start(with_logs(kExamLogs, 5));
    CHECK(log_text(run->world(), 4) == "|11222");
    REQUIRE(run->perform(action(concat("fire ", candidate, " election"))));
    run->run_until(30'000);
    CHECK(leads(*run, candidate) == (candidate != 3 && candidate != 5));
  }
}

TEST_CASE("setup: the first leader's term is above every typed one, and all logs converge") {
  for (const char* protocol : kLogProtocols) {
    CAPTURE(protocol);
    const auto run =
        start(with_logs("A 1 2, B 1 2 2, C 1", 3, "[[client]]\nserver = \"A\"\noperations = 2\ntries = 0\n"),
              1, {}, protocol);
    CHECK(log_text(run->world(), 2) == "|122");
    CHECK(run->timeline().slot_of(run->observe({1, 1}).servers[1].cells.at(0).epoch) == 0);
    run->run_to_end();
    const World world = run->world();
    for (const World::Host& host : world.hosts()) {
      CHECK(host.facts.promised.number > 2);
      REQUIRE(host.facts.decided >= 4);
      CHECK(host.storage().at(2)->label() == "e2");
    }
    CHECK(run->violations().empty());
  }
}

TEST_CASE("setup: impossible logs name the server and the property") {
  const auto check = [](const char* logs, const char* protocol, ServerId server, const char* property) {
    const LogVerdict verdict = verdict_on(logs, 3, protocol);
    CHECK_MESSAGE(verdict.text.starts_with(property), logs, ": ", verdict.text);
    CHECK(verdict.kind == Verdict::impossible);
    CHECK(verdict.server == server);
  };
  check("A 1, B 2 1", "raft", 2, "Monotonicity");
  check("A 1 3, B 2 3", "raft", 2, "Log Matching");
  check("A 1 2, B 1 1 2", "raft", 2, "Election Safety");
  check("A 1 1, B 1 1, C 1 2", "raft", 3, "Leader Completeness");
  check("A 1 1, B 1 1, C 1 2", "omnipaxos", 3, "Leader Completeness");
  check("A 1, B 1, C 2", "multipaxos", 3, "Uniform Agreement");
  check("A 1 2, B 1", "vr", 1, "Leader Append-Only");
  const std::vector<std::string> warnings = scenario_warnings(with_logs("A 1 3, B 2 3", 3), "raft");
  REQUIRE(warnings.size() == 1);
  CHECK(warnings[0].find("B's log violates Log Matching") != std::string::npos);
}

TEST_CASE("setup: logs that real runs produce are recognized") {
  CHECK(verdict_on(kExamLogs, 5).kind == Verdict::possible);
  CHECK(verdict_on(kExamLogs, 5, "omnipaxos").kind == Verdict::possible);
  // A later Raft leader may copy an older entry to a majority. In OmniPaxos it would have been chosen.
  constexpr char kCopiedLater[] = "A 1 2 4, B 1 2, C 1 2, D 1 2, E 1 3";
  CHECK(verdict_on(kCopiedLater, 5).kind == Verdict::possible);
  CHECK(verdict_on(kCopiedLater, 5, "omnipaxos").kind == Verdict::impossible);
  for (const char* id : {"figure-7", "figure-8"}) {
    const auto run = start(load_file(id));
    while (run->step(StepUnit::narration)) {
      WorldConfig world = run->scenario().world;
      for (const ServerId server : world.servers) {
        InitialLog& log = world.initial_logs.emplace_back(InitialLog{server});
        for (const char term : log_text(run->world(), server))
          if (term != '|') log.terms.push_back(static_cast<uint32_t>(term - '0'));
      }
      const LogVerdict verdict = judge_initial_logs(world, find_protocol("raft")->info());
      CHECK_MESSAGE(verdict.kind != Verdict::impossible, id, ": ", verdict.text);
    }
  }
}

TEST_CASE("setup: possible logs raise no alarm, and impossible ones still run") {
  Rng rng(7);
  int possible = 0, impossible = 0;
  for (uint64_t round = 0; round < effort(2000, 200, 24); ++round) {
    const int servers = round % 2 == 0 ? 3 : 5;
    const std::string logs = random_logs(rng, servers, round % 3 != 0);
    const Scenario scenario = with_logs(
        logs, servers,
        concat("[[client]]\nserver = \"A\"\nmix = \"put 1, get 1\"\noperations = 4\n",
               round % 4 == 0 ? "[disk]\nlatency = \"3ms\"\n" : "", "[[step]]\nat = \"", 1 + rng.below(400),
               "ms\"\ndo = \"crash B\"\n", "[[step]]\nafter = \"200ms\"\ndo = \"restart B\"\n"));
    for (const char* protocol : kLogProtocols) {
      CAPTURE(logs);
      CAPTURE(protocol);
      const auto run = start(scenario, round, {}, protocol);
      run->run_until(900'000);
      if (judge_initial_logs(scenario.world, find_protocol(protocol)->info()).kind == Verdict::impossible) {
        ++impossible;
        continue;
      }
      ++possible;
      CHECK_MESSAGE(run->violations().empty(), run->violations().front().text);
      CHECK_FALSE(run->simulation().situation().chosen.changed());
    }
  }
  CHECK(possible > 10);
  CHECK(impossible > 10);
}

TEST_CASE("setup: a protocol without a stored log refuses initial logs") {
  for (const char* protocol : {"paxos", "register", "2pc", "vr-diskless"}) {
    const auto run = Run::create(with_logs("A 1", 3), {.protocol = protocol, .switches_off = {}});
    REQUIRE_FALSE(run);
    CHECK(run.error().text.find("cannot start from initial logs") != std::string::npos);
  }
}

TEST_CASE("setup: regions and jitter determine each link's latency, also for a spare that is added later") {
  const auto run = start(load_file("three-regions"));
  REQUIRE(run->perform(action("spare G")));
  const World world = run->world();
  const auto range = [&](ServerId from, ServerId to) {
    return concat(world.link(from, to).latency.min_us, "-", world.link(from, to).latency.max_us);
  };
  CHECK(range(1, 2) == "750-1250");
  CHECK(range(1, 4) == "30000-50000");
  CHECK(range(3, 5) == "82500-137500");
  CHECK(range(7, 1) == "67500-112500");
}

TEST_CASE("setup: healing does not add links that the topology lacks") {
  for (const std::string topology : {"chain", "star"}) {
    const auto run = start(load(text_with("[network]\ntopology = \"" + topology + "\"\n")));
    for (const char* text : {"partition A|B,C", "heal all"}) REQUIRE(run->perform(action(text)));
    const World world = run->world();
    CHECK(world.link(2, 1).up);
    CHECK(world.link(1, 3).up == (topology == "star"));
    CHECK(world.link(2, 3).up == (topology == "chain"));
  }
}

TEST_CASE("setup: a standing learner receives the log but never votes or leads") {
  const auto run =
      start(load(text_with("[cluster]\nservers = 3\n[[server]]\nname = \"C\"\nlearner = true\n"
                           "election_timeout = \"10ms\"\n")));
  run->run_until(600'000);
  CHECK(run->world().host(3)->facts.decided > 0);
  const ServerId leader = leads(*run, 1) ? 1 : 2;
  REQUIRE(leads(*run, leader));
  REQUIRE(run->perform(action(concat("crash ", leader))));
  run->run_to_end();
  CHECK_FALSE(leads(*run, 3 - leader));
  CHECK_FALSE(leads(*run, 3));
  CHECK(run->violations().empty());
}

TEST_CASE("setup: a server's own election timeout, PreVote and disk latency apply to it alone") {
  const auto isolated =
      start(load(text_with("[[server]]\nname = \"A\"\npre_vote = true\n[[server]]\nname = \"B\"\n"
                           "election_timeout = \"10ms\"\n[network]\nloss = \"100%\"\n")));
  isolated->run_to_end();
  const World world = isolated->world();
  CHECK(world.host(1)->facts.promised.number == 0);
  CHECK(world.host(2)->facts.promised.number > 50);
  CHECK(world.host(3)->facts.promised.number < 16);

  const auto slow = start(load(
      text_with("[cluster]\nfirst_leader = \"A\"\n[[server]]\nname = \"C\"\ndisk_latency = \"500ms\"\n")));
  slow->run_until(200'000);
  const World early = slow->world();
  CHECK(early.disk_of(*early.host(2)).facts().length == 1);
  CHECK(early.disk_of(*early.host(3)).facts().length == 0);
}

TEST_CASE("setup: the heartbeat interval sets how often a Raft leader sends heartbeats") {
  const auto events = [](const std::string& interval) {
    const auto run =
        start(load(text_with("[cluster]\nfirst_leader = \"A\"\nheartbeat = \"" + interval + "\"\n")));
    run->run_to_end();
    return run->event();
  };
  CHECK(events("10ms") > 4 * events("50ms"));
}

TEST_CASE("setup: errors say what is wrong") {
  const std::string first = "[[region]]\nname = \"X\"\nservers = [\"A\", \"B\"]\n";
  for (const auto& bad : std::initializer_list<std::pair<std::string, const char*>>{
           {"[cluster]\nlogs = [\"A: 1\", \"A: 2\"]", "x:5:17: server A has two logs"},
           {"[cluster]\nlogs = \"D: 1\"", "there is no server D"},
           {"[cluster]\nlogs = \"A: 0\"", "from 1 to 999"},
           {"[cluster]\nlogs = \"1 1\"", "must begin with its server"},
           {"[cluster]\nmembers = [\"A\"]\nlogs = \"B: 1\"", "is a spare"},
           {"[cluster]\nheartbeat = \"100ms\"", "shorter than every server's election timeout"},
           {"[network]\njitter = \"95%\"", "at most 90%"},
           {"[network]\ntopology = \"ring\"", "use mesh, chain or star"},
           {first, "server C is in no region"},
           {first + "[[region]]\nname = \"Y\"\nservers = \"C\"", "needs a latency to 'X'"},
           {"[cluster]\nservers = 1\n[[server]]\nname = \"A\"\nlearner = true", "at least one must vote"},
           {"[[server]]\nname = \"A\"\n[[server]]\nname = \"A\"", "two [[server]] tables"}})
    CHECK_MESSAGE(error_with(bad.first).find(bad.second) != std::string::npos, bad.first, " gives ",
                  error_with(bad.first));
}

TEST_CASE("setup: an edited setup survives the writer and a link, and keeps the script's faults") {
  const Scenario original = load_file("three-regions");
  WorldConfig world = original.world;
  set_cluster_size(world, 4, 0);
  world.heartbeat_us = 70'000;
  world.initial_logs = {{1, {1, 1}}, {2, {1}}};
  world.server_settings = {{2, LatencyConfig{2'000, 9'000}, 700'000, true, false},
                           {.id = 3, .learner = true}};
  const auto source = rewrite_setup(original, world, "raft");
  REQUIRE_MESSAGE(source, source.error().text);
  const auto edited = load_edited_scenario(*source, original.id);
  REQUIRE(edited);
  CHECK(write_scenario(*edited).value_or("") == *source);
  CHECK(edited->world.initial_logs == world.initial_logs);
  CHECK(format_action(edited->steps.at(1).actions.at(0)) == "partition A,B|C,D");

  const auto run = start(*edited);
  run->run_until(1'000'000);
  const Link link = required(decode_link(encode_link(link_to(*run, builtin_text(original.id)))));
  const auto opened = open_link(link);
  REQUIRE(opened);
  (*opened)->seek(run->event());
  run->seek(0);
  run->seek(*link.at);
  CHECK((*opened)->state_hash() == run->state_hash());
}

TEST_CASE("setup: every built-in scenario can be edited") {
  for (const BuiltinScenario& builtin : all_builtins()) {
    const Scenario scenario = load_file(builtin.id);
    const auto source = rewrite_setup(scenario, scenario.world, scenario.protocols.front());
    CHECK_MESSAGE(source, scenario.id, ": ", source.error().text);
  }
}

}  // namespace paxoscope::test::setup_test
