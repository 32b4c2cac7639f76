// The events that prove a violation in a trace.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace paxoscope::traces {

/// Returns the events in ascending order and without repetitions, as Violation::events lists them.
template <class... Events>
std::vector<uint64_t> proof(Events... events) {
  std::vector<uint64_t> sorted = {events...};
  std::sort(sorted.begin(), sorted.end());
  sorted.erase(std::unique(sorted.begin(), sorted.end()), sorted.end());
  return sorted;
}

}  // namespace paxoscope::traces
