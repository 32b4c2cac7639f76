#include "ui/views/tools/causes/cause_cache.h"

#include <utility>

namespace paxoscope::ui {

void CauseCache::forget_if_revised() {
  if (std::exchange(revision_, simulation_->revision()) == simulation_->revision()) return;
  faults_ = FaultHistory(*simulation_);
  timeout_event_.reset();
  entry_ = {};
}

const std::optional<TimeoutCause>& CauseCache::timeout_cause(uint64_t event) {
  forget_if_revised();
  if (std::exchange(timeout_event_, event) != event) timeout_cause_ = faults_.explain_timeout(event);
  return timeout_cause_;
}

const std::vector<JourneyStep>& CauseCache::journey(ServerId server, LogIndex index) {
  forget_if_revised();
  const auto* host = simulation_->state().world.host(server);
  const std::tuple entry(server, index, host != nullptr ? host->storage().identity(index) : 0,
                         host != nullptr && host->storage().facts().decided >= index);
  const bool is_ahead = !journey_.empty() && journey_.back().event > simulation_->event();
  if (std::exchange(entry_, entry) != entry || is_ahead)
    journey_ = entry_journey(leaders_.account(), server, index);
  return journey_;
}

}  // namespace paxoscope::ui
