#include "engine/run/experiment_script.h"

#include <algorithm>
#include <utility>

#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"

namespace paxoscope {
namespace {

bool follows_previous(const ScenarioStep& step) {
  return step.when.kind == ConditionKind::none && step.at_us < 0;
}

}  // namespace

bool sets_stage(const Scenario& scenario, size_t position) {
  const ScenarioStep& step = scenario.steps[position];
  if (step.author != StepAuthor::none) return step.author == StepAuthor::setup;
  return scenario.topic == kDemonstrationTopic && step.at_us >= 0 && step.at_us < kDemonstrationStartUs &&
         step.actions.size() == 1 && step.actions[0].kind == ActionKind::propose;
}

TimeUs stage_end_us(const Scenario& scenario) {
  size_t first = 0;
  while (first < scenario.steps.size() && sets_stage(scenario, first)) ++first;
  if (first == 0) return scenario.topic == kDemonstrationTopic ? kDemonstrationStartUs : 0;
  const TimeUs next_us = first < scenario.steps.size() ? scenario.steps[first].at_us : -1;
  return next_us >= 0 ? next_us : std::max(scenario.steps[first - 1].at_us + 1, kDemonstrationStartUs);
}

bool has_steps_by(const Scenario& scenario, StepAuthor author) {
  return std::any_of(scenario.steps.begin(), scenario.steps.end(),
                     [&](const ScenarioStep& step) { return step.author == author; });
}

bool has_sided_steps(const Scenario& scenario) {
  return std::any_of(scenario.steps.begin(), scenario.steps.end(),
                     [](const ScenarioStep& step) { return step.side != Side::both; });
}

bool is_narrated(const Scenario& scenario, bool counts_remarks) {
  return (!scenario.steps.empty() && !scenario.expectations.empty()) ||
         std::any_of(scenario.steps.begin(), scenario.steps.end(), [&](const ScenarioStep& step) {
           return !step.question.words.empty() || (counts_remarks && !step.title.empty());
         });
}

void copy_place(const ScenarioStep& from, ScenarioStep& to) {
  to.at_us = from.at_us;
  to.after_us = from.after_us;
  to.when = from.when;
  to.then_us = from.then_us;
  to.after_events = from.after_events;
}

void remove_action(PlacedActions& actions, size_t position) {
  const TimeUs removed_us = actions[position].time_us;
  const ScenarioStep removed = std::move(actions[position].step);
  actions.erase(actions.begin() + static_cast<ptrdiff_t>(position));
  if (position == actions.size()) return;
  ScenarioStep& next = actions[position].step;
  if (next.when.kind == ConditionKind::state && !removed.actions.empty() &&
      removed.actions[0].text == next.when.state.text && actions[position].failure.empty()) {
    next.when = {};
    next.then_us = -1;
    next.after_us = actions[position].time_us - removed_us;
  }
  if (next.when.kind == ConditionKind::rest && next.after_us >= 0) {
    next.after_us += std::max({removed.at_us, removed.after_us, removed.then_us, TimeUs{0}});
    if (removed.at_us >= 0) next.at_us = std::exchange(next.after_us, -1);
  }
  if (!follows_previous(next)) return;
  const TimeUs delay_us = next.after_us;
  const uint32_t after_events = next.after_events;
  copy_place(removed, next);
  if (delay_us <= 0) return;
  TimeUs& time_us = next.at_us >= 0 ? next.at_us : next.after_us >= 0 ? next.after_us : next.then_us;
  time_us = std::max<TimeUs>(time_us, 0) + delay_us;
  next.after_events = after_events;
}

size_t remove_actions(PlacedActions& actions, bool (*is_removed)(const PlacedAction&)) {
  const size_t count = actions.size();
  for (size_t position = 0; position < actions.size();)
    is_removed(actions[position]) ? remove_action(actions, position) : void(++position);
  return count - actions.size();
}

void name_messages(PlacedActions& actions, size_t first) {
  for (size_t position = first; position < actions.size(); ++position)
    if (PlacedAction& placed = actions[position]; !placed.portable.empty())
      placed.step.actions = std::exchange(placed.portable, {});
}

void keep_links_cut(PlacedActions& actions) {
  bool may_be_cut = false;
  for (PlacedAction& placed : actions) {
    if (placed.step.actions.empty() || placed.step.is_off) continue;
    if (may_be_cut && placed.cut) placed.step.actions = {*std::exchange(placed.cut, {})};
    for (const Action& action : placed.step.actions) {
      const ActionKind kind = action.kind;
      if (kind == ActionKind::heal_all) may_be_cut = false;
      may_be_cut |= kind == ActionKind::cut || kind == ActionKind::isolate || kind == ActionKind::only ||
                    kind == ActionKind::partition;
    }
  }
}

TimeUs usual_latency_us(const WorldConfig& world) {
  return std::max<TimeUs>((world.latency.min_us + world.latency.max_us) / 2, 1);
}

void set_usual_latency(WorldConfig& world, TimeUs latency_us) {
  const TimeUs spread_us = std::min(
      (world.latency.max_us - world.latency.min_us) / 2 * latency_us / usual_latency_us(world), latency_us);
  world.latency = {latency_us - spread_us, latency_us + spread_us};
}

void set_election_timeout(WorldConfig& world, TimeUs timeout_us) {
  const TimeUs before_us = std::exchange(world.election_timeout_us, timeout_us);
  world.heartbeat_us = world.heartbeat_us * timeout_us / before_us;
  for (ServerSettings& server : world.server_settings)
    server.election_timeout_us = server.election_timeout_us * timeout_us / before_us;
}

void adapt_actions(PlacedActions& actions, const WorldConfig& before, const WorldConfig& after) {
  constexpr TimeUs kMaxMessageDelays = 6;
  name_messages(actions, 0);
  const TimeUs latency_us = usual_latency_us(before);
  ServerSet servers = set_of(after.servers);
  for (PlacedAction& placed : actions) {
    ScenarioStep& step = placed.step;
    for (TimeUs* delay_us : {&step.after_us, &step.then_us}) {
      if (*delay_us <= 0) continue;
      const bool is_paced_by_messages = step.when.kind != ConditionKind::rest &&
                                        *delay_us <= kMaxMessageDelays * latency_us &&
                                        *delay_us < before.election_timeout_us;
      *delay_us = is_paced_by_messages ? *delay_us * usual_latency_us(after) / latency_us
                                       : *delay_us * after.election_timeout_us / before.election_timeout_us;
    }
    for (Action& action : step.actions) {
      if (action.kind == ActionKind::add_spare) servers |= server_bit(action.a);
      if (Action restricted = action; restrict_action(restricted, servers)) action = std::move(restricted);
    }
  }
}

std::vector<ScenarioStep> script_of(std::span<const PlacedAction> actions) {
  std::vector<ScenarioStep> steps;
  for (const PlacedAction& placed : actions) {
    const ScenarioStep& step = placed.step;
    ScenarioStep* last = steps.empty() ? nullptr : &steps.back();
    if (last == nullptr || !follows_previous(step) || step.after_us > 0 || step.after_events > 0 ||
        last->author != step.author || last->is_off != step.is_off || last->side != step.side ||
        !last->title.empty() || last->actions.size() + step.actions.size() > kMaxStepActions) {
      steps.push_back(step);
      continue;
    }
    last->actions.insert(last->actions.end(), step.actions.begin(), step.actions.end());
    last->title = step.title;
    last->text = step.text;
  }
  return steps;
}

Result<Scenario> with_script(Scenario scenario, std::span<const PlacedAction> actions) {
  // A step may wait this long for its condition, and the cluster gets as long to recover after the last.
  constexpr TimeUs kTimeoutsPerWait = 10;
  scenario.steps = script_of(actions);
  scenario.lesson.reset();
  scenario.expectations.clear();
  const TimeUs wait_us = kTimeoutsPerWait * scenario.world.election_timeout_us;
  TimeUs end_us = 0;
  for (const ScenarioStep& step : scenario.steps) {
    end_us = std::max(step.at_us, end_us + std::max({step.after_us, step.then_us, TimeUs{0}}));
    if (step.when.kind != ConditionKind::none) end_us += wait_us / 2;
  }
  scenario.duration_us = std::clamp(end_us + wait_us, scenario.duration_us, kMaxScenarioDurationUs);
  return write_loadable_scenario(scenario).and_then(
      [&](const std::string& source) { return load_edited_scenario(source, scenario.id); });
}

}  // namespace paxoscope
