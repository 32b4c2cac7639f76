// Simulated runs, written as traces and read back: the simulator is the reference for the state and for the
// checks.
#include <filesystem>
#include <iterator>
#include <set>
#include <sstream>

#include "base/text.h"
#include "engine/export/etcd_trace.h"
#include "engine/export/trace.h"
#include "engine/file/writer.h"
#include "engine/recording/live_trace.h"
#include "protocols.h"
#include "swarm/swarm.h"
#include "tests/effort.h"
#include "tests/files.h"
#include "tests/lab/recording/traces.h"
#include "tests/places.h"
#include "tests/required.h"
#include "view/named_text.h"

namespace paxoscope::trace_tests {
namespace {

std::unique_ptr<Run> run_of(const Scenario& scenario, const std::string& protocol = {}) {
  RunOptions options;
  options.protocol = protocol;
  return required(Run::create(scenario, options));
}

Scenario scenario_in(const std::string& path) {
  return required(load_scenario(source_text(path), path));
}

/// Returns a run under the fuzzer's faults, with all rules enabled.
std::unique_ptr<Run> randomized_run(const Protocol<Command>& protocol, uint64_t seed) {
  const auto drawn = draw_case(seed, "default", draw_options(protocol.info().traits));
  REQUIRE(drawn);
  const SwarmResult played = play_case(protocol, *drawn, {});
  Scenario scenario = scenario_of(*drawn, played, protocol.info().id, {});
  scenario.duration_us = played.simulated_us;  // scenario_of() ends at the failure, and there is none.
  RunOptions options;
  options.seed = seed;
  return required(Run::create(scenario, options));
}

/// Plays at most `max_events`, and returns their trace. Calls `after_event` at each, including event 0.
std::string play_and_trace(Run& run, uint64_t max_events, const std::function<void()>& after_event = {}) {
  LiveTraceWriter writer(false);
  std::string text;
  do {
    text += writer.lines(run);
    if (after_event) after_event();
  } while (run.event() < max_events && run.seek(run.event() + 1));
  return text;
}

/// Returns the roles, terms, logs, links and messages in flight, as text that a failed comparison can print.
std::string cluster_text(const Observation& seen) {
  std::string text = time_label(seen.time_us);
  for (const ServerView& server : seen.servers) {
    text += concat("\n", server_label(server.id), " status ", static_cast<int>(server.status), " role ",
                   static_cast<int>(server.role), " in ", epoch_label(server.epoch), " leads ",
                   epoch_label(server.leads), " decided ", server.decided_index, "/", server.log_length, ":");
    // Entries that a joining server has fetched, but not installed, are not in its log yet.
    for (const LogCell& cell : server.cells)
      if (cell.index <= server.log_length && cell.fetched_from == 0)
        text += concat(" ", cell.index, "=", cell.label, "@", epoch_label(cell.epoch), "/",
                       static_cast<int>(cell.state));
    for (const RegisterCell& cell : server.registers)
      text += concat(" ", cell.key, "=", cell.value, "@", epoch_label(cell.stamp));
  }
  for (const LinkView& link : seen.links) text += link.up ? "" : concat(" cut ", link.from, ">", link.to);
  return text;
}

/// Returns the configurations and the elections.
std::string details_text(const Observation& seen) {
  std::string text;
  for (const ConfigurationView& one : seen.configurations)
    text += concat("c", one.id, " ", set_of(one.members), " sealed at ", one.sealed_length, "\n");
  for (const ServerView& server : seen.servers)
    if (server.election)
      text += concat(server.id, " in c", server.configuration, " round ", server.election->round, " ",
                     epoch_label(server.election->ballot), " heard ", server.election->last_round.size(), " ",
                     hand_over_summary({}, *server.election), "\n");
  return text;
}

/// Returns how each future stands, by its first shadow entry.
std::map<std::string, std::string> future_texts(const Observation& seen) {
  std::map<std::string, std::string> texts;
  for (const FutureLife& life : seen.lives)
    texts[shadow_name(life.attempts.front().entry)] =
        concat(life.attempts.size(), " attempts, stage ", static_cast<int>(life.last_stage().kind), " at ",
               life.last_stage().index, " ", life.waiting() ? "" : life.rule);
  return texts;
}

bool simulator_finds(const Run& run, const std::set<std::string>& checks) {
  const std::vector<Violation> violations = run.violations();
  return std::any_of(violations.begin(), violations.end(),
                     [&](const Violation& one) { return checks.contains(one.check); });
}

}  // namespace

TEST_SUITE("simulated traces") {
  TEST_CASE("a recording shows a long undecided log while it grows, and after another leader replaces it") {
    const Scenario scenario = required(load_scenario(
        "title = 'T'\nduration = '2s'\n[cluster]\nservers = 5\nfirst_leader = 'A'\n"
        "[[client]]\nserver = 'A'\nloop = 'open'\nevery = '10ms'\noutstanding = 64\nstay = true\n"
        "[[client]]\nserver = 'C'\nloop = 'open'\nevery = '100ms'\nstay = true\n"
        "[[step]]\nat = '200ms'\ndo = 'partition A,B|C,D,E'\n[[step]]\nat = '1200ms'\ndo = 'heal all'\n",
        "backlog"));
    const LogWindow window{1, 400};
    for (const std::string protocol : {"omnipaxos", "raft", "multipaxos", "vr"}) {
      CAPTURE(protocol);
      const auto run = run_of(scenario, protocol);
      LogIndex backlog = 0;
      const auto recording = open_traces({play_and_trace(*run, UINT64_MAX, [&] {
        const Facts& facts = run->world().hosts().front().facts;
        backlog = std::max(backlog, facts.length - facts.decided);
      })});
      CHECK(backlog > 60);
      for (uint64_t event = 0, last = run->event(); event <= last; event += 50) {
        run->seek(event);
        recording->seek(event);
        REQUIRE(cluster_text(recording->observe(window)) == cluster_text(run->observe(window)));
      }
    }
  }

  TEST_CASE("a recording shows the simulation's roles, terms and logs at each event, for every protocol") {
    const LogWindow window{1, 400};
    for (const Protocol<Command>* protocol : protocols()) {
      uint64_t compared = 0;
      for (uint64_t seed = 1; seed <= effort(6, 3, 1); ++seed) {
        const std::string id = protocol->info().id;
        CAPTURE(id);
        CAPTURE(seed);
        const auto run = randomized_run(*protocol, seed);
        std::vector<std::string> expected;
        const std::string text = play_and_trace(
            *run, effort(1500, 1000, 300), [&] { expected.push_back(cluster_text(run->observe(window))); });
        const auto recording = open_traces({text});
        REQUIRE(recording->last_event() == run->event());
        const std::vector<ArrowRecord>& arrows = run->timeline().arrows;
        // A message that a liar withholds is never sent.
        const auto to_another = [](const ArrowRecord& arrow) {
          return arrow.from != arrow.to && arrow.tray == TrayState::sent;
        };
        CHECK(std::ssize(recording->timeline().arrows) ==
              std::count_if(arrows.begin(), arrows.end(), to_another));
        for (uint64_t event = expected.size(); event-- > 0;) {
          CAPTURE(event);
          recording->seek(event);
          Observation seen = recording->observe(window);
          // A recording lists the servers that join later from the start.
          std::erase_if(seen.servers, [](const ServerView& server) { return server.role_text == "Unknown"; });
          const std::string shown = cluster_text(seen);
          CHECK(shown == expected[event]);
          if (shown != expected[event]) break;
          ++compared;
        }
      }
      CHECK(compared >= 100);
    }
  }

  TEST_CASE("a recording counts a server as elected only once it has finished preparing") {
    const auto run = run_of(scenario_in("scenarios/quorum-loss.toml"), "omnipaxos");
    const auto recording = open_traces({play_and_trace(*run, 1000)});
    const auto elections = [](const Timeline& timeline) {
      std::string text;
      for (const LeaderSpan& span : timeline.leaders)
        if (span.has_followers) text += concat(epoch_label(span.epoch), " at ", span.elected_event, "; ");
      return text;
    };
    REQUIRE_FALSE(elections(run->timeline()).empty());
    CHECK(elections(recording->timeline()) == elections(run->timeline()));
    recording->seek(0);
    REQUIRE(recording->step(StepUnit::leader));
    CHECK(elections(run->timeline()).find(concat(" at ", recording->event(), ";")) != std::string::npos);
  }

  TEST_CASE("a recording shows the simulation's futures, elections and configurations at each event") {
    std::set<std::string> kinds;
    size_t configurations = 0;
    for (uint64_t seed = 1; seed <= effort(80, 16, 6); ++seed) {
      CAPTURE(seed);
      const auto run = randomized_run(*find_protocol("omnipaxos"), seed);
      const auto recording = open_traces({play_and_trace(*run, effort(2000, 1500, 600))});
      for (uint64_t event = 1; event <= recording->last_event(); ++event) {
        CAPTURE(event);
        run->seek(event);
        recording->seek(event);
        const Observation expected = run->observe({}), shown = recording->observe({});
        REQUIRE(details_text(shown) == details_text(expected));
        configurations = std::max(configurations, shown.configurations.size());
        // The two keep different numbers of settled futures.
        const auto simulated = future_texts(expected), recorded = future_texts(shown);
        for (const FutureLife& life : expected.lives) {
          if (!life.waiting() && life.last_stage().event != event) continue;
          const std::string name = shadow_name(life.attempts.front().entry);
          CAPTURE(name);
          REQUIRE(recorded.contains(name));
          REQUIRE(recorded.at(name) == simulated.at(name));
          kinds.insert(
              concat(life.attempts.size() > 1 ? "retried " : "", static_cast<int>(life.last_stage().kind)));
        }
      }
    }
    CHECK(kinds.size() >= effort(6, 6, 3));
    CHECK(configurations >= effort(2, 2, 1));
  }

  TEST_CASE("sound randomized runs raise no alarm, whole or with a stretch of lines missing") {
    std::map<std::string, uint64_t> checked;
    std::vector<const Protocol<Command>*> sound(protocols().begin(), protocols().end());
    std::erase_if(sound, [](const auto* protocol) {
      return protocol->info().traits.reads_locally || protocol->info().known_limit != nullptr;
    });
    for (uint64_t number = 0; number < effort(1000, 200, 24); ++number) {
      const Protocol<Command>& protocol = *sound[number % sound.size()];
      const std::string id = protocol.info().id;
      CAPTURE(id);
      CAPTURE(number);
      const auto run = randomized_run(protocol, 100 + number);
      const std::string text = play_and_trace(*run, effort(2000, 2000, 1000));
      REQUIRE(!run->violated());
      const auto recording = open_traces({text});
      for (const std::string& warning : recording->warnings())
        CHECK(warning.find("nknown") == std::string::npos);
      for (const TraceVerdict& verdict : recording->verdicts()) {
        CAPTURE(verdict.detail);
        CHECK(verdict.outcome != TraceVerdict::Outcome::violated);
        checked[verdict.id] += verdict.outcome == TraceVerdict::Outcome::holds ? 1 : 0;
      }
      const size_t from = text.find('\n', text.size() / 3) + 1, to = text.find('\n', text.size() / 2) + 1;
      CHECK(findings(*open_traces(
                {text.substr(0, from) + "{\"k\":\"gap\"}\n" + text.substr(to, text.size() / 3)})) == "");
    }
    for (const char* id :
         {"one-leader", "persisted-first", "decided-agree", "linearizable", "one-vote", "leader-complete"})
      CHECK(checked[id] >= 5);
  }

  TEST_CASE("broken scenarios are flagged where the events show the violation") {
    std::map<std::string, uint64_t> flagged;
    for (const auto& entry : std::filesystem::directory_iterator(source_path("scenarios/broken"))) {
      const std::string name = entry.path().stem().string();
      if (entry.path().extension() != ".toml") continue;
      CAPTURE(name);
      const Scenario scenario = scenario_in("scenarios/broken/" + name + ".toml");
      const auto run = run_of(scenario);
      const auto recording = open_traces({play_and_trace(*run, effort(20'000, 3000, 300))});
      for (const Violation& violation : recording->all_violations()) ++flagged[violation.check];
      for (const Violation& violation : run->violations()) {
        // The simulator also knows what no server reports: that one server led a term twice, or what a quorum
        // chose.
        const bool visible =
            violation.check == "linearizable" ||
            (violation.check == "one-leader" && violation.text.find("both") != std::string::npos) ||
            (violation.check == "decided-agree" &&
             violation.text.find("already been decided") != std::string::npos);
        CAPTURE(violation.text);
        if (visible)
          CHECK(verdict_of(*recording, violation.check).outcome == TraceVerdict::Outcome::violated);
      }
      for (const char* id : {"one-leader", "linearizable"})
        if (verdict_of(*recording, id).outcome == TraceVerdict::Outcome::violated)
          CHECK(simulator_finds(*run, {id}));
    }
    for (const char* id : {"persisted-first", "decided-agree", "linearizable"}) CHECK(flagged[id] > 0);
  }

  TEST_CASE("replies before their disk writes are flagged, and so are the two leaders that follow") {
    Scenario scenario = scenario_in("scenarios/vote-lost.toml");
    scenario.switches_off = {"R1.durable"};
    const auto run = run_of(scenario);
    const auto recording = open_traces({play_and_trace(*run, 300)});
    REQUIRE(recording->all_violations().size() >= 3);
    CHECK(recording->all_violations()[0].check == "persisted-first");
    CHECK(recording->all_violations()[1].check == "promise-kept");
    CHECK(recording->all_violations()[2].check == "one-vote");
    CHECK(recording->all_violations().back().check == "one-leader");
    CHECK(recording->all_violations().back().events == run->violations().at(0).events);
    for (const std::string name : {"R4.durable", "T1.durable"}) {
      const auto broken = run_of(scenario_in("scenarios/broken/" + name + ".toml"));
      CHECK(findings(*open_traces({play_and_trace(*broken, 300)})).starts_with("persisted-first"));
    }
  }

  TEST_CASE("a second vote and an incomplete leader are flagged in every format that we write") {
    for (const auto& [name, id] :
         {std::pair("R1.once", "one-vote"), std::pair("R2.uptodate", "leader-complete")}) {
      const std::string check = id;
      CAPTURE(check);
      const auto run = run_of(scenario_in(concat("scenarios/broken/", name, ".toml")));
      while (!run->violated()) REQUIRE(run->seek(run->event() + 1));
      std::string live;
      write_live_trace(*run, [&live](const std::string& lines) { live += lines; });
      std::ostringstream etcd;
      REQUIRE(write_etcd_trace(*run, etcd));
      for (const std::string& text : {live, etcd.str()})
        CHECK(verdict_of(*open_traces({text}), check).outcome == TraceVerdict::Outcome::violated);
      CHECK(findings(*open_traces({latest_trace(*run)})) ==
            concat(run->violations().at(0).check, "@", run->event()));
    }
  }

  TEST_CASE("a trace with explanations has the run's titles and notes") {
    const auto run = run_of(scenario_in("scenarios/split-vote.toml"));
    run->seek(120);
    std::string text;
    write_live_trace(*run, [&text](const std::string& lines) { text += lines; });
    const auto recording = open_traces({text});
    const auto event_list = open_traces({latest_trace(*run)});
    size_t notes = 0;
    for (uint64_t event = run->event(); event > 0; --event) {
      run->seek(event);
      const EventView expected = run->observe({}).event;
      notes += expected.notes.size();
      for (Recording* read : {recording.get(), event_list.get()}) {
        read->seek(event);
        const EventView shown = read->observe({}).event;
        CHECK(shown.title == expected.title);
        CHECK(shown.reasons == expected.reasons);
        CHECK(shown.time_us == expected.time_us);
        CHECK(shown.notes.size() == expected.notes.size());
        if (expected.kind == EventKind::delivery && shown.kind == EventKind::delivery)
          CHECK(shown.cause_event == expected.cause_event);
      }
    }
    CHECK(notes > 0);
    CHECK(event_list->warnings().at(0).find("--trace-format live") != std::string::npos);
  }

  TEST_CASE("our etcd traces open with the run's leaders, and with terms and indexes one higher") {
    for (const std::string name : {"leader-crash", "figure-8", "figure-7", "raft-snapshot"}) {
      CAPTURE(name);
      const auto run = run_of(scenario_in("scenarios/" + name + ".toml"), "raft");
      run->seek(effort(20'000, 5000, 1200));
      std::ostringstream text;
      REQUIRE(write_etcd_trace(*run, text));
      const auto recording = open_traces({text.str()});
      CHECK(findings(*recording) == "");
      CHECK(verdict_of(*recording, "decided-agree").outcome == TraceVerdict::Outcome::holds);
      const Observation expected = run->observe({1, 500}), shown = recording->observe({2, 500});
      for (size_t i = 0; i < expected.servers.size(); ++i) {
        const ServerView &server = expected.servers[i], &read = shown.servers.at(i);
        if (server.status != ServerStatus::up) continue;
        CHECK(read.epoch.number == server.epoch.number + 1);
        CHECK(static_cast<bool>(read.leads) == static_cast<bool>(server.leads));
        REQUIRE(read.cells.size() == server.cells.size());
        for (size_t k = 0; k < read.cells.size(); ++k)
          if (read.cells[k].epoch && server.cells[k].epoch)
            CHECK(read.cells[k].epoch.number == server.cells[k].epoch.number + 1);
      }
    }
  }
}

}  // namespace paxoscope::trace_tests
