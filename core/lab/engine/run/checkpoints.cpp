#include "engine/run/checkpoints.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"

namespace paxoscope {

void Checkpoints::restart(const RunState& initial) {
  states_.clear();
  interval_ = kFirstInterval;
  keep(initial);
}

void Checkpoints::keep(const RunState& state) {
  PAXO_ASSERT(states_.empty() ? state.world.event() == 0
                              : state.world.event() > states_.back().world.event());
  states_.push_back(state);
  if (states_.size() <= kMaxCount) return;
  interval_ *= 2;
  std::vector<RunState> kept;
  for (RunState& checkpoint : states_)
    if (checkpoint.world.event() % interval_ == 0) kept.push_back(std::move(checkpoint));
  states_ = std::move(kept);
}

void Checkpoints::truncate(uint64_t event) {
  PAXO_ASSERT(!states_.empty());
  while (states_.back().world.event() > event) states_.pop_back();
}

const RunState& Checkpoints::at_or_before(uint64_t event) const {
  const auto after = std::partition_point(
      states_.begin(), states_.end(), [&](const RunState& state) { return state.world.event() <= event; });
  PAXO_ASSERT(after != states_.begin());
  return *(after - 1);
}

}  // namespace paxoscope
