// How an event gets its Lamport and vector timestamps.
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

namespace paxoscope {

/// Refers to the timestamps of a new event, which start at zero. Merge those of its process's previous event
/// and of the sends that it receives, and then tick.
struct ClockUpdate {
  uint32_t& lamport;
  std::span<uint32_t> counters;

  /// `earlier_counters` may be shorter than `counters`.
  void merge(uint32_t earlier_lamport, std::span<const uint32_t> earlier_counters) const {
    lamport = std::max(lamport, earlier_lamport);
    for (size_t i = 0; i < earlier_counters.size(); ++i)
      counters[i] = std::max(counters[i], earlier_counters[i]);
  }

  /// `own` is the position of the event's process in `counters`.
  void tick(size_t own) const {
    ++lamport;
    ++counters[own];
  }
};

}  // namespace paxoscope
