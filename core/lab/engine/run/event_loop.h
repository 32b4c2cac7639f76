// The one loop that plays a scenario. Runs, their replays and metrics all advance a RunState through it.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/run/run_state.h"

namespace paxoscope {

/// A run ends after this many events, whatever its scenario says.
inline constexpr uint64_t kMaxRunEvents = 500'000;

/// Where an event is recorded. Recording never changes what happens.
struct EventSinks {
  TimelineBuilder* timeline = nullptr;
  EventParts* parts = nullptr;
  Recorder* listener = nullptr;  ///< Is told of the event's beginning, and of each message's way.
};

struct PlayedEvent {
  uint8_t flags = 0;       ///< EventFlag bits.
  bool is_action = false;  ///< The user or the script caused it, rather than the simulator.
  bool is_pause = false;   ///< That action only lets a lesson stand at a moment, and changes nothing.
};

/// Completes event 0 in a newly constructed `state`. Returns its EventFlag bits.
uint8_t play_initial_event(RunState& state, const Scenario& scenario, TimelineBuilder* timeline);

/// Returns when the script or the simulator acts next, or INT64_MAX if neither will.
TimeUs next_due_us(RunState& state);

/// Returns when `entry` is performed: at its own time, but not before the present, and not after the next
/// event or the scenario's end.
TimeUs journal_entry_us(RunState& state, const Scenario& scenario, const JournalEntry& entry);

/// Performs the script's next action if it is due by `end_us` and before the simulator's next event. Returns
/// whether that made an event.
bool play_script_action(RunState& state, TimeUs end_us, RunRecorder& recorder);

/// Plays one event: a user's action, or else the script's, or else the simulator's next event.
/// `play_user_action(RunRecorder&)` performs the user's action if one is due, and returns whether it did.
/// Returns nothing if no event is left by `end_us`.
template <class UserAction>
std::optional<PlayedEvent> play_event(RunState& state, const Scenario& scenario, TimeUs end_us,
                                      const EventSinks& sinks, const UserAction& play_user_action) {
  if (state.world.event() >= kMaxRunEvents) return std::nullopt;
  RunRecorder recorder(state.world.protocol(), state.director, sinks.timeline, sinks.parts, sinks.listener);
  const size_t steps_reached = state.director.reached().size();
  PlayedEvent played;
  played.is_action = play_user_action(recorder) || play_script_action(state, end_us, recorder);
  if (!played.is_action) {
    const TimeUs next_us = state.world.next_event_us();
    if (next_us < 0 || next_us > end_us || !step_world(state, recorder)) return std::nullopt;
  }
  played.is_pause = recorder.moment();
  played.flags = after_event(state, recorder);
  played.flags |= after_steps(state, scenario, steps_reached, sinks.timeline);
  return played;
}

}  // namespace paxoscope
