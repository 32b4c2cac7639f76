// Runs nodes as ordinary processes, by the machine's clock.
#pragma once

#include <poll.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <vector>

#include "maelstrom/piped_node.h"
#include "process/node_runner.h"

namespace paxoscope::testing {

/// A slow machine must not look like a slow node. So the run's clock pauses while the first nodes owe
/// their first reply, and it leaves out the time by which this thread was late. The time for which a node or
/// this thread waited for a processor is lag, which extends every limit.
class RealTimeRunner final : public NodeRunner {
 public:
  /// What the run's nodes have used together.
  struct Load {
    int64_t start_ms = 0;    ///< Processor time while the clock was paused.
    int64_t running_ms = 0;  ///< Processor time while it ran.
    uint64_t resident_bytes = 0;
  };

  explicit RealTimeRunner(uint32_t servers);

  Result<void> start(ServerId server, const NodeLaunch& launch) override;
  void kill(ServerId server) override;
  void write(ServerId server, std::string_view bytes) override;
  [[nodiscard]] size_t backlog(ServerId server) const override;
  Result<TimeUs> run_until(TimeUs deadline_us, std::vector<NodeOutput>& outputs) override;
  [[nodiscard]] TimeUs lag_us() const override { return lag_us_; }
  void measure_lag() override { sample(); }

  [[nodiscard]] const Load& load() const { return load_; }

 private:
  [[nodiscard]] TimeUs machine_time_us() const;
  /// Waits for at most `timeout_us` until a pipe is ready.
  Result<void> wait(TimeUs timeout_us);
  void collect(bool from_every_node, std::vector<NodeOutput>& outputs);
  void sample();
  [[nodiscard]] bool is_starting(ServerId server) const;
  void advance_clock(TimeUs deadline_us);

  std::vector<std::unique_ptr<PipedNode>> nodes_;  ///< By server.
  std::vector<pollfd> pipes_;                      ///< Three for each running node.
  const std::chrono::steady_clock::time_point created_ = std::chrono::steady_clock::now();
  TimeUs now_us_ = 0, lag_us_ = 0;
  TimeUs clock_at_sample_us_ = 0;
  TimeUs late_us_ = 0;                              ///< What the clock has left out since the last sample.
  TimeUs own_delay_us_ = own_run_queue_delay_us();  ///< This thread's total at the last sample.
  bool clock_runs_ = false;
  ServerSet killed_ = 0;  ///< The clock does not wait for a restart.
  // These are machine times.
  TimeUs clock_origin_us_ = 0, sampled_us_ = 0, last_start_activity_us_ = 0;
  Load load_;
};

}  // namespace paxoscope::testing
