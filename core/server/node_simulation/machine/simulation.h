// What all parts of one run share: virtual time, the event queue, the run's hash, and its counts.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string_view>
#include <vector>

#include "base/hash.h"
#include "base/rng.h"
#include "base/types.h"
#include "node_simulation/machine/effects.h"
#include "node_simulation/machine/traffic_watch.h"

namespace paxoscope::native::sim {

inline constexpr TimeUs kMillisecondUs = 1'000;
inline constexpr TimeUs kSecondUs = 1'000'000;

template <class T>
T one_of(Rng& random, std::initializer_list<T> choices) {
  return choices.begin()[random.below(choices.size())];
}

class Simulation {
 public:
  using Action = std::function<void()>;

  explicit Simulation(uint64_t seed) : seed_(seed) {}

  [[nodiscard]] TimeUs now() const { return now_; }
  /// Schedules `action`. Actions with the same time run in the order in which they were scheduled.
  void after(TimeUs delay, Action action);
  /// Runs the next action if it is due by `time`. Otherwise advances to `time` and returns false.
  bool step(TimeUs time);

  /// Returns the random stream with this name, which is independent of all others.
  [[nodiscard]] Rng stream(std::string_view name, uint64_t first = 0, uint64_t second = 0) const {
    return Rng(hash_of(seed_, name, first, second));
  }

  /// Adds the current time and bytes that were sent or written at `place` to the hash.
  void record(uint64_t place, std::string_view bytes);
  [[nodiscard]] uint64_t hash() const { return hasher_.value(); }

  void count(FaultEffect effect) { ++effects_[static_cast<size_t>(effect)]; }
  [[nodiscard]] uint64_t count_of(FaultEffect effect) const { return effects_[static_cast<size_t>(effect)]; }

  TrafficWatch& traffic() { return traffic_; }

 private:
  struct Event {
    TimeUs time;
    uint64_t order;
    Action action;
    bool operator>(const Event& other) const {
      return time != other.time ? time > other.time : order > other.order;
    }
  };

  uint64_t seed_;
  TimeUs now_ = 0;
  uint64_t scheduled_ = 0;
  std::vector<Event> events_;  ///< A min-heap.
  Hasher hasher_;
  TrafficWatch traffic_;
  std::array<uint64_t, kEffectNames.size()> effects_ = {};
};

}  // namespace paxoscope::native::sim
