// Decides when a node has used too much processor time or memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "process/node_runner.h"
#include "process/process_usage.h"

namespace paxoscope::testing::supervisor {

/// A step lasts until virtual time can pass. The limits are on the node's own processor time, so a loaded
/// machine causes no false alarm.
class StepLimits {
 public:
  struct Sample {
    ProcessUsage usage = {};  ///< The sum over the node's processes.
    size_t processes = 1;
    bool starting = false;  ///< The node has not yet written to standard output.
    bool ready = false;     ///< One of its threads is running, or waiting for a processor.
  };

  /// Whether the node used no processor time between the last samples. Only then does `Sample::ready` matter.
  [[nodiscard]] bool is_idle() const { return idle_samples_ > 0; }
  void end_step() { step_start_.reset(); }
  /// Takes one sample per tick of TickTimer while the node runs. Returns the limit that it has exceeded.
  std::optional<NodeEnd> check(const Sample& sample);

 private:
  std::optional<ProcessUsage> step_start_;  ///< The first sample of this step.
  int64_t last_total_ms_ = 0;
  int idle_samples_ = 0;
};

}  // namespace paxoscope::testing::supervisor
