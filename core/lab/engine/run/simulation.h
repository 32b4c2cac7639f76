// One side of a run: its inputs, the events computed from them, and a position among those events.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/checkpoints.h"
#include "engine/run/event_loop.h"
#include "explore/situation.h"

namespace paxoscope {

/// What loading a journal does with an action that is impossible where it stands.
enum class JournalMismatch : uint8_t {
  fail,      ///< The journal is rejected.
  truncate,  ///< The journal ends before that action.
};

/// Returns the rules that `scenario` and `switches_off` disable. An unknown name in `switches_off` is an
/// error. One in the scenario is skipped, because it may belong to another of the scenario's protocols.
Result<SwitchSet> disabled_rules(const ProtocolInfo& protocol, const Scenario& scenario,
                                 const std::vector<std::string>& switches_off);

/// Events 0 to last_event() have been computed, and are on the timeline. The state at any of them is replayed
/// from a checkpoint, so the scenario, the options and the journal must determine it.
class Simulation {
 public:
  /// Starts at event 0. disabled_rules() must accept `options.switches_off`.
  Simulation(const Protocol<Command>& protocol, Scenario scenario, RunOptions options);
  // Every state points to scenario_.
  Simulation(const Simulation&) = delete;
  Simulation& operator=(const Simulation&) = delete;

  // --- inputs
  [[nodiscard]] const Protocol<Command>& protocol() const { return protocol_; }
  [[nodiscard]] const Scenario& scenario() const { return scenario_; }
  [[nodiscard]] const RunOptions& options() const { return options_; }
  /// Returns the user's actions, strictly ascending by event.
  [[nodiscard]] const std::vector<JournalEntry>& journal() const { return journal_; }

  // --- the current event
  [[nodiscard]] const RunState& state() const { return state_; }
  [[nodiscard]] uint64_t event() const { return state_.world.event(); }
  [[nodiscard]] TimeUs now_us() const { return state_.world.now_us(); }
  /// Returns a copy of the current state, from which a search can start.
  [[nodiscard]] Situation situation() const { return {state_.world, state_.checker, state_.chosen}; }
  /// Returns whether the scenario has been played to its end, and this is its last event.
  [[nodiscard]] bool at_end() const;

  // --- the computed events
  [[nodiscard]] uint64_t last_event() const { return flags_.size() - 1; }
  [[nodiscard]] const RunState& last_state() const { return tip_ ? *tip_ : state_; }
  [[nodiscard]] const Timeline& timeline() const { return timeline_.timeline(); }
  /// Returns whether a computed event has any of the EventFlag bits in `mask`.
  [[nodiscard]] bool has_flag(uint64_t event, uint8_t mask) const { return (flags_[event] & mask) != 0; }
  /// Returns where a computed event happened, or 0. For a message delivered by hand, that is its receiver.
  [[nodiscard]] ServerId actor_at(uint64_t event) const { return actors_[event]; }
  /// Returns a number that changes whenever computed events are discarded. Anything cached about an event is
  /// valid for one revision.
  [[nodiscard]] uint64_t revision() const { return revision_; }

  // --- moving
  /// Moves to a computed event.
  void go_to(uint64_t event);
  /// Moves to `event`, computing it if necessary, or to the last event if the run ends earlier.
  void seek(uint64_t event);
  /// Computes one event and moves to it; the position must be last_event(). Returns false at the end of the
  /// run. `keep_previous` spends a copy of the state to spare previous_state() a replay.
  bool advance(bool keep_previous = false);
  /// Returns whether another event begins by `time_us`. The position must be last_event().
  bool is_event_due(TimeUs time_us);
  /// Computes the run up to its last action, so that every action has a time. The position does not change.
  void compute_journal();

  // --- replaying on copies
  [[nodiscard]] RunState state_at(uint64_t event) const;
  /// Returns the state before the current event, which must not be event 0. It is valid until the next move.
  [[nodiscard]] const RunState& previous_state() const;
  /// Plays the next event on `copy`, a state of this simulation. Returns false at the end of the run.
  bool replay(RunState& copy, EventParts* parts = nullptr) const;
  /// Does the same, and returns what kind of event it was. It continues after the scenario's end, as it would
  /// after extend_to() with the longest duration.
  std::optional<PlayedEvent> replay_onwards(RunState& copy, Recorder& listener) const;
  /// Executes the current event again on a copy, and calls `before` immediately before it.
  void repeat_event(const std::function<void()>& before) const;
  /// Returns what the script and the user did in the computed events, in order.
  [[nodiscard]] std::vector<PerformedAction> performed_actions() const;

  // --- changing the inputs
  /// Returns why `entry` cannot be performed at the current event, if it cannot.
  [[nodiscard]] Result<void> check_action(const JournalEntry& entry) const;
  /// Discards the events and actions after the current event, and performs `entry`, which check_action() must
  /// accept.
  void append_action(const JournalEntry& entry);
  /// Adopts `journal`, computes it up to `compute_to`, and moves to `event`. The events that both journals
  /// share are kept.
  void switch_journal(std::vector<JournalEntry> journal, uint64_t compute_to, uint64_t event);
  /// Validates a journal from outside, adopts it, and restarts at event 0. An error changes nothing.
  Result<void> load_journal(std::vector<JournalEntry> journal, JournalMismatch mismatch);
  /// Restarts with an empty journal if `switches_off`, which must be valid, differs from the current rules.
  void switch_rules(const std::vector<std::string>& switches_off);
  /// Makes the scenario last until `duration_us`, which must be later. `source` is its new text. The position
  /// does not change.
  void extend_to(TimeUs duration_us, std::string source);

 private:
  [[nodiscard]] RunState initial_state() const;
  /// Computes event 0 from `state_`, which must be initial_state(), and discards everything else.
  void start();
  /// Discards the events after the current one.
  void truncate();
  /// Computes one more event. The position follows if it was last_event().
  bool extend();
  std::optional<PlayedEvent> play(RunState& state, const EventSinks& sinks, TimeUs end_us) const;
  [[nodiscard]] const JournalEntry* entry_after(uint64_t event) const;
  [[nodiscard]] Result<void> try_action(RunState trial, const JournalEntry& entry) const;

  const Protocol<Command>& protocol_;
  Scenario scenario_;
  RunOptions options_;
  std::vector<JournalEntry> journal_;

  RunState state_;
  std::optional<RunState> tip_;  ///< The state at last_event(), exactly when the position is earlier.
  mutable std::optional<RunState> previous_;  ///< The state before a recent event.
  bool ended_ = false;                        ///< No event follows last_event().
  std::vector<uint8_t> flags_;                ///< The EventFlag bits of each computed event.
  std::vector<ServerId> actors_;
  TimelineBuilder timeline_;
  Checkpoints checkpoints_;
  uint64_t revision_ = 0;
};

}  // namespace paxoscope
