// The saved states from which a simulation replays its past.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/run/run_state.h"

namespace paxoscope {

/// Keeps the state of event 0 and of every multiple of an interval. The interval doubles whenever there would
/// be more than kMaxCount states, which bounds the memory of a long run.
class Checkpoints {
 public:
  static constexpr size_t kMaxCount = 200;
  static constexpr uint64_t kFirstInterval = 32;

  /// Forgets everything, and keeps `initial`, the state at event 0. It must precede all other calls.
  void restart(const RunState& initial);
  /// Keeps a copy of `state` if its event is a multiple of the interval. Events must be offered in order.
  void offer(const RunState& state) {
    if (state.world.event() % interval_ == 0) keep(state);
  }
  /// Drops the checkpoints after `event`.
  void truncate(uint64_t event);

  [[nodiscard]] const RunState& at_or_before(uint64_t event) const;
  [[nodiscard]] size_t size() const { return states_.size(); }

 private:
  void keep(const RunState& state);

  std::vector<RunState> states_;  ///< Ascending by event; the first is event 0.
  uint64_t interval_ = kFirstInterval;
};

}  // namespace paxoscope
