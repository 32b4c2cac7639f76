// What a run reports beyond its expectations, and whom the expectations count as members and leaders.
#include <doctest/doctest.h>

#include <filesystem>

#include "analysis/metrics/experiment.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/warnings.h"
#include "engine/file/writer.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/lab/calling.h"
#include "tests/lab/faults/scripted_run.h"
#include "tests/required.h"

namespace test_run_reports {

using namespace paxoscope;
using scripted_run::play;
using scripted_run::step_at;
using scripted_run::unmet;

namespace {

constexpr const char* kRafts[] = {"raft", "raft-prevote", "raft-checkquorum", "raft-both"};

std::string three_servers(std::string_view expectations) {
  return concat("duration = \"3s\"\nexpect = [", expectations, "]\n[cluster]\nfirst_leader = \"A\"\n");
}

}  // namespace

TEST_SUITE("run reports") {
  TEST_CASE("a run that the event limit ends says so, judges nothing early, and fails") {
    const test::Folder folder;
    const std::string file = folder.write("long.toml", R"(title = "Long"
duration = "10min"
expect = ["no violation", "decides after 8min"]
[cluster]
election_timeout = "5ms"
[network]
latency = "100us"
)" + step_at("8min", {"propose A x=1"}));
    const test::Outcome outcome = test::call(folder, "run " + file + " --json");
    CHECK(outcome.exit == 1);
    const auto json = nlohmann::json::parse(outcome.out);
    CHECK(json["cut_short"] == true);
    CHECK(json["unreached_steps"].size() == 1);
    REQUIRE(json["expectations"].size() == 1);
    CHECK(json["expectations"][0]["held"] == false);
    CHECK(json["expectations"][0]["text"].get<std::string>().starts_with(
        "the run stopped at the limit of 500,000 events"));
  }

  TEST_CASE("a history that outgrows its limit is not called linearizable") {
    const std::string toml = R"(duration = "11s"
expect = ["history linearizable"]
[cluster]
servers = 1
[[client]]
server = "A"
think = "100us"
)";
    CHECK(unmet(toml, "raft").starts_with("the client history reached its limit of 200,000 events"));
  }

  TEST_CASE("steps that are never reached are named, and fail the run if they have actions") {
    const test::Folder folder;
    const std::string script =
        "title = \"Stuck\"\n" + three_servers("\"no violation\"") + step_at("100ms", {"cut B-C"});
    const std::string file =
        folder.write("stuck.toml", script + "[[step]]\nwhen = \"leader C\"\ndo = \"pause B\"\n" +
                                       step_at("2s", {"heal all"}));
    const test::Outcome text = test::call(folder, "run " + file);
    CHECK(text.exit == 1);
    CHECK(text.out.ends_with("  step 2 was never reached (when 'leader C', do 'pause B'), nor was step 3\n"));
    const auto json = nlohmann::json::parse(test::call(folder, "run " + file + " --json").out);
    CHECK(json["cut_short"] == false);
    REQUIRE(json["unreached_steps"].size() == 2);
    CHECK(json["unreached_steps"][1]["step"] == 3);
    CHECK(test::call(folder, "run " + folder.write("whole.toml", script)).out.find("reached") ==
          std::string::npos);
  }

  TEST_CASE("a removed server that does not know it need not catch up or settle, but a member must") {
    const std::string start = three_servers(R"("all caught up", "all settled")") +
                              "[[client]]\nserver = \"A\"\noperations = 15\n" +
                              step_at("300ms", {"isolate C"}) + step_at("310ms", {"propose C x=9"});
    for (const char* protocol : {"omnipaxos", "raft", "raft-both"}) {
      INFO(std::string(protocol));
      CHECK(unmet(start + step_at("400ms", {"reconfigure A,B"}), protocol) == "");
      CHECK(unmet(start, protocol).starts_with("all caught up;"));
    }
  }

  TEST_CASE("a backup that catches up by polling has two resend intervals, and no longer") {
    const auto cluster = [](const char* duration, const char* resend) {
      return concat("duration = \"", duration, "\"\nexpect = \"all caught up\"\n[cluster]\nservers = 4\n",
                    "resend = \"", resend, "\"\n[[client]]\nserver = \"A\"\n");
    };
    // D asks for a new view alone. From then on it only executes what its peers forward.
    const std::string alone =
        step_at("300ms", {"cut A>D,B>D,C>D", "propose D y=1"}) + step_at("1s", {"heal all"});
    for (const char* duration : {"3s", "3.2s", "3.5s", "3.7s"})
      for (const char* resend : {"250ms", "700ms"})
        CHECK(unmet(cluster(duration, resend) + alone, "pbft") == "");
    CHECK(unmet(cluster("3s", "250ms") + step_at("2.2s", {"isolate D"}), "pbft") == "all caught up;");
    // A long resend interval excuses no lag where the leader sends its decisions unasked.
    const std::string cut_off = step_at("2.2s", {"isolate D"});
    CHECK(unmet(cluster("3s", "700ms") + cut_off, "omnipaxos") == "all caught up;");
  }

  TEST_CASE("a learner must catch up") {
    const std::string toml = three_servers(R"("all caught up")") +
                             "[[server]]\nname = \"C\"\nlearner = true\n[[client]]\nserver = \"A\"\n";
    CHECK(unmet(toml, "raft") == "");
    CHECK(unmet(toml + step_at("300ms", {"isolate C"}), "raft") == "all caught up;");
  }

  TEST_CASE("a membership change that only a deposed leader holds does not count") {
    const std::string toml = three_servers(R"("members are A,B,C", "configuration is 1")") +
                             step_at("300ms", {"isolate A", "reconfigure A,B"}) + step_at("2s", {"crash A"});
    for (const char* protocol : kRafts) CHECK_MESSAGE(unmet(toml, protocol) == "", std::string(protocol));
  }

  TEST_CASE("elected leader changes count leaders that decide nothing, as Metrics does") {
    const std::string toml =
        three_servers(R"("elected leader changes at least 1", "elected leader changes at most 0",
"deciding ballot changes at least 1", "leader changes at least 1", "deciding ballot changes at most 0")") +
        step_at("500ms", {"crash A"});
    CHECK(unmet(toml, "omnipaxos") ==
          "elected leader changes at most 0;deciding ballot changes at least 1;leader changes at least 1;");
    const auto run = play(toml, "omnipaxos");
    Experiment experiment(*run, {});
    experiment.finish();
    CHECK(summarize(*run).elected_leader_changes == 1);
    CHECK(experiment.series().front().runs.front().leader_changes == 1);
  }

  TEST_CASE("no scenario in scenarios/broken has a key that its protocol ignores") {
    for (const auto& entry : std::filesystem::directory_iterator(source_path("scenarios/broken"))) {
      if (entry.path().extension() != ".toml") continue;
      const Scenario scenario =
          required(load_scenario(read_file(entry.path().string()), entry.path().filename().string()));
      for (const std::string& protocol : scenario.protocols)
        for (const std::string& warning : scenario_warnings(scenario, protocol))
          CHECK_MESSAGE(warning.find(" ignores ") == std::string::npos, scenario.id, ": ", warning);
    }
  }

  TEST_CASE(
      "the fuzzer's clusters load from a file, without warnings once the ignored settings are dropped") {
    for (const Protocol<Command>* protocol : protocols()) {
      const ProtocolInfo& info = protocol->info();
      for (uint64_t seed = 1; seed <= 40; ++seed) {
        INFO(std::string(info.id), ", seed ", seed);
        SwarmCase drawn = *draw_case(seed, "default", draw_options(info.traits));
        drawn.world = without_ignored_settings(drawn.world, info);
        SwarmResult result;
        result.failure = SwarmFailure{"decided-agree", "a failure"};
        const Scenario loaded =
            required(load_scenario(*write_scenario(scenario_of(drawn, result, info.id, {})), "drawn.toml"));
        CHECK(loaded.world.server_settings.size() == drawn.world.server_settings.size());
        CHECK(scenario_warnings(loaded, info.id) == std::vector<std::string>{});
      }
    }
  }
}

}  // namespace test_run_reports
