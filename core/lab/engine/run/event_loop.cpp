#include "engine/run/event_loop.h"

#include <algorithm>
#include <set>

#include "base/assert.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace {

/// Gives the terms of the initial logs their colours, in ascending order.
void add_initial_epochs(const World& world, TimelineBuilder& timeline) {
  if (!has_initial_entries(world.config())) return;
  std::set<Epoch> epochs;
  for (const World::Host& host : world.hosts()) {
    ServerView view;
    host.storage().describe({1, kMaxInitialEntries}, view);
    for (const LogCell& cell : view.cells) epochs.insert(cell.epoch);
  }
  for (const Epoch& epoch : epochs) timeline.add_epoch(epoch);
}

}  // namespace

uint8_t play_initial_event(RunState& state, const Scenario& scenario, TimelineBuilder* timeline) {
  PAXO_ASSERT(state.world.event() == 0);
  RunRecorder recorder(state.world.protocol(), state.director, timeline, nullptr);
  recorder.event_begins(EventInfo{});
  if (timeline != nullptr) add_initial_epochs(state.world, *timeline);
  for (const World::Flight* flight : state.world.flights()) recorder.sent(flight->info, flight->message);
  const uint8_t flags = after_event(state, recorder);
  return flags | after_steps(state, scenario, 0, timeline);
}

TimeUs next_due_us(RunState& state) {
  TimeUs soonest_us = INT64_MAX;
  for (const TimeUs time_us :
       {state.world.next_event_us(), state.director.due_us(state.world.now_us(), state.progress)})
    if (time_us >= 0) soonest_us = std::min(soonest_us, time_us);
  return soonest_us;
}

TimeUs journal_entry_us(RunState& state, const Scenario& scenario, const JournalEntry& entry) {
  return std::max(state.world.now_us(), std::min({entry.at_us, scenario.duration_us, next_due_us(state)}));
}

bool play_script_action(RunState& state, TimeUs end_us, RunRecorder& recorder) {
  while (true) {
    const TimeUs due = state.director.due_us(state.world.now_us(), state.progress);
    const TimeUs next = state.world.next_event_us();
    if (due < 0 || due > end_us || (next >= 0 && next < due)) return false;
    if (next == due && state.director.lets_event_first(due)) return false;
    if (!state.director.due_is_moment() && due + state.director.due_action().hold_us > end_us) return false;
    state.world.advance_to(due);
    if (state.director.is_silent()) {
      state.director.skip(due, state.world.event(), state.progress);
      state.director.look_ahead(state);
      continue;
    }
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
    state.director.look_ahead(state);
  }
}

}  // namespace paxoscope
