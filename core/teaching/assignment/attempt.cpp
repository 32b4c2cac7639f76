#include "assignment/attempt.h"

namespace paxoscope::assignment {

Result<std::unique_ptr<Run>> start_attempt(const Variant& variant, const std::vector<Action>& moves) {
  if (const auto started = Referee::create(variant); !started) return tl::unexpected<Error>(started.error());
  auto run = Run::create(variant.scenario, {});
  if (!run) return run;
  (*run)->seek(variant.start_event());
  for (const Action& move : moves)
    if (const auto played = play_move(variant, **run, move); !played)
      return tl::unexpected<Error>(played.error());
  return run;
}

Result<void> play_move(const Variant& variant, Run& run, const Action& action) {
  Usage used;
  std::vector<JournalEntry> earlier;
  for (const JournalEntry& entry : run.journal()) {
    if (entry.after_event >= run.event()) break;
    used.add(entry.action);
    earlier.push_back(entry);
  }
  const uint64_t event = run.event();
  if (event != variant.start_event() + used.actions)
    return fail("A move must follow the starting state or one of your own moves. Go to your last move.");
  if (auto permitted = check_move(variant.assignment, used, run.world(), action); !permitted)
    return permitted;
  Action timed = action;
  timed.hold_us = kMoveUs;
  if (const auto possible = run.simulation().check_action({event, timed}); !possible)
    return impossible_move(possible.error());
  // Each move in the past starts a branch. A student cannot delete those, so they are discarded at the limit.
  if (!run.branches().check_room()) {
    if (auto loaded = run.load_journal(std::move(earlier)); !loaded) return loaded;
    run.seek(event);
  }
  return run.perform(timed);
}

std::vector<Action> moves_of(const Run& run) {
  std::vector<Action> moves;
  for (const JournalEntry& entry : run.journal()) moves.emplace_back(entry.action).hold_us = 0;
  return moves;
}

}  // namespace paxoscope::assignment
