#include "ui/app/location.h"

#include "base/assert.h"

namespace paxoscope::ui {

std::optional<ScreenId> LocationHistory::resume_target() const {
  for (auto visit = visits_.rbegin(); visit != visits_.rend(); ++visit) {
    const ScreenId screen = visit->location.screen;
    if (is_page(screen) || screen == ScreenId::assignment_preview) continue;
    if (visit->is_closed) break;
    return screen;
  }
  return std::nullopt;
}

bool LocationHistory::is_more_recent(ScreenId screen, ScreenId other) const {
  for (auto visit = visits_.rbegin(); visit != visits_.rend(); ++visit) {
    if (visit->location.screen == screen) return true;
    if (visit->location.screen == other) return false;
  }
  return false;
}

void LocationHistory::visit(Location location) {
  PAXO_ASSERT(is_page(location.screen) || !location.is_search_backdrop);
  // A preview uses the same screen object as a student's attempt, and so replaces it.
  if (location.screen == ScreenId::assignment_preview) close(ScreenId::assignment);
  std::erase_if(visits_, [&](const Visit& visit) { return visit.location.screen == location.screen; });
  visits_.push_back({location});
}

void LocationHistory::close(ScreenId screen) {
  for (Visit& visit : visits_)
    if (visit.location.screen == screen) visit.is_closed = true;
}

void LocationHistory::resume_at(ScreenId screen) {
  const Location page = current();
  PAXO_ASSERT(is_page(page.screen));
  visit({screen});
  visit(page);
  PAXO_ASSERT(resume_target() == screen);
}

}  // namespace paxoscope::ui
