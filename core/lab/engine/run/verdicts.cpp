#include "engine/run/verdicts.h"

#include <algorithm>
#include <utility>

#include "engine/file/server_marks.h"
#include "engine/run/completeness.h"
#include "engine/run/run.h"
#include "world/describe.h"

namespace paxoscope {

RunFacts run_facts(const RunState& state, const Scenario& scenario, bool at_end) {
  RunFacts facts;
  facts.at_end = at_end;
  facts.now_us = at_end ? scenario.duration_us : state.world.now_us();
  facts.state = &state;
  facts.progress = &state.progress;
  facts.violations = &state.checker.violations();
  facts.history = &state.world.history();
  facts.futures = &state.world.futures();
  for (const auto& client : state.world.clients()) {
    facts.clients_open += client.open.size();
    facts.incomplete += client.given_up;
  }
  facts.open = facts.clients_open;
  for (const auto& host : state.world.hosts())
    for (const OpenFuture& future : host.futures)
      facts.open += future.command.client == 0 && !future.answered ? 1 : 0;
  for (size_t i = 0; i < state.world.hosts().size(); ++i) {
    const auto& host = state.world.hosts()[i];
    if (host.status != ServerStatus::up || is_twin(host.id)) continue;
    facts.running.push_back({host.id, host.facts.runs, host.facts.waiting,
                             state.known[i].lane[2].membership == Membership::retired});
  }
  return facts;
}

bool claim_holds(const Run& run, const Expectation& claim) {
  const Scenario& scenario = run.scenario();
  RunFacts known = run_facts(run.simulation().state(), scenario, false);
  known.timeline = &run.timeline();
  const bool left = evaluate(claim, scenario, known).held;
  return run.beside() == nullptr ? left : holds_on(claim.side, left, claim_holds(*run.beside(), claim));
}

std::optional<uint64_t> first_event_where(const Run& run, const std::vector<Expectation>& claims,
                                          uint64_t from, uint64_t to) {
  const Simulation& simulation = run.simulation();
  if (from > to || from > simulation.last_event()) return std::nullopt;
  RunState state = simulation.state_at(from);
  while (true) {
    RunFacts known = run_facts(state, run.scenario(), false);
    known.timeline = &run.timeline();
    const bool all = std::all_of(claims.begin(), claims.end(), [&](const Expectation& claim) {
      return evaluate(claim, run.scenario(), known).held;
    });
    if (all) return state.world.event();
    if (state.world.event() >= to || !simulation.replay(state)) return std::nullopt;
  }
}

std::vector<ExpectationResult> expectation_results(const Run& run) {
  const Scenario& scenario = run.scenario();
  const RunState& state = run.simulation().state();
  RunFacts known = run_facts(state, scenario, run.simulation().at_end());
  known.timeline = &run.timeline();
  std::vector<ExpectationResult> results;
  results.reserve(scenario.expectations.size());
  for (const Expectation& expectation : scenario.expectations)
    results.push_back(evaluate(expectation, scenario, known));
  for (ExpectationResult& result : results) result.text = named_claim(result.text, run.names());
  for (const std::string& error : state.director.errors()) results.push_back({error, false, true});
  for (ExpectationResult& limit : exceeded_limits(state, scenario)) results.push_back(std::move(limit));
  if (run.beside() == nullptr) return results;
  const std::vector<ExpectationResult> right = expectation_results(*run.beside());
  const size_t count = scenario.expectations.size();
  for (size_t i = 0; i < count; ++i) {
    const Side side = scenario.expectations[i].side;
    results[i].held = holds_on(side, results[i].held, right[i].held);
    results[i].known = (side == Side::right || results[i].known) && (side == Side::left || right[i].known);
  }
  results.insert(results.end(), right.begin() + static_cast<std::ptrdiff_t>(count), right.end());
  return results;
}

RunSummary summarize(const Run& run) {
  const Scenario& scenario = run.scenario();
  const RunState& state = run.simulation().state();
  const RunState& right = run.beside() != nullptr ? run.beside()->simulation().state() : state;
  RunSummary summary;
  summary.scenario = scenario.id;
  summary.protocol = run.options().protocol;
  summary.seed = run.options().seed;
  summary.events = run.event();
  summary.time_us = state.world.now_us();
  summary.state_hash = run.state_hash();
  summary.has_log = state.world.traits().has_log;
  std::vector<HeldValue> held;
  for (const auto& host : state.world.hosts()) {
    host.storage().registers(held);
    const LogIndex decided = host.server ? host.facts.decided : host.disk.content().facts().decided;
    summary.servers.push_back({host.id, decided, static_cast<uint32_t>(held.size())});
  }
  summary.leader_changes = state.progress.leader_changes();
  summary.elected_leader_changes = state.progress.elected_leader_changes();
  summary.cut_short = is_cut_short(state, scenario) || (&right != &state && is_cut_short(right, scenario));
  const bool right_lags = right.director.reached().size() < state.director.reached().size();
  summary.unreached_steps = unreached_steps(right_lags ? right : state, scenario);
  summary.longest_stall_us = state.progress.longest_stall_us(state.world.now_us());
  summary.violations = run.violations();
  summary.expectations = expectation_results(run);
  const FutureTable& futures = state.world.futures();
  summary.futures = {futures.count(FutureState::resolved), futures.count(FutureState::cancelled),
                     futures.made() - futures.settled(), futures.count(FutureState::unknown)};
  return summary;
}

}  // namespace paxoscope
