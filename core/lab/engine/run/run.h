// One run of a scenario, with any protocol. The command line, the bindings and the screens all drive this
// class. The scenario, the options and the journal determine every state.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/run/branches.h"
#include "engine/run/code_trace.h"
#include "engine/run/comparison.h"
#include "engine/run/describer.h"
#include "engine/run/narration.h"
#include "engine/run/run_types.h"
#include "engine/run/simulation.h"
#include "engine/run/stepper.h"
#include "engine/run/verdicts.h"

namespace paxoscope {

/// Connects a simulation to its stepper, its branches and, in a comparison, a second run on the right. Moving
/// or acting applies to both sides. Event numbers, branches and observations are those of this run, the left
/// side.
class Run {
 public:
  /// Starts at event 0. Fails for an unknown protocol or rule.
  static Result<std::unique_ptr<Run>> create(const Scenario& scenario, const RunOptions& options);
  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  ~Run();

  // --- parts
  const Simulation& simulation() const { return simulation_; }
  const Stepper& stepper() const { return stepper_; }
  const CodeTrace& code() const { return code_; }
  Branches& branches() { return branches_; }
  const Branches& branches() const { return branches_; }
  /// Returns the right side of a comparison, or null.
  const Run* beside() const { return comparison_ ? &comparison_->right() : nullptr; }

  // --- inputs
  const Scenario& scenario() const { return simulation_.scenario(); }
  /// Returns the scenario for display, with the servers' names in its texts.
  const Scenario& named_scenario() const;
  const RunOptions& options() const { return simulation_.options(); }
  const std::vector<JournalEntry>& journal() const { return simulation_.journal(); }

  // --- moving. Stepper documents the results.
  bool step(const Stop& to) { return comparison_ ? comparison_->step(to) : stepper_.step(to); }
  bool step_back(const Stop& to) { return comparison_ ? comparison_->step_back(to) : stepper_.step_back(to); }
  bool run_until(TimeUs until_us) {
    return comparison_ ? comparison_->run_until(until_us) : stepper_.run_until(until_us);
  }
  std::optional<uint64_t> find(const Stop& stop, bool backwards) { return stepper_.find(stop, backwards); }
  bool run_to_end() { return run_until(end_us()); }
  bool seek_time(TimeUs time_us) {
    return comparison_ ? comparison_->seek_time(time_us) : stepper_.seek_time(time_us);
  }
  /// Moves to `event`, computing it if necessary, without pausing. Returns whether it moved.
  bool seek(uint64_t event);
  /// Sets the breakpoints, at which playing pauses as it does at a violation.
  void pause_at(std::vector<Stop> stops);
  /// Also pauses whenever a message begins to wait in the tray of a server that the user plays.
  void pause_at_tray(bool pauses) { stepper_.set_pauses_at_tray(pauses); }
  bool at_pause() const { return stepper_.at_breakpoint() || (comparison_ && beside()->at_pause()); }

  // --- the current event
  uint64_t event() const { return simulation_.event(); }
  TimeUs now_us() const {
    return std::max(simulation_.now_us(), comparison_ ? beside()->simulation_.now_us() : 0);
  }
  TimeUs end_us() const { return scenario().duration_us; }
  const World& world() const { return simulation_.state().world; }
  uint64_t state_hash() const { return world().state_hash(); }
  /// Returns what the scenario calls A, B, C…, including the spare servers that have started.
  const std::vector<std::string>& names() const { return world().config().names; }
  Observation observe(const LogWindow& window) const { return observe(window, names()); }
  /// Describes the current event with other names for the servers. Without any, they have their letters.
  Observation observe(const LogWindow& window, const std::vector<std::string>& names) const {
    return describer_.observe(window, names);
  }
  /// Returns the event of that observation, without the cost of describing every message in flight.
  EventView describe_event(const std::vector<std::string>& names) const { return describer_.event(names); }
  const Timeline& timeline() const { return simulation_.timeline(); }
  /// Returns the violations found so far on both sides, the left side's first.
  std::vector<Violation> violations() const { return violations(names()); }
  std::vector<Violation> violations(const std::vector<std::string>& names) const;
  bool violated() const {
    return simulation_.state().checker.violated() || (comparison_ && beside()->violated());
  }
  std::vector<LessonStep> lesson() const { return narrated_steps(*this); }
  std::vector<ExpectationResult> expectations() const { return expectation_results(*this); }

  // --- acting
  /// Lets time pass until `at_us`, but not beyond the next event, and performs `action`. An earlier time
  /// means now. In the past, this starts a branch.
  Result<void> perform(const Action& action, TimeUs at_us = -1);
  /// Performs `action` now, as a part of the same choice as the action that has just been performed.
  Result<void> perform_with_previous(const Action& action) { return branches_.perform_with_previous(action); }
  bool can_undo() const { return branches_.can_undo(); }
  bool undo() { return branches_.undo(); }
  /// Replaces all branches with `journal`, and restarts at event 0. An error changes nothing.
  Result<void> load_journal(std::vector<JournalEntry> journal,
                            JournalMismatch mismatch = JournalMismatch::fail);
  /// Repeats the actions of `source`'s current branch in this run, which must be fresh, each at the same
  /// simulated time, and then moves to `source`'s present time. The runs may differ in protocol and size.
  /// Returns the actions that could not be applied here. `source` is computed up to its last action but stays
  /// where it is.
  std::vector<SkippedAction> replay_actions_of(Run& source);
  /// Replays the run up to the present time on a new branch called `name`, with `switches_off` in place of
  /// options().switches_off. Returns the actions that could not be repeated. An error changes nothing.
  Result<std::vector<SkippedAction>> branch_with_rules(std::vector<std::string> switches_off,
                                                       std::string_view name);

  /// Doubles the scenario's duration on both sides, up to the limit, and stays at the current event.
  Result<void> extend();

  // --- comparing
  /// Puts another run of the scenario on the right, at the same time and with the same actions.
  Result<void> stand_beside(const RightSide& right);
  /// Requires a right side.
  void seek_sides(const ComparedMoment& moment) { comparison_->seek(moment); }
  /// Returns the actions that one side has not performed: those of an experiment, and an ordinary script's so far.
  std::vector<SkippedAction> skipped_actions(bool on_right) const;
  void stand_alone() { comparison_.reset(); }

 private:
  friend class Comparison;  // It moves its right side through stepper_.

  Run(const Protocol<Command>& protocol, Scenario scenario, RunOptions options);

  Simulation simulation_;
  CodeTrace code_;
  Stepper stepper_;
  Describer describer_;
  Branches branches_;
  std::optional<Comparison> comparison_;
  mutable std::optional<Scenario> named_scenario_;  ///< Made on first use, because most runs are never shown.
};

/// Protocol ids that `Run::create` accepts, in display order.
std::vector<std::string> known_protocols();

}  // namespace paxoscope
