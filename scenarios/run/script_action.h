// Performs the actions of a scenario's script, for everything that plays a RunState.
#pragma once

#include "scenarios/run/run_state.h"

namespace paxoscope {

/// Performs the script's next action if it is due by `limit_us` and before the simulator's next event.
/// Returns whether that made an event.
inline bool play_script_action(RunState& state, TimeUs limit_us, RunRecorder& recorder) {
  while (true) {
    const TimeUs due = state.director.due_us(state.world.now_us(), state.progress);
    const TimeUs next = state.world.next_event_us();
    if (due < 0 || due > limit_us || (next >= 0 && next < due)) return false;
    if (!state.director.due_is_moment() && due + state.director.due_action().hold_us > limit_us) return false;
    state.world.advance_to(due);
    if (state.director.due_is_moment()) {
      stand_still(state, recorder);
      state.director.stood_still();
      return true;
    }
    const uint64_t before = state.world.event();
    const auto done = act_on_world(state, state.director.due_action(), recorder, EventKind::script);
    state.director.action_done(due, state.world.event(), state.progress, done ? "" : done.error().text);
    // An action that a server refuses is an event too.
    if (state.world.event() != before) return true;
  }
}

}  // namespace paxoscope
