#include "engine/run/properties/timeline_claim_check.h"

#include <algorithm>

#include "base/assert.h"
#include "engine/run/properties/failure_detection.h"
#include "engine/run/properties/logical_clocks.h"

namespace paxoscope {
namespace {

bool detector_claim_holds(const StateClaim& claim, const FailureDetection& detection) {
  if (claim.kind == StateKind::false_suspicions) return detection.false_suspicions() == claim.number;
  if (claim.kind == StateKind::detected) {
    const std::optional<TimeUs> time_us = detection.detection_time_us(claim.from);
    return time_us && static_cast<uint64_t>(*time_us) <= claim.number;
  }
  for (const ServerId observer : servers_in(claim.servers)) {
    const bool agrees = claim.kind == StateKind::trusts ? detection.trusts(observer) == claim.to
                                                        : detection.suspects(observer) == claim.suspected;
    if (!agrees || !contains(detection.running(), observer)) return false;
  }
  return true;
}

/// Returns nothing if the claim names an event that has not happened.
std::optional<bool> clock_claim_holds(const StateClaim& claim, const LogicalClocks& clocks) {
  const std::optional<size_t> event = clocks.find(claim.event), other = clocks.find(claim.other_event);
  if (!event) return std::nullopt;
  if (claim.kind == StateKind::lamport) return clocks[*event].lamport == claim.number;
  if (claim.kind == StateKind::vector) {
    for (ServerId id = 1; id <= kMaxServers; ++id)
      if (clocks.counter(*event, id) != (id <= claim.counters.size() ? claim.counters[id - 1] : 0))
        return false;
    return true;
  }
  if (!other) return std::nullopt;
  return clocks.order(*event, *other) ==
         (claim.kind == StateKind::concurrent ? CausalOrder::concurrent : CausalOrder::before);
}

}  // namespace

bool holds_on_timeline(const StateClaim& claim, const Timeline& timeline, uint64_t event,
                       bool separate_events) {
  PAXO_ASSERT(is_timeline_claim(claim.kind));
  if (event > timeline.last_event) return false;
  if (is_detector_claim(claim.kind))
    return detector_claim_holds(claim, FailureDetection(timeline, event)) != claim.negated;
  const LogicalClocks clocks(timeline, std::min(event, kMaxClockClaimEvents),
                             {.separate_events = separate_events});
  return clock_claim_holds(claim, clocks) == !claim.negated;
}

}  // namespace paxoscope
