// One node that runs in real time, with a pipe for each of its standard streams.
#pragma once

#include <poll.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "process/node_runner.h"
#include "process/subprocess.h"

namespace paxoscope::testing {

class PipedNode {
 public:
  /// What the node's processes have done since the previous sample.
  struct Activity {
    int64_t processor_ms = 0;
    TimeUs delay_us = 0;   ///< They were ready to run, but no processor was free.
    bool starved = false;  ///< A thread has been ready to run, or waiting for the disk, the whole time.
    uint64_t resident_bytes = 0;
  };

  static Result<std::unique_ptr<PipedNode>> start(const NodeLaunch& launch);

  void write(std::string_view bytes);
  /// Moves as much queued input into the pipe as fits.
  void flush();
  [[nodiscard]] size_t unread_bytes() const;

  /// Appends the node's three pipes, with the events for which it waits.
  void add_pipes(std::vector<pollfd>& pipes) const;
  /// Reads what has arrived without waiting, and finds out whether the node has ended.
  void read(NodeOutput& output);
  /// Measures the node's use of the machine in the `interval_us` since the previous sample. The next read()
  /// ends a node that has exceeded a limit.
  Activity sample(TimeUs interval_us);

  [[nodiscard]] bool owes_first_reply() const { return input_bytes_ != 0 && !has_written_output_; }
  /// Whether it has closed its standard output, as it does a moment before its exit can be seen.
  [[nodiscard]] bool is_ending() const { return output_.number() < 0; }

 private:
  void sample_threads(const std::vector<pid_t>& processes, TimeUs interval_us, Activity& activity);
  void check_for_endless_loop(int64_t user_ms);
  std::optional<NodeEnd> find_end();

  Pipe input_;  ///< We keep the read end too, to measure what is unread and to prevent SIGPIPE.
  Descriptor output_, errors_;
  std::unique_ptr<ProcessGroup> group_;
  std::string queued_;
  uint64_t input_bytes_ = 0;
  bool has_written_output_ = false;
  std::optional<NodeEnd> exceeded_limit_;

  // The totals at the previous sample.
  ProcessUsage usage_;
  std::map<pid_t, ThreadUsage> threads_;
  TimeUs stopped_us_ = 0;  ///< For how long it has had a stopped thread.
  uint64_t consumed_bytes_ = 0;
  bool had_unread_input_ = false;
  // Processor time since it last wrote a message, and since it last read input that was waiting.
  int64_t silent_ms_ = 0, deaf_ms_ = 0;
  bool has_input_since_output_ = false;
};

}  // namespace paxoscope::testing
