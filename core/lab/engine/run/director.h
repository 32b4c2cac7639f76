// Plays a scenario's steps: watches for conditions, says which action is due, remembers what was reached. A
// value, kept in checkpoints together with the world.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/file/scenario.h"
#include "engine/run/properties/progress.h"
#include "world/recorder.h"

namespace paxoscope {

struct RunState;

/// Returns whether a condition on the state holds; one on an event, such as "leader A", never does. A
/// condition on an operation reads the history after `position`, which it advances.
bool holds_in_state(const Condition& condition, const RunState& state, uint64_t& position);

/// Has a bit for each of a condition's simple_conditions() that an event has met.
using MetConditions = uint64_t;

/// Returns whether `condition` holds at the event that has led to `state`. The variables without a server are
/// those of `subject`, or if that is 0, of any one server.
bool holds_at_event(const Condition& condition, const RunState& state, MetConditions met,
                    ServerId subject = 0);

inline constexpr char kUnreachedPlace[] = "its place in the story never came";

/// An action of the script that was not performed.
struct SkippedStepAction {
  uint32_t step = 0;
  uint32_t action = 0;  ///< Its position in the step.
  TimeUs time_us = 0;
  uint64_t event = 0;  ///< The last event by then.
  std::string reason;  ///< It is empty if the step is switched off, or has no action.
};

class Director {
 public:
  /// `scenario` must outlive the director and its copies. Actions of the other side than `plays` are left
  /// out.
  Director(const Scenario* scenario, Side plays) : scenario_(scenario), plays_(plays) {}

  // --- what happens during an event
  bool watches(ConditionKind kind) const {
    return waits_for(kind) || waits_for_compound() ||
           (watched_ != nullptr && (watched_->kind == kind || !watched_->operands.empty()));
  }
  void saw_leader(ServerId server) { saw(ConditionKind::leader, server, 0, {}); }
  void saw_promise(ServerId server, ServerId owner) { saw(ConditionKind::promised, server, owner, {}); }
  void saw_message(std::string_view name, ServerId from, ServerId to) {
    saw(ConditionKind::message, from, to, name);
  }
  void saw_rule(std::string_view rule, ServerId server) { saw(ConditionKind::event_rule, server, 0, rule); }
  void saw_quorum_lost(ServerId server) { saw(ConditionKind::not_quorum_connected, server, 0, {}); }
  void saw_event(EventKind kind, TimeUs now_us);

  /// Also looks for the events that meet `condition`, which must outlive the director. The script is not
  /// affected.
  void also_watch(const Condition* condition) { watched_ = condition; }
  /// Returns what events have met of it since the last call.
  MetConditions take_watched_events() { return std::exchange(met_watched_, 0); }

  // --- between events
  /// Looks for what the current step says of a future, an operation, the state or the event.
  void look(const RunState& state);
  /// Finds out whether the run is at rest, if the current step waits for that or gives up then.
  void look_ahead(const RunState& state);
  /// Reaches the steps that need no action and whose time has come.
  void settle(TimeUs now_us, uint64_t event, const Progress& progress);
  /// When the script does something next: a time ≥ now_us, or < 0 while its condition does not hold.
  TimeUs due_us(TimeUs now_us, const Progress& progress) const;
  /// Returns whether the simulator's next event goes first, if both are due at `time_us`.
  bool lets_event_first(TimeUs time_us) const {
    return action_ == 0 && events_at(time_us) < current().after_events;
  }
  /// Returns how many of the simulator's events have happened at `time_us`, which must not be in the past.
  uint32_t events_at(TimeUs time_us) const { return instant_us_ == time_us ? instant_events_ : 0; }
  /// Returns whether the current step is an experiment's that only has to be passed at its time.
  bool is_silent() const { return current().author != StepAuthor::none && actions().empty(); }
  /// Passes the current step without performing its actions.
  void skip(TimeUs now_us, uint64_t event, const Progress& progress, const char* reason = "");
  /// What is due is only a moment to stand at, no action.
  bool due_is_moment() const { return actions().empty(); }
  /// The run has stood still there, in an event in which nothing happened.
  void stood_still() { ++moments_; }
  /// The action that is due.
  const Action& due_action() const { return actions()[action_]; }
  /// The due action was done by `event`, or could not be done: then `error` says why.
  void action_done(TimeUs now_us, uint64_t event, const Progress& progress, const std::string& error);

  /// The event that reached step i; steps are reached in order.
  const std::vector<uint64_t>& reached() const { return reached_; }
  /// Returns the rest of the script, after a step that waits for the present moment. Any earlier steps can be
  /// put before them. `event` is the last one. With `is_one_of_two`, the other side of the comparison skips
  /// all of them.
  std::vector<ScenarioStep> remaining_steps(TimeUs now_us, uint64_t event, const Progress& progress,
                                            bool is_one_of_two) const;
  const std::vector<SkippedStepAction>& skipped() const { return skipped_; }
  /// Actions of the script that could not be done, as sentences.
  std::vector<std::string> errors() const;
  /// Counts the events that exist only for a lesson's step to pause at.
  uint64_t moments() const { return moments_; }

 private:
  bool waits_for(ConditionKind kind) const { return !done() && !seen_ && current().when.kind == kind; }
  bool waits_for_compound() const { return !done() && !seen_ && !current().when.operands.empty(); }
  bool done() const { return reached_.size() >= scenario_->steps.size(); }
  /// Lessons pause at each step: no two of them share an event, and one that only waits gets an event at its
  /// time.
  bool paced() const { return scenario_->lesson.has_value(); }
  const ScenarioStep& current() const { return scenario_->steps[reached_.size()]; }
  bool acts_in(const ScenarioStep& step) const {
    return step.side == Side::both || step.side == plays_ || step.side == only_on(plays_);
  }
  bool skips(const ScenarioStep& step) const { return step.side >= Side::only_left && !acts_in(step); }
  const std::vector<Action>& actions() const {
    static const std::vector<Action> kNone;
    return acts_in(current()) && !current().is_off ? current().actions : kNone;
  }
  void saw(ConditionKind kind, ServerId server, ServerId other, std::string_view text);
  bool holds(const Progress& progress) const;
  TimeUs earliest_us() const;
  void reach(TimeUs now_us, uint64_t event, const Progress& progress);

  const Scenario* scenario_;
  Side plays_;
  std::vector<uint64_t> reached_;
  std::vector<SkippedStepAction> skipped_;
  uint64_t moments_ = 0;    // events at which the run only stood still
  size_t action_ = 0;       // next action of the current step
  bool seen_ = false;       // its condition was seen
  uint64_t looked_to_ = 0;  // events of the history that were looked at for it
  TimeUs reached_us_ = 0;   // when the step before was reached
  TimeUs held_us_ = -1;     // since when its condition holds, where it waits on after that
  LogIndex decided_then_ = 0;
  ElectionCounts elections_then_;
  TimeUs instant_us_ = -1;  // the time of the simulator's last event
  uint32_t instant_events_ = 0;
  std::optional<uint64_t> rest_event_;  // for the current step; UINT64_MAX: its condition holds before rest
  const Condition* watched_ = nullptr;
  MetConditions met_ = 0,
                met_watched_ = 0;  // of the current step's condition in this event, and of `watched_`
};

}  // namespace paxoscope
