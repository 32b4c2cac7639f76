// An experiment as a script that can be played many times, and one run of it.
#pragma once

#include <cstdint>
#include <optional>

#include "analysis/experiment/outcome_watch.h"
#include "analysis/story/story.h"
#include "engine/run/placed_actions.h"
#include "engine/run/quick_run.h"

namespace paxoscope {

/// It refers to no run, so questions about it change none.
struct ScriptedExperiment {
  /// Takes the actions of the script and of the user. No run of it ends before `min_end_us`.
  ScriptedExperiment(const Simulation& simulation, TimeUs min_end_us);
  /// No run of it ends before the story does, which must be a simulation's, and complete.
  explicit ScriptedExperiment(const Story& story);
  // Its runs refer to it.
  ScriptedExperiment(const ScriptedExperiment&) = delete;
  ScriptedExperiment& operator=(const ScriptedExperiment&) = delete;
  ~ScriptedExperiment();

  /// Returns the options with which a Run plays the script.
  [[nodiscard]] RunOptions run_options() const { return {protocol.info().id, seed, switches_off}; }

  const Protocol<Command>& protocol;
  uint64_t seed;
  std::vector<std::string> switches_off;
  SwitchSet switches;
  PlacedActions actions;
  /// Its steps are `actions`. Where that replays the same run, they name their messages.
  Scenario scenario;
  TimeUs min_end_us;
  Phrases phrases;
  Outcomes outcomes;
  uint64_t last_event = 0;  ///< The outcomes were known at this event.
};

/// Plays a script until its outcomes are known. It is a value, so a copy continues from the same event.
class OutcomeRun {
 public:
  /// `script` is the experiment's scenario or an edited copy. Both must outlive this object and its copies.
  OutcomeRun(const ScriptedExperiment& experiment, const Scenario& script);

  /// Plays up to `event`, and returns whether it has got there or cannot. Each event uses up some `budget`.
  bool play_to(uint64_t event, int64_t& budget);
  /// Returns the future in which the delays and timeouts come from `seed`, or for 0 this run itself. It ends
  /// as soon as `questions` are answered, which must outlive it. Without any, it plays to rest.
  [[nodiscard]] OutcomeRun future(uint32_t seed, const Outcomes& questions) const;
  /// Plays on, and returns whether the run has ended.
  bool finish(int64_t& budget);

  [[nodiscard]] const World& world() const { return run_.state().world; }
  [[nodiscard]] Outcomes outcomes() const { return watch_.outcomes(run_.state()); }
  /// Returns how many actions could not be placed or performed so far.
  [[nodiscard]] size_t failed_actions() const;

 private:
  bool play_next(int64_t& budget);

  QuickRun run_;
  OutcomeWatch watch_;
  TimeUs min_end_us_;
  const Outcomes* questions_ = nullptr;
  std::optional<uint64_t> asked_revision_;  ///< At this revision of the watch, some question was open.
};

}  // namespace paxoscope
