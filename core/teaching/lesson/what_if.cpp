#include "lesson/what_if.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "base/assert.h"
#include "base/text.h"
#include "engine/file/step_reader.h"
#include "engine/run/experiment_file.h"
#include "engine/run/played.h"
#include "engine/run/run_inputs.h"
#include "engine/run/without_healing.h"
#include "view/lookup.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// A step gives up after this many idle events, which last for many election timeouts.
constexpr uint64_t kMaxIdleEvents = 1'500;

/// Returns the scenario of `run` without whatever its script has not done by the current event.
Scenario scenario_so_far(const Run& run) {
  Scenario scenario = run.scenario();
  scenario.duration_us = kMaxScenarioDurationUs;
  const std::vector<uint64_t>& reached = run.simulation().state().director.reached();
  size_t begun = 0;  // Each action of a step is an event, so the run may stand between two of them.
  for (uint64_t event = run.event(); event > (reached.empty() ? 0 : reached.back()); --event)
    if (run.timeline().origins[event].kind == EventKind::script) ++begun;
  scenario.steps.resize(reached.size() + (begun > 0 ? 1 : 0));
  if (begun > 0 && begun < scenario.steps.back().actions.size()) scenario.steps.back().actions.resize(begun);
  return scenario;
}

std::unique_ptr<Run> copy_without_script(const Run& source) {
  RunOptions options = source.options();
  options.servers = 0;  // The scenario has that size already.
  options.right = RightSide{kNobody};
  auto created = Run::create(scenario_so_far(source), options);
  PAXO_ASSERT(created.has_value());
  Run& run = **created;
  std::vector<JournalEntry> journal = source.journal();
  while (!journal.empty() && journal.back().after_event >= source.event()) journal.pop_back();
  (void)run.load_journal(std::move(journal), JournalMismatch::truncate);
  run.seek(source.event());

  for (const ScenarioStep& step : run.scenario().steps)
    for (const Action& action : step.actions)
      if (action.slows_kind()) (void)run.perform({.kind = ActionKind::delay, .text = action.text});
  for (const ServerId traitor : servers_in(run.world().played()))
    (void)run.perform({.kind = ActionKind::play_as, .a = traitor});
  return std::move(*created);
}

/// Returns the ID of the timer that "time out" means at a server, or "" if it has none.
std::string timer_to_expire(const Run& run, ServerId id) {
  const Observation seen = run.observe({1, 1});
  const ServerView* server = server_of(seen, id);
  if (server == nullptr) return {};
  for (const TimerView& timer : server->timers)
    if (timer.kind == TimerKind::election) return timer.id;
  // A backup may start its timer only when a request is overdue, but it can suspect the leader at any time.
  if (server->role != Role::leader && run.world().protocol().info().has_timer("election")) return "election";
  return server->timers.empty() ? "" : server->timers.front().id;
}

Result<void> perform_on_side(Run& run, Action action, TimeUs at_us) {
  action = without_healing(&run, action);
  if (action.kind == ActionKind::fire && action.text.empty()) {
    action.text = timer_to_expire(run, action.a);
    const World::Host* host = run.world().host(action.a);
    if (action.text.empty() && host != nullptr && host->status == ServerStatus::up)
      return fail(
          concat("server ", server_name(run.world().config().names, action.a), " has no running timer"));
  }
  Result<void> done = run.perform(action, at_us);
  run.branches().reset();  // Looking ahead makes each action start a branch, and their number is limited.
  return done;
}

bool has_crashed(const Run& run, ServerId id) {
  const World::Host* host = run.world().host(id);
  return host != nullptr && host->status == ServerStatus::down;
}

/// Returns whether the current event sends more than heartbeats, but only to servers that it cannot reach.
bool sends_in_vain(const Run& run) {
  const std::vector<ArrowRecord>& arrows = run.timeline().arrows;  // Ascending by sent_event.
  bool sends = false;
  for (size_t i = arrows.size(); i-- > 0 && arrows[i].sent_event >= run.event();) {
    const ArrowRecord& arrow = arrows[i];
    if (arrow.sent_event != run.event() || arrow.family == MessageFamily::heartbeat) continue;
    if (!has_crashed(run, arrow.to) && run.world().link(arrow.from, arrow.to).up) return false;
    sends = true;
  }
  return sends;
}

/// Heartbeats, messages that arrive at a crashed server and a leader's futile retries are not worth
/// narrating.
bool is_worth_narrating(const Run& run) {
  const Simulation& simulation = run.simulation();
  if (simulation.has_flag(run.event(), kFlagDecided | kFlagLeader | kFlagViolation | kFlagSettled))
    return true;
  if (!simulation.has_flag(run.event(), kFlagChange)) return false;
  const OriginRecord& origin = run.timeline().origins[run.event()];
  if (origin.kind == EventKind::delivery) return !has_crashed(run, origin.server);
  const World::Host* host = run.world().host(origin.server);
  return origin.kind != EventKind::timer || host == nullptr || !host->facts.leads || !sends_in_vain(run);
}

/// Moves to the next event worth narrating. Returns false, at some later event, if there is none.
bool seek_narrated_event(Run& run) {
  for (uint64_t idle = 0; idle < kMaxIdleEvents && run.seek(run.event() + 1); ++idle)
    if (is_worth_narrating(run)) return true;
  return false;
}

}  // namespace

WhatIf::WhatIf(const Run& source) {
  runs_[0] = copy_without_script(source);
  if (source.beside() != nullptr) runs_[1] = copy_without_script(*source.beside());
  record({});
}

TimeUs WhatIf::now_us() const {
  return std::max(runs_[0]->now_us(), runs_[sides() - 1]->now_us());
}

Result<std::unique_ptr<Run>> WhatIf::as_experiment(const std::string& lesson_title) const {
  constexpr TimeUs kMinuteUs = 60'000'000;
  Result<Scenario> scenario = experiment_scenario(*runs_[0], runs_[1].get(), false);
  if (!scenario) return fail(scenario.error().text);
  const std::string change =
      changes_.empty() ? "no changes" : describe_action(changes_.front(), runs_[0]->names());
  const std::string title =
      concat("What if: ", change, changes_.size() > 1 ? ", …" : "", " (", lesson_title, ")");
  scenario->title = title.size() <= kMaxTitleBytes ? title : lesson_title;
  scenario->duration_us = std::min((now_us() / kMinuteUs + 1) * kMinuteUs, kMaxScenarioDurationUs);
  auto run = start_run(*scenario, {});
  if (!run) return run;
  (*run)->seek(event_without_pauses(*runs_[0]));
  return run;
}

void WhatIf::record(Move move) {
  for (size_t side = 0; side < sides(); ++side) move.events[side] = runs_[side]->event();
  moves_.push_back(move);
}

void WhatIf::seek_latest_move() {
  for (size_t side = 0; side < sides(); ++side) runs_[side]->seek(moves_.back().events[side]);
}

Result<void> WhatIf::act(const Action& action) {
  const TimeUs at_us = now_us();
  Move move{.is_action = true};
  Result<void> done;
  for (size_t side = 0; side < sides(); ++side) {
    done = perform_on_side(*runs_[side], action, at_us);
    move.has_news[side] = done.has_value();
  }
  if (!move.has_news[0] && !move.has_news[1]) return done;
  record(move);
  changes_.push_back(action);
  return {};
}

bool WhatIf::step() {
  return step([this](size_t side) { return seek_narrated_event(*runs_[side]); });
}

bool WhatIf::step(const std::function<bool(size_t side)>& seek_next) {
  std::array<TimeUs, 2> next_us = {INT64_MAX, INT64_MAX};
  for (size_t side = 0; side < sides(); ++side)
    if (seek_next(side)) next_us[side] = runs_[side]->now_us();
  const TimeUs first_us = std::min(next_us[0], next_us[1]);
  if (first_us == INT64_MAX) {
    seek_latest_move();
    return false;
  }
  Move move;
  for (size_t side = 0; side < sides(); ++side) {
    move.has_news[side] = next_us[side] == first_us;
    if (!move.has_news[side]) runs_[side]->seek_time(first_us);
  }
  record(move);
  return true;
}

bool WhatIf::back() {
  if (moves_.size() == 1) return false;
  if (moves_.back().is_action) {
    for (size_t side = 0; side < sides(); ++side)
      if (has_news(side)) runs_[side]->undo();
    changes_.pop_back();
  }
  moves_.pop_back();
  seek_latest_move();
  return true;
}

}  // namespace paxoscope
