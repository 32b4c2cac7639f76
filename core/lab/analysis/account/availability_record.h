// When a run had a leader that could decide, and when it had none.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

class World;  // world/world.h

/// A time during which the same leader could decide new entries, or none could. A leader can decide if it
/// exchanges messages with a quorum that would accept its entries, whether or not any request is waiting.
struct DecidingSpan {
  TimeUs from_us = 0;
  TimeUs to_us = INT64_MAX;  ///< The record's last span has no end.
  ServerId leader = 0;       ///< 0 while no leader can decide.
  Epoch epoch = {};
  bool is_start_up = false;  ///< There has been neither a leader nor a fault yet.

  [[nodiscard]] bool is_gap() const { return leader == 0 && !is_start_up; }
};

struct GapSummary {
  uint32_t count = 0;
  TimeUs longest_us = 0;
  TimeUs total_us = 0;
};

/// Summarizes the gaps among `spans`. One that is still open at `until_us` counts until then.
GapSummary summarize_gaps(std::span<const DecidingSpan> spans, TimeUs until_us);

/// The servers' side of availability. The clients' side, how long their requests waited, is the downtime that
/// DowntimeMeter measures. Either can occur without the other.
class AvailabilityRecord {
 public:
  /// Takes in the initial state, or that after an event. `is_disturbed`: there has been a fault.
  void observe(const World& world, bool is_disturbed);
  /// Does the same without a simulator: `next` says who can decide from its start on.
  void note(const DecidingSpan& next, bool is_disturbed);

  /// Returns the spans that have begun by `time_us`: at least one, without holes, and none of length 0.
  [[nodiscard]] std::span<const DecidingSpan> spans_until(TimeUs time_us) const;
  /// Summarizes the gaps up to `time_us`, whatever ended them.
  [[nodiscard]] GapSummary gaps_until(TimeUs time_us) const {
    return summarize_gaps(spans_until(time_us), time_us);
  }

 private:
  std::vector<DecidingSpan> spans_ = {{.is_start_up = true}};
  Epoch placeholder_ =
      {};  ///< The initial epoch of a leader that only hands over to the setup's first leader.
};

}  // namespace paxoscope
