// One node in virtual time: runs its threads, one at a time, until all of them wait.
#pragma once

#include <optional>
#include <string_view>

#include "process/node_runner.h"
#include "supervisor/node_state.h"
#include "supervisor/step_limits.h"
#include "supervisor/stops.h"

namespace paxoscope::testing::supervisor {

/// The thread that uses it must have a TickTimer.
class VirtualNode {
 public:
  VirtualNode(const NodeSeed& seed, NodeStreams streams);
  VirtualNode(const VirtualNode&) = delete;
  VirtualNode& operator=(const VirtualNode&) = delete;
  /// Kills all of the node's processes.
  ~VirtualNode();

  /// Loads the program. None of its code runs before run().
  Result<void> start(const NodeLaunch& launch);
  void write(std::string_view bytes);
  [[nodiscard]] size_t backlog() const {
    return node_.streams.backlog() + node_.streams.bytes_in_input_pipe();
  }

  [[nodiscard]] bool started_by_go() const { return node_.started_by_go; }

  /// Returns when the node has something to do next. That may be in the past, or kNever.
  [[nodiscard]] Nanos next_step() const { return next_step_; }
  /// Runs the node until it waits, ends, or has filled an output buffer. Moves what it did to `output`.
  Result<void> run(Nanos now, NodeOutput& output);

 private:
  void run_threads(Nanos now);
  void run_thread(Thread& thread);
  void handle_exit(Thread& thread);
  void handle_process_end(Process& process, int status);
  void fill_input_pipe();
  void plan_next_step();
  void check_limits();

  StopWaiter waiter_;
  NodeState node_;
  StepLimits limits_;
  Nanos paused_until_ = 0;
  Nanos next_step_ = 0;
  std::optional<NodeEnd> end_;
};

}  // namespace paxoscope::testing::supervisor
