// No protocol ignores a scenario key in silence: the key changes the run, or a warning names it.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "scenarios/builtin.h"
#include "tests/lab/faults/scripted_run.h"

namespace test_warnings {

using namespace paxoscope;
using scripted_run::step_at;

namespace {

struct Setting {
  std::string table;
  std::string key;
  std::string value;
};

/// A run with reads, writes, losses, a lagging follower and a change of leader, so that every setting has
/// work to do.
std::string busy_scenario(const Setting& setting) {
  std::string toml = "duration = \"3s\"\n";
  for (const std::string table : {"cluster", "options", "disk"}) {
    toml += "[" + table + "]\n";
    if (table == "cluster") toml += "servers = 5\n";
    if (table == "disk") toml += "latency = [\"1ms\", \"4ms\"]\n";
    if (table == setting.table) toml += setting.key + " = " + setting.value + "\n";
  }
  toml += "[network]\nloss = \"15%\"\n";
  for (const std::string server : {"A", "E"})
    toml +=
        "[[client]]\nserver = \"" + server + "\"\nloop = \"open\"\nevery = \"15ms\"\nmix = \"put, get\"\n";
  return toml + step_at("500ms", {"crash B"}) + step_at("900ms", {"restart B"}) +
         step_at("1200ms", {"isolate E"}) + step_at("1600ms", {"heal all", "isolate A"}) +
         step_at("2s", {"heal all", "cut A-C,A-D,A-E"});
}

std::vector<std::string> warnings_for(const std::string& toml, std::string_view protocol) {
  return scenario_warnings(scripted_run::load(toml), protocol);
}

bool mentions(const std::vector<std::string>& warnings, const std::string& text) {
  return std::any_of(warnings.begin(), warnings.end(),
                     [&](const std::string& warning) { return warning.find(text) != std::string::npos; });
}

}  // namespace

TEST_CASE("warnings: each key changes the run of each protocol, or a warning names both") {
  const std::vector<Setting> settings = {
      {"cluster", "members", R"(["A", "B", "C"])"},
      {"cluster", "proposers", R"(["B"])"},
      {"cluster", "acceptors", R"(["A", "B", "C"])"},
      {"cluster", "learners", R"(["B"])"},
      {"cluster", "first_leader", R"("C")"},
      {"cluster", "election_timeout", R"("170ms")"},
      {"cluster", "resend", R"("10ms")"},
      {"cluster", "priorities", "[0, 9, 0, 0, 0]"},
      {"cluster", "read_quorum", "5"},
      {"cluster", "write_quorum", "5"},
      {"cluster", "calm_takeover", "true"},
      {"cluster", "delta_after", "1"},
      {"cluster", "batch", "8"},
      {"cluster", "batch_wait", R"("30ms")"},
      {"cluster", "message_entries", "1"},
      {"cluster", "empty_probes", "true"},
      {"options", "resubmit", "false"},
      {"options", "relay", "false"},
      {"options", "reads", R"("lease")"},
      {"options", "clock_drift", R"("30%")"},
      {"options", "sessions", "false"},
      {"options", "buffer", "true"},
  };
  for (const Protocol<Command>* protocol : protocols()) {
    const std::string id = protocol->info().id;
    const uint64_t plain = scripted_run::play(busy_scenario({}), id)->state_hash();
    for (const Setting& setting : settings) {
      INFO(id, ", ", setting.key);
      const std::string toml = busy_scenario(setting);
      const bool warned = mentions(warnings_for(toml, id), id + " ignores '" + setting.key + "'");
      const bool changed = scripted_run::play(toml, id)->state_hash() != plain;
      CHECK((warned || changed));
      // These three reach the state hash in other ways: the first tick, a client's failover and an unused
      // lease.
      const bool has_side_effect =
          setting.key == "election_timeout" || setting.key == "proposers" || setting.key == "clock_drift";
      if (!has_side_effect) CHECK_FALSE((warned && changed));
    }
  }
}

TEST_CASE("warnings: a scenario that a protocol obeys in full has none") {
  const std::string toml = "duration = \"1s\"\n[cluster]\nwrite_quorum = 2\n" + step_at("1ms", {"crash A"});
  for (const Protocol<Command>* protocol : protocols()) {
    // Atomic commit has no quorums, so it cannot obey write_quorum.
    const size_t expected = &kind_of(protocol->info()) == &kAtomicCommitKind ? 1 : 0;
    CHECK(warnings_for(toml, protocol->info().id).size() == expected);
  }
}

TEST_CASE("warnings: actions, conditions, disabled rules and settings that override each other") {
  struct Example {
    const char* protocol;
    std::string toml;
    const char* warning;
  };
  const std::vector<Example> examples = {
      {"raft", step_at("1ms", {"reconnect A-B"}), "raft ignores 'reconnect A-B'"},
      {"raft", step_at("1ms", {"delay Accept 20ms"}), "it sends no 'Accept'"},
      {"vr", step_at("1ms", {"clock A +1s"}), "vr ignores 'clock A +1s'"},
      {"raft", step_at("1ms", {"wipe C"}), "server C loses its disk"},
      {"raft", "without = [\"P1.order\"]\n", "it has no rule 'P1.order'"},
      {"raft", "[[step]]\nwhen = \"rule B3\"\ndo = \"crash A\"\n", "'rule B3' never holds in raft"},
      {"paxos", "[[step]]\nwhen = \"leader\"\ndo = \"crash A\"\n", "'leader' never holds in paxos"},
      {"2pc", "[[step]]\nwhen = \"leader\"\ndo = \"crash A\"\n", "'leader' never holds in 2pc"},
      {"2pc", "[cluster]\nwrite_quorum = 2\n", "it needs every server's vote"},
      {"paxos", "[options]\nreads = \"log\"\n", "paxos ignores 'reads'"},
      {"paxos", "[disk]\nlatency = \"1ms\"\nvalues_first = true\n", "paxos ignores 'values_first'"},
      {"vr-diskless", "[disk]\nlatency = \"1ms\"\n", "vr-diskless ignores 'latency'"},
      {"register", "expect = [\"all caught up\"]\n", "'all caught up' checks nothing in register"},
      {"omnipaxos", "[cluster]\nfirst_leader = \"A\"\npriorities = [0, 1, 0]\n",
       "omnipaxos ignores 'first_leader'"},
      {"multipaxos",
       "[cluster]\nservers = 5\nmembers = [\"A\", \"B\", \"C\"]\nread_quorum = 2\nwrite_quorum = 2\n",
       "multipaxos ignores 'read_quorum': it uses 4 of 5"},
      {"omnipaxos",
       "protocols = [\"omnipaxos\", \"raft\"]\n[cluster]\nbatch = 4\n[right]\nprotocol = \"raft\"\n",
       "raft ignores 'batch'"},
  };
  for (const Example& example : examples) {
    INFO(example.toml);
    CHECK(mentions(warnings_for("duration = \"1s\"\n" + example.toml, example.protocol), example.warning));
  }
}

TEST_CASE("warnings: a command that only looks like an operation is named") {
  const auto warnings = [](const char* command, const char* protocol = "raft") {
    return warnings_for("duration = \"1s\"\n" + step_at("1ms", {std::string("propose A ") + command}),
                        protocol);
  };
  CHECK(mentions(warnings("x = 5"), "the command 'x = 5' uses the key 'x '"));
  for (const char* command : {"x= 5", "x==5", "x:=5", "x<-5", "x: 5", "set x 5", "put(x,5)", "set x=5",
                              "cas x 1", "GET x", "get x y", "x=a b"})
    CHECK_MESSAGE(mentions(warnings(command), "write it like x=1"), command);
  for (const char* command : {"x=5", "x=a,b", "x+=a", "get x", "cas x 1 2", "user:1=a", "tea"})
    CHECK_MESSAGE(warnings(command).empty(), command);
  CHECK(warnings("set x 5", "paxos").empty());
}

TEST_CASE("warnings: a step whose time has passed is named") {
  const std::string start = "duration = \"5s\"\n" + step_at("2s", {"crash A"});
  CHECK(mentions(warnings_for(start + step_at("1s", {"crash B"}), "raft"), "step 2 is at 1"));
  CHECK(mentions(
      warnings_for(start + "[[step]]\nafter = '1s'\ndo = 'crash B'\n" + step_at("2500ms", {"crash C"}),
                   "raft"),
      "step 3 is at"));
  CHECK(warnings_for(start + step_at("2s", {"crash B"}), "raft").empty());
}

TEST_CASE("errors: a file is refused if none of its protocols uses a key, but a link is not") {
  const auto outcome = [](const std::string& protocols, const std::string& setup) {
    const std::string toml = "title = 'T'\nduration = '1s'\nprotocols = [" + protocols + "]\n" + setup;
    CHECK(load_scenario(toml, "x"));
    const Result<Scenario> scenario = load_scenario_file(toml, "x");
    return scenario ? "loads" : scenario.error().text;
  };
  CHECK(outcome("'raft'", "[cluster]\nwrite_quorum = 3")
            .starts_with("x:5:1: no protocol in 'protocols' uses 'write_quorum' (raft ignores "
                         "'write_quorum': it always uses a "
                         "majority (2 of 3)); remove the key, or list a protocol that uses it: omnipaxos, "));
  CHECK(outcome("'omnipaxos'", "[cluster]\nbatch_wait = '9ms'").ends_with("above 1); remove the key"));
  struct Example {
    std::string lacks, has, setup;
  };
  for (const Example& example :
       std::vector<Example>{{"'raft', 'vr'", "'paxos'", "[cluster]\nwrite_quorum = 3"},
                            {"'raft'", "'omnipaxos'", "[options]\nrelay = false"},
                            {"'register'", "'raft'", "[options]\ntextbook = true"},
                            {"'omnipaxos'", "'raft'", "[optimizations]\nno_op = false"},
                            {"'vr-diskless'", "'vr'", "[disk]\nlatency = '1ms'"},
                            {"'raft'", "'pbft'", "[byzantine]\ncheckpoint_interval = 7"},
                            {"'omnipaxos'", "'raft'", "[[server]]\nname = 'B'\npre_vote = true"},
                            {"'omnipaxos'", "'raft'", "[[server]]\nname = 'B'\nterm = 2\nvoted_for = 'A'"}}) {
    INFO(example.setup);
    CHECK(outcome(example.lacks, example.setup).find("no protocol in 'protocols' uses") != std::string::npos);
    CHECK(outcome(example.lacks + ", " + example.has, example.setup) == "loads");
  }
  CHECK(outcome("'raft'", "[cluster]\nwrite_quorum = 2\nproposers = ['A']") == "loads");
}

TEST_CASE("errors: a built-in scenario loads as a file, also if it was saved with another protocol") {
  for (const BuiltinScenario& builtin : all_builtins()) {
    INFO(std::string(builtin.id));
    const Result<Scenario> scenario = load_scenario_file({builtin.toml, builtin.size}, builtin.id);
    REQUIRE_MESSAGE(scenario, scenario.error().text);
    Scenario saved;
    saved.title = "Saved";
    saved.duration_us = scenario->duration_us;
    saved.world = scenario->world;
    for (const char* protocol : {"raft", "vr-diskless"}) {
      saved.protocols = {protocol};
      const std::string written = write_scenario(saved).value();
      std::string text;
      for (const char character : written) text += character == '\n' ? "\r\n" : std::string(1, character);
      // A few setups are valid only with a disabled rule.
      CHECK(load_scenario_file(text, "x").has_value() == load_scenario(text, "x").has_value());
    }
  }
}

TEST_CASE("errors: a faulty list item or name is reported, rather than what follows from it") {
  const auto error = [](const std::string& toml) {
    return load_scenario("title = 'T'\nduration = '5s'\n" + toml, "x").error().text;
  };
  CHECK(error(step_at("1s", {"crash leader"})).find("'leader'") != std::string::npos);
  CHECK(error("expect = ['role n1 down']\n[cluster]\nnames = ['n0', 'n1', 'n2', 'n3']").starts_with("x:5:"));
  CHECK(error("expect = ['role E down']\n[cluster]\nservers = 50").starts_with("x:5:"));
}

}  // namespace test_warnings
