// The lines that OmniPaxos, Multi-Paxos, Viewstamped Replication and the register report, and their values.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.h"
#include "protocols.h"
#include "tests/lab/fixture.h"

namespace paxoscope::paxos_family_lines_test {

/// Returns the values and the verdict of the line's first execution in the present event, or "not executed".
std::string shown(const Run& run, const std::string& id) {
  for (const ExecutedLine& line : run.code().executed_lines()) {
    if (line.id != id) continue;
    return line.condition ? concat(line.values, *line.condition ? " true" : " false") : line.values;
  }
  return "not executed";
}

/// Plays a scenario up to the first event that executes the line.
std::unique_ptr<Run> run_to_line(const std::string& scenario, const std::string& id) {
  auto run = test::start(test::load_file(scenario));
  REQUIRE(run->step(Stop(StepUnit::line, id)));
  return run;
}

/// Returns what each server holds, in memory and on disk, followed by the hash of the whole simulator.
std::vector<uint64_t> hashes_of(const Run& run) {
  std::vector<uint64_t> hashes;
  const World& world = run.world();
  hashes.reserve(world.hosts().size());
  for (size_t position = 0; position < world.hosts().size(); ++position)
    hashes.push_back(world.server_situation(position));
  hashes.push_back(run.state_hash());
  return hashes;
}

TEST_CASE("pseudo-code: OmniPaxos shows a takeover, and the cancellation by a later entry") {
  const auto run = run_to_line("lines/omnipaxos-overtaken", "round.raise");
  CHECK(shown(*run, "round.quorum") == "2 < 2 false");
  CHECK(shown(*run, "round.lost") == "1·C < 1·A true");
  CHECK(shown(*run, "round.elect") == "not executed");

  REQUIRE(run->step(Stop(StepUnit::line, "settle.cancel")));
  CHECK(shown(*run, "settle.on") == "y=2");
  CHECK(shown(*run, "settle.earlier") == "x=1");
  CHECK(shown(*run, "settle.newer") == "1·A\n1·A > 2·C false");
  CHECK(shown(*run, "cancel.on") == "x=1");
}

TEST_CASE("pseudo-code: OmniPaxos keeps tracing in the next configuration") {
  const auto run = run_to_line("lines/omnipaxos-donor-snapshot", "join.on");
  CHECK(shown(*run, "join.member") == "{A, B, D} true");
  CHECK(shown(*run, "start.on") == "2");
  REQUIRE(run->step(Stop(StepUnit::line, "heartbeat-reply.keep")));
}

TEST_CASE("pseudo-code: Multi-Paxos, VR and the register show their quorums") {
  const auto multipaxos = run_to_line("lines/multipaxos-retries", "lead.role");
  CHECK(shown(*multipaxos, "promise.count") == "{A, B}");
  CHECK(shown(*multipaxos, "propose.on") == "1, x=1");

  const auto vr = run_to_line("vr-view-change", "collect.best");
  CHECK(shown(*vr, "collect.best") == "B: 1, length 1");
  CHECK(shown(*vr, "enter.view") == "1 → 2");

  const auto quorum_register = run_to_line("register-first", "stamp.number");
  CHECK(shown(*quorum_register, "found.quorum") == "3 < 3 false");
  CHECK(shown(*quorum_register, "begin.send") == "1·A, 1");
}

TEST_CASE("pseudo-code: in the Paxos family, a disabled line claims an effect only if it has one") {
  constexpr uint64_t kEvents = 100;
  for (const char* id :
       {"lines/omnipaxos-overtaken", "lines/multipaxos-retries", "vr-view-change", "register-first"}) {
    const Scenario scenario = test::load_file(id);
    const auto with_rules = test::start(scenario);
    size_t harmless = 0;
    for (const auto* protocol : protocols()) {
      if (protocol->info().id != scenario.protocols.front()) continue;
      for (const SwitchInfo& one : protocol->info().switches) {
        const std::string switch_id = one.id;
        CAPTURE(switch_id);
        const auto run = test::start(scenario, 1, {switch_id});
        bool claimed = false;
        while (!claimed && run->event() < kEvents && run->step(StepUnit::event))
          for (const ExecutedLine& line : run->code().executed_lines()) {
            claimed = claimed || line.would_change;
            harmless += line.disabled && !line.would_change ? 1 : 0;
          }
        if (!claimed) continue;
        with_rules->seek(run->event());
        CHECK(hashes_of(*run) != hashes_of(*with_rules));
      }
    }
    CHECK_MESSAGE(harmless > 0, id);
  }
}

}  // namespace paxoscope::paxos_family_lines_test
