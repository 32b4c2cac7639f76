#include "engine/run/properties/failure_detection.h"

#include <algorithm>

#include "base/assert.h"

namespace paxoscope {

FailureDetection::FailureDetection(const Timeline& timeline, uint64_t event) {
  for (const DetectorOutput& output : timeline.detector_outputs) {
    if (output.event > event) break;
    PAXO_ASSERT(output.server <= kMaxServers);
    Server& server = servers_[output.server];
    const TimeUs now_us = timeline.event_times_us[output.event];
    const ServerSet new_suspects = output.suspects & ~server.output.suspects;
    for (const ServerId target : servers_in(new_suspects)) server.suspects_since_us[target] = now_us;
    false_suspicions_ += count_of(new_suspects & running_);
    if (output.crashed) server.crashed_us = now_us;
    (output.crashed ? crashed_ : running_) |= server_bit(output.server);
    (output.crashed ? running_ : crashed_) &= ~server_bit(output.server);
    server.output = output;
  }
}

ServerSet FailureDetection::suspected_by(ServerId target) const {
  ServerSet observers = 0;
  for (const ServerId observer : servers_in(running_))
    if (contains(suspects(observer), target)) observers |= server_bit(observer);
  return observers;
}

std::optional<TimeUs> FailureDetection::detection_time_us(ServerId target) const {
  if (!contains(crashed_, target) || running_ == 0 || suspected_by(target) != running_) return std::nullopt;
  TimeUs longest_us = 0;
  for (const ServerId observer : servers_in(running_))
    longest_us =
        std::max(longest_us, servers_[observer].suspects_since_us[target] - servers_[target].crashed_us);
  return longest_us;
}

ServerId FailureDetection::common_leader() const {
  ServerId leader = 0;
  for (const ServerId observer : servers_in(running_)) {
    if (!contains(running_, trusts(observer)) || (leader != 0 && leader != trusts(observer))) return 0;
    leader = trusts(observer);
  }
  return leader;
}

}  // namespace paxoscope
