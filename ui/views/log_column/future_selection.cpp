#include "ui/views/log_column/future_selection.h"

#include <algorithm>

#include "analysis/subjects/shadow_picture.h"
#include "ui/kit/panel_id.h"
#include "ui/kit/widgets.h"
#include "ui/views/logs/proposals.h"

namespace paxoscope::ui {
namespace {

/// Whether the user has selected an entry that is in some server's log.
bool entry_is_selected(const Observation& seen, const Selection& selection) {
  if (selection.chosen.kind != Item::Kind::entry) return false;
  return std::any_of(seen.servers.begin(), seen.servers.end(), [&](const ServerView& server) {
    return std::any_of(server.cells.begin(), server.cells.end(),
                       [&](const LogCell& cell) { return cell.attempt_id == selection.chosen.number; });
  });
}

bool was_cancelled_before(const FutureLife& earlier, const FutureLife& later) {
  return earlier.last_stage().kind == LifeStageKind::cancelled &&
         earlier.last_stage().event <= later.attempts.front().stages.front().event;
}

}  // namespace

const FutureLife* selected_life(const Observation& seen, const Selection& selection) {
  for (const FutureLife& life : seen.lives)
    if (selection.chosen.kind == Item::Kind::entry && selection.chosen.number == life.attempt_id)
      return &life;
  return entry_is_selected(seen, selection) ? nullptr : latest_future(seen);
}

std::vector<const FutureLife*> retry_chain(const Frame& frame, const FutureLife& life) {
  // In a recording, unrelated entries can have the same label.
  if (frame.recording != nullptr) return {&life};
  std::vector<const FutureLife*> chain;
  bool found = false;
  for (const FutureLife& other : frame.observation.lives) {
    if (other.server != life.server || other.command != life.command) continue;
    if (!chain.empty() && !was_cancelled_before(*chain.back(), other)) {
      if (found) break;
      chain.clear();
    }
    chain.push_back(&other);
    found |= &other == &life;
  }
  return chain;
}

bool& lists_all_futures(Memory& memory) {
  return memory.of<bool>("lists all futures");
}

void show_future(Context& context, uint64_t attempt_id) {
  context.selection.chosen = proposal_item(attempt_id, 0);
  lists_all_futures(context.memory) = false;
  ask(context, cmd::ShowPanel{PanelId::futures});
  context.animating = true;
}

}  // namespace paxoscope::ui
