#include "analysis/account/availability_record.h"

#include <algorithm>

#include "engine/run/properties/scores.h"
#include "world/connectivity.h"
#include "world/world.h"

namespace paxoscope {

void AvailabilityRecord::observe(const World& world, bool is_disturbed) {
  DecidingSpan next{.from_us = world.now_us(),
                    .leader = established_leader(world, Connectivity(world, Flapping::as_now))};
  if (next.leader != 0) next.epoch = world.host(next.leader)->facts.leads;
  if (next.leader != 0 && is_placeholder_leader(world, next.leader)) placeholder_ = next.epoch;
  note(next, is_disturbed);
}

void AvailabilityRecord::note(const DecidingSpan& next, bool is_disturbed) {
  if (spans_.back().is_start_up && !is_disturbed && (next.leader == 0 || next.epoch == placeholder_)) return;
  // Several events can share a time, and only the state after the last of them lasts.
  if (spans_.back().from_us == next.from_us) spans_.pop_back();
  if (!spans_.empty()) {
    DecidingSpan& last = spans_.back();
    const bool continues = !last.is_start_up && last.leader == next.leader && last.epoch == next.epoch;
    last.to_us = continues ? next.to_us : next.from_us;
    if (continues) return;
  }
  spans_.push_back(next);
}

std::span<const DecidingSpan> AvailabilityRecord::spans_until(TimeUs time_us) const {
  const auto end = std::partition_point(spans_.begin(), spans_.end(),
                                        [&](const DecidingSpan& span) { return span.from_us <= time_us; });
  return {spans_.data(), static_cast<size_t>(end - spans_.begin())};
}

GapSummary summarize_gaps(std::span<const DecidingSpan> spans, TimeUs until_us) {
  GapSummary gaps;
  for (const DecidingSpan& span : spans) {
    if (!span.is_gap()) continue;
    ++gaps.count;
    const TimeUs length_us = std::min(span.to_us, until_us) - span.from_us;
    gaps.longest_us = std::max(gaps.longest_us, length_us);
    gaps.total_us += length_us;
  }
  return gaps;
}

}  // namespace paxoscope
