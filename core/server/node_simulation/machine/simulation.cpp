#include "node_simulation/machine/simulation.h"

#include <algorithm>
#include <cstring>
#include <utility>

namespace paxoscope::native::sim {

void Simulation::after(TimeUs delay, Action action) {
  PAXO_ASSERT(delay >= 0);
  events_.push_back({now_ + delay, ++scheduled_, std::move(action)});
  std::push_heap(events_.begin(), events_.end(), std::greater<>());
}

bool Simulation::step(TimeUs time) {
  if (events_.empty() || events_.front().time > time) {
    now_ = std::max(now_, time);
    return false;
  }
  std::pop_heap(events_.begin(), events_.end(), std::greater<>());
  const Event event = std::move(events_.back());
  events_.pop_back();
  now_ = event.time;
  event.action();
  return true;
}

void Simulation::record(uint64_t place, std::string_view bytes) {
  hasher_.add(now_, place);
  for (uint64_t word = 0; bytes.size() >= sizeof word; bytes.remove_prefix(sizeof word)) {
    std::memcpy(&word, bytes.data(), sizeof word);
    hasher_.add(word);
  }
  hasher_.add(bytes);
}

}  // namespace paxoscope::native::sim
