#include "engine/run/placed_actions.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "engine/run/portable_action.h"
#include "engine/run/rest_outlook.h"
#include "engine/run/without_healing.h"

namespace paxoscope {
namespace {

/// A moment between two events, as far as the director distinguishes them.
struct PlaceMoment {
  uint64_t event = 0;
  TimeUs time_us = 0;
  uint32_t instant_events = 0;  ///< How many of the simulator's events have happened at that time.
  ElectionCounts elections;

  static PlaceMoment of(const RunState& state) {
    const TimeUs now_us = state.world.now_us();
    return {state.world.event(), now_us, state.director.events_at(now_us), state.progress.elections()};
  }
  /// Returns a later moment before the next event.
  [[nodiscard]] PlaceMoment at(TimeUs later_us) const {
    return {event, later_us, later_us == time_us ? instant_events : 0, elections};
  }
};

/// Follows a run, and keeps the latest event that a condition can name in every protocol.
class LandmarkFinder {
 public:
  /// Counts elections from `since`. `write` is the latest command that was proposed, or empty.
  LandmarkFinder(const RunState& start, const ElectionCounts& since, const std::string& write)
      : since_(since), seen_(since), configuration_(start.progress.configuration(0)) {
    for (const char* verb : {"chosen ", "committed "})
      if (const Result<Condition> claim = parse_condition(verb + write);
          claim && claim->kind == ConditionKind::state && !holds(claim->state, start))
        claims_.push_back(*claim);
    observe(start);
  }

  void observe(const RunState& state) {
    const auto mark = [&](ConditionKind kind, uint64_t value) {
      when = {};
      when.kind = kind;
      when.value = value;
      moment = PlaceMoment::of(state);
    };
    std::erase_if(claims_, [&](const Condition& claim) {
      if (!holds(claim.state, state)) return false;
      when = claim;
      moment = PlaceMoment::of(state);
      return true;
    });
    const ElectionCounts& now = state.progress.elections();
    if (now.campaigns != seen_.campaigns) mark(ConditionKind::campaign, now.campaigns - since_.campaigns);
    if (now.takeovers != seen_.takeovers) mark(ConditionKind::new_leader, now.takeovers - since_.takeovers);
    seen_ = now;
    if (state.progress.configuration(0) <= std::max<ConfigurationId>(configuration_, 1)) return;
    configuration_ = state.progress.configuration(0);
    mark(ConditionKind::configuration, configuration_);
  }

  Condition when;  ///< Its kind is `none` until there has been such an event.
  PlaceMoment moment;

 private:
  ElectionCounts since_;
  ElectionCounts seen_;
  ConfigurationId configuration_;
  std::vector<Condition> claims_;
};

class ActionPlacer final : private Recorder {
 public:
  ActionPlacer(const Simulation& simulation, const PlacingOptions& options)
      : simulation_(simulation),
        script_(simulation.scenario().steps),
        options_(options),
        insertion_(options.insertion),
        state_(simulation.state_at(0)),
        base_(state_) {}

  PlacedActions place() {
    add_passed_steps(PlaceMoment::of(state_), UINT64_MAX);
    do {
      if (insertion_ && insertion_->after_event <= state_.world.event()) insert();
    } while (awaits_action() && play_event());
    add_unreached_steps();
    size_t number = 0;
    for (PlacedAction& placed : actions_)
      if (placed.is_listed()) placed.number = ++number;
    return std::move(actions_);
  }

 private:
  /// An action's position in the script.
  using ScriptPosition = std::pair<size_t, size_t>;

  void event_begins(const EventInfo& info) override {
    info_ = info;
    acting_step_ = state_.director.reached().size();
  }

  [[nodiscard]] const JournalEntry* next_entry() const {
    return user_actions_ < simulation_.journal().size() ? &simulation_.journal()[user_actions_] : nullptr;
  }
  bool awaits_action() {
    return insertion_ || next_entry() != nullptr ||
           (state_.director.reached().size() < script_.size() &&
            next_due_us(state_) <= simulation_.scenario().duration_us);
  }

  [[nodiscard]] std::vector<Action> named_messages(const Action& action) const {
    std::vector<Action> named;
    if (action.message_id == 0) return named;
    std::vector<uint64_t> ids = action.more_messages;
    ids.insert(ids.begin(), action.message_id);
    for (const uint64_t id : ids)
      if (const World::Flight* flight = state_.world.flight(id))
        named.push_back(resolve_portable(
            state_.world, make_portable(action, type_of(state_.world.protocol().label(flight->message)),
                                        flight->info.from, flight->info.to)));
    return named;
  }

  bool play_event() {
    const PlaceMoment before = PlaceMoment::of(state_);
    const JournalEntry* entry = next_entry();
    const Director& director = state_.director;
    const Action* due = nullptr;
    if (entry != nullptr && entry->after_event <= before.event) {
      due = &entry->action;
      ++user_actions_;
    } else if (director.due_us(before.time_us, state_.progress) >= 0 && !director.due_is_moment()) {
      due = &director.due_action();
    }
    std::vector<Action> portable = due != nullptr ? named_messages(*due) : std::vector<Action>();
    std::optional<Action> cut;
    if (due != nullptr && !heals_within_group(state_.world, *due))
      cut = cut_between_groups(state_.world, *due);
    const size_t count = actions_.size();
    const std::optional<PlayedEvent> played = simulation_.replay_onwards(state_, *this);
    add_passed_steps(before, before.event);
    if (!played) return false;
    if (!played->is_action) {
      ++simulated_;
    } else if (!played->is_pause) {
      const PlaceMoment moment = before.at(info_.time_us - info_.action.hold_us);
      if (info_.kind == EventKind::script)
        add_scripted({acting_step_, acting_step_ == next_.first ? next_.second : 0}, moment);
      else
        add_users(info_.action, moment);
      PlacedAction& placed = actions_.back();
      placed.portable = std::move(portable);
      if (placed.step.author == StepAuthor::user && placed.action().kind == ActionKind::partition)
        placed.cut = std::move(cut);
    }
    add_passed_steps(PlaceMoment::of(state_), UINT64_MAX);
    if (actions_.size() != count) rebase();
    return true;
  }

  void insert() {
    const TimeUs time_us = std::max(insertion_->at_us, state_.world.now_us());
    Director& director = state_.director;
    for (TimeUs due_us = 0; (due_us = director.due_us(state_.world.now_us(), state_.progress)) >= 0 &&
                            due_us <= time_us && director.is_silent();)
      director.skip(due_us, state_.world.event(), state_.progress);
    add_passed_steps(PlaceMoment::of(state_), UINT64_MAX);
    add_users(insertion_->action, PlaceMoment::of(state_).at(time_us));
    actions_.back().portable = named_messages(insertion_->action);
    insertion_.reset();
    rebase();
  }

  /// Adds what the director has passed without an event by `last_event`, at or after `since`.
  void add_passed_steps(const PlaceMoment& since, uint64_t last_event) {
    const std::vector<SkippedStepAction>& skipped = state_.director.skipped();
    for (; skipped_ < skipped.size() && skipped[skipped_].event <= last_event; ++skipped_) {
      const SkippedStepAction& one = skipped[skipped_];
      const ScriptPosition position{one.step, one.action};
      if (!has_actions(script_[one.step]) && (!options_.keeps_remarks || one.action > 0)) continue;
      // An action that a server has refused is an event, and so has been added.
      if (position >= next_) add_scripted(position, since.at(one.time_us));
      actions_.back().failure = one.reason;
    }
    if (last_event != UINT64_MAX || !options_.keeps_remarks) return;
    for (size_t step = next_.first; step < state_.director.reached().size(); ++step)
      if (!has_actions(script_[step]) && !script_[step].title.empty()) add_scripted({step, 0}, since);
  }

  void add_unreached_steps() {
    for (size_t step = std::max(next_.first, state_.director.reached().size()); step < script_.size();
         ++step) {
      const ScenarioStep& written = script_[step];
      for (size_t i = step == next_.first ? next_.second : 0;
           has_actions(written) && i < written.actions.size(); ++i) {
        PlacedAction& placed =
            actions_.emplace_back(PlacedAction{written_place({step, i}), state_.world.event()});
        fill(placed.step, {step, i});
        placed.step.is_off |= written.author == StepAuthor::none;
        if (!written.is_off) placed.failure = kUnreachedPlace;
      }
    }
  }

  [[nodiscard]] bool has_actions(const ScenarioStep& step) const {
    const Side side = simulation_.options().plays;
    return !step.actions.empty() &&
           (step.side == Side::both || step.side == side || step.side == only_on(side));
  }

  [[nodiscard]] ScenarioStep written_place(ScriptPosition position) const {
    ScenarioStep place;
    place.after_us = 0;
    if (position.second == 0) copy_place(script_[position.first], place);
    return place;
  }

  /// Gives `step` all but the place of the script's action.
  void fill(ScenarioStep& step, ScriptPosition position) const {
    const ScenarioStep& written = script_[position.first];
    if (has_actions(written)) step.actions = {written.actions[position.second]};
    step.is_off = written.is_off;
    step.author = sets_stage(simulation_.scenario(), position.first)
                      ? StepAuthor::setup
                      : std::max(written.author, StepAuthor::script);
    if (!options_.keeps_remarks || position.second + step.actions.size() < written.actions.size()) return;
    step.title = written.title;
    step.text = written.text;
  }

  void add_scripted(ScriptPosition position, const PlaceMoment& moment) {
    const ScenarioStep& written = script_[position.first];
    const bool is_timed = written.when.kind == ConditionKind::none;
    const bool is_place = written.author != StepAuthor::none ||
                          sets_stage(simulation_.scenario(), position.first) ||
                          (is_timed && options_.keeps_script_times);
    const bool has_same_base =
        (follows_script_ && position == next_) || (is_timed && written.at_us >= 0 && position.second == 0);
    // Nothing but its condition says where an action belongs whose place the run has not reached.
    const bool is_passed_over = skipped_ < state_.director.skipped().size() && !is_timed &&
                                written.author != StepAuthor::none && position.second == 0 &&
                                state_.director.skipped()[skipped_].step == position.first;
    ScenarioStep step =
        (is_place && has_same_base) || is_passed_over ? written_place(position) : find_place(moment);
    fill(step, position);
    add(std::move(step), moment);
    follows_script_ = true;
    next_ = has_actions(written) && position.second + 1 < written.actions.size()
                ? ScriptPosition{position.first, position.second + 1}
                : ScriptPosition{position.first + 1, 0};
  }

  void add_users(const Action& action, const PlaceMoment& moment) {
    ScenarioStep step = find_place(moment);
    step.actions = {action};
    step.author = StepAuthor::user;
    add(std::move(step), moment);
    follows_script_ = false;
  }

  void add(ScenarioStep step, const PlaceMoment& moment) {
    if (!step.actions.empty() && !step.is_off && step.actions[0].kind == ActionKind::propose)
      write_ = step.actions[0].text;
    has_begun_ |= step.author != StepAuthor::setup;
    actions_.push_back({std::move(step), moment.event, moment.time_us});
    actions_.back().pauses = state_.director.moments();
    previous_ = moment;
    simulated_by_previous_ = simulated_;
  }

  void rebase() {
    base_ = RunState(state_);
    simulated_by_base_ = simulated_;
  }

  [[nodiscard]] ScenarioStep find_place(const PlaceMoment& moment) const {
    // Further campaigns in a cluster that is otherwise at rest are only the same failure again.
    constexpr uint64_t kMaxFailedCampaigns = 3;
    ScenarioStep place;
    place.after_events = moment.instant_events;
    if (has_begun_)
      place.after_us = moment.time_us - previous_.time_us;
    else
      place.at_us = moment.time_us;
    if (simulated_ == simulated_by_previous_) {
      if (place.after_us == 0) place.after_events = 0;
      return place;
    }
    // Nobody has acted since `base_`, so the trial repeats the run up to `last_event`.
    const uint64_t last_event = base_.world.event() + simulated_ - simulated_by_base_;
    LandmarkFinder landmark(base_, previous_.elections, write_);
    const uint64_t rest_event = find_rest_event(base_, [&](const RunState& trial) {
      if (trial.world.event() <= last_event) landmark.observe(trial);
      return true;
    });
    const TimeUs delay_us = moment.time_us - landmark.moment.time_us;
    const bool is_in_campaign =
        landmark.when.kind == ConditionKind::campaign && landmark.moment.event > rest_event &&
        landmark.when.value <= kMaxFailedCampaigns && delay_us < 2 * base_.world.config().latency.max_us;
    if (rest_event <= last_event && !is_in_campaign) {
      place.when.kind = ConditionKind::rest;
    } else if (landmark.when.kind != ConditionKind::none) {
      place.at_us = place.after_us = -1;
      place.when = landmark.when;
      if (delay_us > 0) place.then_us = delay_us;
      if (delay_us == 0 && landmark.moment.event == last_event) place.after_events = 0;
    }
    return place;
  }

  const Simulation& simulation_;
  const std::vector<ScenarioStep>& script_;
  const PlacingOptions& options_;
  std::optional<JournalEntry> insertion_;
  RunState state_;
  PlacedActions actions_;

  EventInfo info_;  ///< Of the latest event.
  size_t acting_step_ = 0;
  size_t user_actions_ = 0;
  size_t skipped_ = 0;
  ScriptPosition next_;
  uint64_t simulated_ = 0;  ///< Counts the events that are not actions.

  // The latest of `actions_`, and the state after the event with which it was added.
  PlaceMoment previous_;
  uint64_t simulated_by_previous_ = 0;
  RunState base_;
  uint64_t simulated_by_base_ = 0;
  bool follows_script_ = true;  ///< It is the script's, or there is none.
  bool has_begun_ = false;      ///< Some action does more than set the stage.
  std::string write_;
};

}  // namespace

PlacedActions place_actions(const Simulation& simulation, const PlacingOptions& options) {
  return ActionPlacer(simulation, options).place();
}

size_t inserted_position(const PlacedActions& actions, const JournalEntry& insertion) {
  return static_cast<size_t>(std::find_if(actions.begin(), actions.end(),
                                          [&](const PlacedAction& one) {
                                            return one.step.author == StepAuthor::user && !one.step.is_off &&
                                                   one.failure.empty() &&
                                                   one.after_event >= insertion.after_event;
                                          }) -
                             actions.begin());
}

}  // namespace paxoscope
