// Follows a run that nobody watches, and finds its outcomes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/account/availability_record.h"
#include "analysis/experiment/outcomes.h"
#include "engine/run/run_state.h"

namespace paxoscope {

/// A value: a copy continues from the same event. It must be the listener of every action.
class OutcomeWatch final : public Recorder {
 public:
  /// `state` is at event 0 of `script`. The actions that only set the stage have no outcomes.
  OutcomeWatch(const RunState& state, const Scenario& script);

  void event_begins(const EventInfo& info) override;
  /// Takes in the event that has just been played.
  void observe(const RunState& state);

  /// Returns whether the run has come to rest if nobody acts any more, or else never will.
  [[nodiscard]] bool has_ended(const World& world) const;
  /// Returns whether no server's role or log has changed for several timeouts.
  [[nodiscard]] bool is_calm(const World& world) const;
  /// Returns whether nothing that may still happen can change the answer to `question`.
  [[nodiscard]] bool has_answer(const RunState& state, const StoryOutcome& question) const;
  /// Changes whenever has_answer() may have.
  [[nodiscard]] uint64_t revision() const { return revision_; }
  /// Returns what has become of each proposal and change of members, who leads, and for how long no leader
  /// could decide. Safety is listed only if it is violated.
  [[nodiscard]] Outcomes outcomes(const RunState& state) const;

 private:
  /// What identifies one of `outcomes_` within this run.
  struct Source {
    uint32_t proposal = 0;              ///< The command's number.
    uint64_t future = 0;                ///< Its position in the FutureTable.
    ConfigurationId configuration = 0;  ///< For a change: the settled one when it was requested.
  };
  struct Server {
    bool is_running = false;
    bool is_broken = false;
    Epoch promised;
    Epoch leads;
    ConfigurationId runs = 0;
    Standing standing = {};
    LogIndex decided = 0;
    LogIndex length = 0;
  };

  void add(StoryOutcome outcome, const Source& source);
  void observe_action(const World& world, const Action& action);
  void observe_server(const RunState& state, size_t position, bool is_action);
  void settle(StoryOutcome& outcome, StoryOutcome::Answer answer, int64_t value = 0);
  void settle_futures(const World& world);
  void settle_changes(const World& world);

  size_t setup_steps_ = 0;
  bool is_stage_set_ = false;  ///< It was, before the current event.
  Outcomes outcomes_;
  std::vector<Source> sources_;  ///< One for each of `outcomes_`.
  std::vector<Server> servers_;  ///< By position in World::hosts().
  AvailabilityRecord availability_;
  std::optional<Action> action_;  ///< The one that the current event performs.
  uint64_t futures_made_ = 0;
  uint64_t futures_settled_ = 0;
  uint64_t revision_ = 0;
  TimeUs period_us_ = 0;
  TimeUs changed_us_ = 0;  ///< When a server's role or log last changed.
  TimeUs acted_us_ = 0;
  uint64_t acted_event_ = 0;
  bool has_clients_ = false;
  bool has_flapping_link_ = false;
  bool has_had_change_ = false;
  bool can_elect_ = true;  ///< Some server reaches a quorum.
  bool is_violated_ = false;
};

}  // namespace paxoscope
