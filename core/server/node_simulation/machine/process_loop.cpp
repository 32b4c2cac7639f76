#include "node_simulation/machine/process_loop.h"

#include <algorithm>
#include <utility>

namespace paxoscope::native::sim {

ProcessLoop::ProcessLoop(Simulation& simulation, const MachineClock& clock, const Rng& random)
    : simulation_(simulation),
      clock_(clock),
      random_(random),
      longest_step_(one_of<TimeUs>(random_, {20, 100, 600})) {}

void ProcessLoop::after(TimeUs delay, Action action) {
  simulation_.after(delay, [status = status_, action = std::move(action)]() mutable {
    if (status->ended) return;
    if (status->paused || !status->overdue.empty())
      status->overdue.push_back(std::move(action));
    else
      action();
  });
}

void ProcessLoop::after_ms(int64_t delay_ms, Action action) {
  // A replica without a timer asks for more than a year, which would overflow the clock's arithmetic. No run
  // lasts a day.
  constexpr int64_t kMaxDelayMs = 86'400'000;
  const int64_t deadline_us = now_us() + std::min(delay_ms, kMaxDelayMs) * 1'000;
  after(clock_.time_until(deadline_us, simulation_.now()), std::move(action));
}

void ProcessLoop::post(Action action) {
  last_post_ = std::max(last_post_, simulation_.now() + random_.between(1, longest_step_));
  after(last_post_ - simulation_.now(), std::move(action));
}

void ProcessLoop::set_paused(bool paused) {
  if (!std::exchange(status_->paused, paused) || paused) return;
  // The delay lets sockets become ready before or after the timers fire.
  simulation_.after(random_.between(0, 200), [status = status_] {
    if (status->paused) return;
    for (const Action& action : std::exchange(status->overdue, {}))
      if (!status->ended) action();
  });
}

}  // namespace paxoscope::native::sim
