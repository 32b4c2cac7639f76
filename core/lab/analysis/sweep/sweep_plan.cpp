#include "analysis/sweep/sweep_plan.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/link/url_text.h"
#include "engine/run/byzantine_sentences.h"
#include "engine/run/experiment_script.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

constexpr TimeUs kTimeoutsBeforeFaults = 5, kTimeoutsAfterFaults = 40, kMinFlapPhases = 4;

bool fits_any_run(const Action& action) {
  // Twins exist only beside a traitor, and clients have links only in a protocol that signs messages.
  ServerId highest_address = std::max(action.a, action.b);
  for (const LinkEnds& link : action.more) highest_address = std::max({highest_address, link.a, link.b});
  if (highest_address > kMaxServers || !action.twin_groups.empty() || is_byzantine_action(action.kind))
    return false;
  switch (action.kind) {
    case ActionKind::fire:
    case ActionKind::deliver:
    case ActionKind::drop:
    case ActionKind::duplicate:
    case ActionKind::delay:
    case ActionKind::reseed:  // It would give all seeds the same delays.
      return false;
    default:
      return action.kind != ActionKind::propose || action.amount == 0;
  }
}

/// Returns whether every protocol can reach the step, and SeedRun can see that.
bool has_common_place(const ScenarioStep& step) {
  constexpr ConditionKind kKinds[] = {ConditionKind::none, ConditionKind::rest, ConditionKind::campaign,
                                      ConditionKind::new_leader, ConditionKind::configuration};
  return !step.is_off && step.side == Side::both &&
         (std::find(std::begin(kKinds), std::end(kKinds), step.when.kind) != std::end(kKinds) ||
          step.when.state.kind == StateKind::chosen || step.when.state.kind == StateKind::committed);
}

/// What a sweep takes over from a run.
struct RunDigest {
  PlacedActions actions;
  uint32_t omitted_actions = 0;
  ServerId leader = 0;        ///< Before the first fault.
  bool has_workload = false;  ///< After the last action, some client can measure downtime.
};

/// A client that stops, pauses for long, stays at one server or retries late would report its own downtime,
/// not the cluster's.
bool can_measure_downtime(const World::Client& client, const World& world) {
  constexpr TimeUs kMaxTimeoutsPerRetry = 2;
  const ClientConfig& config = client.config;
  return !client.gone && !client.on_demand && config.operations == 0 && !config.stay &&
         config.start_us <= world.now_us() &&
         std::max(config.timeout_us, config.every_us != 0 ? config.every_us : config.think_us) <=
             kMaxTimeoutsPerRetry * world.config().election_timeout_us;
}

RunDigest digest_of(const Simulation& simulation) {
  RunDigest digest{place_actions(simulation, {.keeps_script_times = true})};
  RunState state = simulation.state_at(0);
  bool moves_leader = false;  // The sweep repeats an action that may have changed the leader.
  for (const PlacedAction& placed : digest.actions) {
    if (placed.time_us < 0) break;
    while (state.world.event() < placed.after_event && simulation.replay(state)) continue;
    if (!moves_leader && (digest.leader == 0 ? !state.progress.faulted() : !state.progress.is_disturbed()))
      digest.leader = state.progress.leader();
    moves_leader |=
        placed.action().kind == ActionKind::reconfigure || placed.action().kind == ActionKind::set_priority;
    if (&placed == &digest.actions.back()) simulation.replay(state);
  }
  for (const World::Client& client : state.world.clients())
    digest.has_workload |= can_measure_downtime(client, state.world);
  remove_actions(digest.actions,
                 [](const PlacedAction& one) { return one.step.is_off && one.failure.empty(); });
  digest.omitted_actions = static_cast<uint32_t>(remove_actions(digest.actions, [](const PlacedAction& one) {
    return !has_common_place(one.step) || !fits_any_run(one.action());
  }));
  return digest;
}

/// Gives each server a client. They take turns, and retry at that server until they get an answer.
void use_standard_clients(WorldConfig& world) {
  const TimeUs timeout_us = world.election_timeout_us;
  world.clients.clear();
  for (const ServerId server : world.servers)
    world.clients.push_back({.server = server,
                             .start_us = timeout_us * std::ssize(world.clients) / std::ssize(world.servers),
                             .think_us = timeout_us,
                             .timeout_us = timeout_us,
                             .stay = true,
                             .tries = 0});
}

/// Sets the steps and the duration.
void schedule_actions(RunDigest& digest, Scenario& scenario, bool keeps_setup) {
  const TimeUs timeout_us = scenario.world.election_timeout_us;
  TimeUs last_us = kTimeoutsBeforeFaults * timeout_us, recovery_us = kTimeoutsAfterFaults * timeout_us;
  TimeUs shift_us = 0;
  if (!digest.actions.empty()) {
    // The first action hits a settled leader, whatever it has waited for.
    PlacedAction& first = digest.actions.front();
    copy_place({}, first.step);
    first.step.at_us = std::max<TimeUs>(first.time_us, 0);
    // It moves by whole timeouts, because recovery depends on where in a heartbeat round a fault falls.
    shift_us = last_us - first.step.at_us / timeout_us * timeout_us;
  }
  // The user's own clients keep the time that they had before the first action.
  if (digest.has_workload) shift_us = std::max<TimeUs>(shift_us, 0);
  for (PlacedAction& placed : digest.actions) {
    ScenarioStep& step = placed.step;
    if (step.at_us >= 0) step.at_us += shift_us;
    last_us = std::max(last_us, std::max(placed.time_us + shift_us, step.at_us));
    if (step.author != StepAuthor::setup || !keeps_setup) step.author = StepAuthor::script;
    step.after_events = 0;  // With jitter, events do not share their times.
    Action& action = step.actions.front();
    action.hold_us = 0;
    if (action.kind == ActionKind::flap) recovery_us = std::max(recovery_us, kMinFlapPhases * action.amount);
  }
  scenario.steps = script_of(digest.actions);
  scenario.duration_us = last_us + recovery_us;
}

/// Sets the protocols, and the disabled rules that any of them has.
void choose_protocols(const Simulation& simulation, std::string_view wanted, Scenario& scenario) {
  const auto has = [](const std::vector<std::string>& ids, const char* id) {
    return std::find(ids.begin(), ids.end(), id) != ids.end();
  };
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    if (!is_compared_by_default(info) &&
        !(protocol == &simulation.protocol() && kind_of(info).elects_leaders))
      continue;
    if (!check_initial_state(scenario.world, info)) continue;
    if (why_voters_differ(info, scenario.world) != nullptr && protocol != &simulation.protocol() &&
        info.id != wanted)
      continue;
    scenario.protocols.emplace_back(info.id);
    for (const SwitchInfo& rule : info.switches)
      if ((has(simulation.scenario().switches_off, rule.id) ||
           has(simulation.options().switches_off, rule.id)) &&
          !has(scenario.switches_off, rule.id))
        scenario.switches_off.emplace_back(rule.id);
  }
}

/// Returns whether SeedRun can play `scenario` with each of its protocols, as a Run would.
bool is_sweep_scenario(const Scenario& scenario) {
  for (const std::string& id : scenario.protocols)
    if (const ProtocolInfo& info = find_protocol(id)->info();
        !kind_of(info).elects_leaders || !check_initial_state(scenario.world, info))
      return false;
  for (const ScenarioStep& step : scenario.steps) {
    const bool is_timed = step.at_us >= 0 && step.when.kind == ConditionKind::none;
    if ((!is_timed && step.author == StepAuthor::none) || !has_common_place(step) ||
        step.at_us > scenario.duration_us || step.actions.empty())
      return false;
    for (const Action& action : step.actions)
      if (!fits_any_run(action) || action.hold_us != 0) return false;
  }
  return !scenario.protocols.empty() && !scenario.lesson && !scenario.right;
}

Result<SweepPlan> load_sweep(const std::string& text, uint32_t seeds, uint32_t omitted_actions) {
  Result<Scenario> scenario = load_edited_scenario(text, "experiment");
  if (!scenario) return fail(scenario.error().text);
  if (!is_sweep_scenario(*scenario))
    return fail("This scenario is not an experiment. Open it in the lab, and choose Test on all protocols.");
  return SweepPlan{std::move(*scenario), seeds, omitted_actions};
}

}  // namespace

bool is_compared_by_default(const ProtocolInfo& protocol) {
  return kind_of(protocol).elects_leaders && protocol.traits.keeps_disks &&
         servers_per_fault(protocol) == kServersPerCrash;
}

const char* why_voters_differ(const ProtocolInfo& protocol, const WorldConfig& world) {
  if (standing_learners(world) != 0 && !protocol.traits.has_learners) return "learners would vote";
  const bool has_spares = first_members(world) != set_of(world.servers);
  return has_spares && !protocol.traits.reconfigures ? "spare servers would vote" : nullptr;
}

Result<SweepPlan> plan_sweep(const Simulation& simulation, std::string_view wanted,
                             const Variation* variation) {
  RunDigest digest = digest_of(simulation);
  Scenario scenario;
  scenario.title = "Experiment";
  WorldConfig& world = scenario.world = simulation.scenario().world;
  world.roles = {};
  digest.has_workload &= variation == nullptr || !variation->needs_standard_clients();
  if (!digest.has_workload)
    remove_actions(digest.actions, [](const PlacedAction& one) {
      return one.action().kind == ActionKind::add_client || one.action().kind == ActionKind::remove_client;
    });
  if (variation != nullptr)
    if (const Result<void> varied = apply_variation(*variation, world, digest.actions); !varied)
      return fail(concat("This run cannot be varied so: ", varied.error().text, "."));
  if (!has_initial_state(world)) {
    if (contains(first_members(world), digest.leader)) world.first_leader = digest.leader;
    if (world.first_leader == 0) world.first_leader = first_of(first_members(world));
  }
  if (world.jitter_permille == 0 && world.latency.min_us == world.latency.max_us)
    world.jitter_permille = kAddedJitterPermille;
  if (!digest.has_workload) use_standard_clients(world);
  schedule_actions(digest, scenario, variation != nullptr);
  if (scenario.duration_us > kMaxScenarioDurationUs)
    return fail(concat("Testing this run would take more than ", kMaxScenarioDurationUs / 1'000'000,
                       " s of simulated time. Shorten the election timeout, the flapping or the script."));
  choose_protocols(simulation, wanted, scenario);
  const Result<std::string> text = scenario.protocols.empty()
                                       ? fail("no protocol with a log can start from its initial state")
                                       : write_loadable_scenario(scenario);
  if (!text) return fail(concat("This run cannot be tested on all protocols: ", text.error().text, "."));
  Result<SweepPlan> plan = load_sweep(*text, kDefaultSweepSeeds, digest.omitted_actions);
  if (plan) plan->is_varied = variation != nullptr;
  return plan;
}

std::string sweep_link(const SweepPlan& plan) {
  const std::string& text = plan.scenario.edited_source;
  return concat(kSweepLinkStart, plan.seeds, "/", text.size(), "/", to_base64url(text));
}

Result<SweepPlan> read_sweep_link(std::string_view link) {
  take_until(link, '#');
  take_until(link, '/');
  const uint64_t seeds = read_number(take_until(link, '/'), kMaxSweepSeeds).value_or(0);
  if (seeds == 0) return fail(concat("The link's number of seeds must be from 1 to ", kMaxSweepSeeds, "."));
  const std::optional<uint64_t> length = read_number(take_until(link, '/'), kMaxScenarioBytes);
  bool is_cut_off = false;
  const auto text = link.size() <= 2 * kMaxScenarioBytes ? from_base64url(link, &is_cut_off) : std::nullopt;
  if (!text || text->size() != length)
    return fail("The link's experiment is damaged or incomplete. Copy the whole link again.");
  return load_sweep(*text, static_cast<uint32_t>(seeds), 0);
}

}  // namespace paxoscope
