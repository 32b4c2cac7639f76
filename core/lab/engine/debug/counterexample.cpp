#include "engine/debug/counterexample.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/debug/counterexample_script.h"
#include "engine/debug/diagnosis.h"
#include "engine/debug/known_counterexamples.h"
#include "engine/file/writer.h"
#include "engine/run/search.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "world/optimizations.h"

namespace paxoscope {
namespace {

constexpr uint64_t kStatesPerAdvance = 64;
/// A regression scenario is written for one variant and seed 1. Another variant may need other random
/// numbers.
constexpr uint64_t kReplaySeeds = 20;
constexpr const char* kOtherMode = " It uses other optimizations than your run; Setup lists them.";

Action request(ServerId server, std::string command) {
  return {.kind = ActionKind::propose, .a = server, .text = std::move(command)};
}

std::string bounds_text(const ExploreBounds& bounds) {
  return concat(quantity(bounds.timers, "timeout"), ", ", quantity(bounds.crashes, "crash", "crashes"),
                " and ", quantity(bounds.wishes.size(), "request"));
}

bool affects_safety(const ProtocolInfo& protocol, const std::vector<std::string>& switches_off) {
  return std::any_of(protocol.switches.begin(), protocol.switches.end(), [&](const SwitchInfo& one) {
    return one.kind == SwitchKind::safety &&
           std::find(switches_off.begin(), switches_off.end(), one.id) != switches_off.end();
  });
}

bool meets_expectations(const Run& run) {
  const std::vector<ExpectationResult> results = run.expectations();
  return std::all_of(results.begin(), results.end(), [](const ExpectationResult& one) { return one.held; });
}

/// Returns the scenario played to its end or to its first violation; null if it cannot run with `options`.
std::unique_ptr<Run> played_out(const Scenario& scenario, const RunOptions& options) {
  auto run = Run::create(scenario, options);
  if (!run) return nullptr;
  (*run)->run_to_end();
  return std::move(*run);
}

}  // namespace

std::vector<Action> spread_in_time(std::vector<Action> path, TimeUs available_us) {
  const TimeUs step_us =
      std::clamp<TimeUs>(available_us / static_cast<TimeUs>(path.size() + 1), 0, kCounterexampleStepUs);
  for (Action& action : path) action.hold_us = step_us;
  return path;
}

CounterexampleSearch::CounterexampleSearch(CounterexampleQuery query) : query_(std::move(query)) {
  const auto* protocol = find_protocol(query_.protocol);
  if (protocol == nullptr) return;
  WorldConfig world;
  query_.mode.apply_to(world);
  lacks_optimizations_ = optimization_set(world, protocol->info()) != SwitchSet();
  if (!affects_safety(protocol->info(), query_.switches_off)) return;
  beyond_model_checker_ = kind_of(protocol->info()).exceeds_model_checker;
  if (!beyond_model_checker_) add_models(protocol->info());
}

void CounterexampleSearch::add_models(const ProtocolInfo& protocol) {
  const auto add = [&](uint32_t timeouts, uint32_t crashes, std::vector<Action> requests) {
    Model model;
    model.scenario.protocols = {protocol.id};
    model.scenario.duration_us = kMaxScenarioDurationUs;
    model.scenario.world.servers = {1, 2, 3};
    model.scenario.world.latency = {kCounterexampleStepUs, kCounterexampleStepUs};
    query_.mode.apply_to(model.scenario.world);
    model.bounds.situations = models_.empty() ? query_.max_states : query_.max_states / 4;
    model.bounds.timers = timeouts;
    model.bounds.crashes = crashes;
    model.bounds.wishes = std::move(requests);
    models_.push_back(std::move(model));
  };
  // The smaller a model is, the deeper the search gets before it reaches the limit on states.
  if (kind_of(protocol).has_registers) {
    add(0, 0, {request(1, "x=1"), request(2, "get x"), request(3, "get x")});
    add(0, 1, {request(1, "x=1"), request(2, "x=2"), request(3, "get x")});
  } else if (!kind_of(protocol).elects_leaders) {
    add(0, 0, {request(1, "x=1"), request(2, "x=2")});
    add(1, 1, {request(1, "x=1"), request(2, "x=2")});
  } else {
    add(2, 0, {});
    add(1, 0, {request(1, "x=1"), request(2, "x=2")});
    if (protocol.supports.first_leader) models_.back().scenario.world.first_leader = 1;
    add(3, 1, {request(1, "x=1")});
  }
}

RunOptions CounterexampleSearch::options(uint64_t seed) const {
  return {.protocol = query_.protocol, .seed = seed, .switches_off = query_.switches_off};
}

bool CounterexampleSearch::advance() {
  if (progress_.status != SearchStatus::searching) return false;
  if (!std::exchange(started_, true))
    play_scripts_for(query_.switches_off);
  else if (next_model_ < models_.size())
    check_model();
  else if (next_script_ < query_.switches_off.size())
    play_scripts_for({query_.switches_off[next_script_++]});
  else if (lacks_optimizations_ && next_default_script_ < query_.switches_off.size())
    play_script({query_.switches_off[next_default_script_++]}, false, nullptr);
  else if (replays_ < query_.switches_off.size() * kReplaySeeds)
    replay_known_scenario();
  else
    give_up();
  return progress_.status == SearchStatus::searching;
}

void CounterexampleSearch::play_scripts_for(const std::vector<std::string>& rules) {
  if (lacks_optimizations_ && play_script(rules, true, &query_.mode)) return;
  if (play_script(rules, false, &query_.mode)) return;
  if (lacks_optimizations_) play_script(rules, true, nullptr);
}

bool CounterexampleSearch::play_script(const std::vector<std::string>& rules, bool textbook,
                                       const ProtocolMode* mode) {
  const CounterexampleScript* script = find_counterexample_script(query_.protocol, rules, textbook);
  if (script == nullptr) return false;
  // Another disabled rule may change the run so that a step is impossible, or so that nothing goes wrong.
  const auto run = play_counterexample_script(*script, options(1), mode);
  if (!run || !(*run)->violated()) return false;
  finish(narrate_violation(**run, concat("This is the built-in counterexample for ", rules.front(),
                                         ". Messages that no step delivers are delayed or lost.",
                                         mode == nullptr ? kOtherMode : "")),
         1);
  return progress_.status == SearchStatus::found;
}

void CounterexampleSearch::check_model() {
  const Model& model = models_[next_model_];
  if (!explorer_) {
    const auto start = Run::create(model.scenario, options(1));
    if (!start) {
      progress_.status = SearchStatus::inconclusive;
      progress_.bounds = start.error().text;
      return;
    }
    explorer_ = std::make_unique<Explorer>((*start)->simulation().situation(), model.bounds,
                                           *parse_goal({"violation"}));
  }
  const bool continues = explorer_->go_on(kStatesPerAdvance);
  const Exploration& result = explorer_->result();
  progress_.states = finished_states_ + result.situations;
  if (continues) return;

  if (result.end == ExploreEnd::found) {
    const auto run = Run::create(model.scenario, options(1));
    for (const Action& action : spread_in_time(result.path, model.scenario.duration_us)) {
      const Result<void> performed = (*run)->perform(action);
      PAXO_ASSERT(performed.has_value());
    }
    finish(narrate_violation(
               **run, concat("The model checker found this run. It is as short as possible for 3 servers "
                             "with at most ",
                             bounds_text(model.bounds), ".")),
           1);
  }
  finished_states_ = progress_.states;
  explorer_.reset();
  ++next_model_;
}

void CounterexampleSearch::replay_known_scenario() {
  const size_t attempt = replays_++;
  const std::string& rule = query_.switches_off[attempt % query_.switches_off.size()];
  const uint64_t seed = 1 + attempt / query_.switches_off.size();
  const std::string_view text = known_counterexample(rule);
  if (text.empty()) return;
  auto scenario = load_scenario(text, rule);
  if (!scenario) return;
  scenario->id.clear();
  if (!is_quorum_switch(rule)) scenario->switches_off.clear();
  if (const auto* own = find_protocol(scenario->protocols.front()); own->info().id != query_.protocol)
    hint_ = concat(" To see ", rule, " at work, choose ", own->info().name, " and search again.");
  scenario->protocols = {query_.protocol};
  const std::unique_ptr<Run> run = played_out(*scenario, options(seed));
  if (!run) return;
  const std::string origin = concat("This run is the regression scenario for ", rule,
                                    ", replayed with your rules.", lacks_optimizations_ ? kOtherMode : "");
  if (run->violated()) return finish(narrate_violation(*run, origin + " A shorter one may exist."), seed);

  // A liveness rule breaks no invariant. Its scenario counts if it meets its expectations only with the rule.
  if (affects_safety(find_protocol(query_.protocol)->info(), {rule}) || meets_expectations(*run)) return;
  const std::unique_ptr<Run> control =
      played_out(*scenario, {.protocol = query_.protocol, .seed = seed, .switches_off = {}});
  if (!meets_expectations(*control)) return;
  scenario->topic = kCounterexampleTopic;
  scenario->summary += " " + origin;
  finish(*scenario, seed);
}

void CounterexampleSearch::finish(const Scenario& counterexample, uint64_t seed) {
  auto text = write_scenario(counterexample);
  if (!text) return;  // It has more steps than a scenario may have, so the search continues.
  progress_.status = SearchStatus::found;
  progress_.scenario = std::move(*text);
  progress_.seed = seed;
}

void CounterexampleSearch::give_up() {
  progress_.status = SearchStatus::inconclusive;
  std::string& text = progress_.bounds;
  if (counterexample_scripts().empty()) {  // The page fetches them, which can fail.
    text = "The built-in counterexamples could not be loaded. Reload the page, and search again.";
    return;
  }
  text = concat("The model checker explored ", progress_.states, " states of 3 servers, with at most: ");
  for (const Model& model : models_)
    text += concat(bounds_text(model.bounds), " (up to ", model.bounds.situations, " states)",
                   &model == &models_.back() ? ". " : "; ");
  if (beyond_model_checker_)
    text =
        "The built-in counterexamples did not fail, and this protocol's are too long for the model checker. ";
  else if (models_.empty())
    text = "No safety rule is disabled, so the model checker has no violation to look for. ";
  text += concat("The regression scenarios for the disabled rules did not fail with seeds 1 to ",
                 kReplaySeeds, ". A counterexample may exist beyond these bounds.", hint_);
  const std::vector<std::string>& disabled = query_.switches_off;
  for (const std::string& rule : disabled)
    for (const std::string& companion : companion_switches(query_.protocol, rule))
      if (std::find(disabled.begin(), disabled.end(), companion) == disabled.end())
        text += concat(" To see ", rule, " at work, also disable ", companion, " and search again.");
}

}  // namespace paxoscope
