// Repeating the user's actions in a run with another protocol or cluster size.
#include "scenarios/run/run.h"

namespace paxoscope {

void Run::compute_journal() {
  if (journal_.empty() || journal_.back().after_event <= tip_event()) return;
  const uint64_t present = event();
  go_to(tip_event());
  while (tip_event() < journal_.back().after_event && extend()) continue;
  go_to(present);
}

std::vector<SkippedAction> Run::replay_actions_of(Run& source) {
  source.compute_journal();
  std::vector<SkippedAction> skipped;
  // Event and message numbers differ between the runs, so actions are placed by time and messages are found
  // by name.
  for (const auto& [time_us, action] : source.actions_for_other_side()) {
    catch_up(time_us);
    if (const auto performed = perform_at(action, time_us); !performed)
      skipped.push_back({time_us, action, performed.error().text});
  }
  catch_up(source.now_us());
  follow_clock();
  return skipped;
}

}  // namespace paxoscope
