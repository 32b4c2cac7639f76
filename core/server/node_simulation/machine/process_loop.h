// The event loop of a simulated process, which can be paused and killed.
#pragma once

#include <memory>
#include <vector>

#include "node_simulation/machine/machine_clock.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim {

class ProcessLoop {
 public:
  using Action = Simulation::Action;

  ProcessLoop(Simulation& simulation, const MachineClock& clock, const Rng& random);
  ProcessLoop(const ProcessLoop&) = delete;
  ProcessLoop& operator=(const ProcessLoop&) = delete;
  ~ProcessLoop() { end(); }

  [[nodiscard]] int64_t now_us() const { return clock_.read_us(simulation_.now()); }
  [[nodiscard]] int64_t now_ms() const { return now_us() / 1'000; }

  /// Runs `action` after `delay` of the simulation's time. The action may destroy the loop.
  void after(TimeUs delay, Action action);
  /// Like after(), by the machine's clock.
  void after_ms(int64_t delay_ms, Action action);
  /// Runs `action` after those that were posted earlier. That takes a little time, in which input can arrive.
  void post(Action action);

  /// Actions that become due during a pause run in their order when it ends.
  void set_paused(bool paused);
  /// Drops every action, including later ones.
  void end() { status_->ended = true; }

 private:
  /// Outlives the loop, for the sake of its scheduled actions.
  struct Status {
    bool ended = false;
    bool paused = false;
    std::vector<Action> overdue;
  };

  Simulation& simulation_;
  const MachineClock& clock_;
  Rng random_;
  TimeUs longest_step_;
  TimeUs last_post_ = 0;
  std::shared_ptr<Status> status_ = std::make_shared<Status>();
};

}  // namespace paxoscope::native::sim
