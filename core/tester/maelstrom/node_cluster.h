// A cluster of Maelstrom nodes, in either kind of time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "maelstrom/error_streams.h"
#include "maelstrom/line_buffer.h"
#include "maelstrom/message_router.h"
#include "maelstrom/node_command.h"
#include "model/cluster.h"
#include "process/node_runner.h"
#include "process/subprocess.h"

namespace paxoscope::testing {

class NodeCluster final : public Cluster {
 public:
  /// Creates a working directory for each server.
  static Result<std::unique_ptr<NodeCluster>> create(const NodeCommand& command,
                                                     const ClusterOptions& options,
                                                     std::unique_ptr<NodeRunner> runner);
  NodeCluster(const ClusterOptions& options, TemporaryDirectory directory,
              std::unique_ptr<NodeRunner> runner);

  void start(ServerId server) override;
  void crash(ServerId server) override;
  void deliver(MessageId message) override;
  void deliver_copy(MessageId message) override { send(router_.deliver(message)); }
  void lose(MessageId message) override { router_.forget(message); }
  void propose(ServerId server, int64_t command) override;
  void request(const Operation& operation) override { send(router_.request(operation)); }
  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& transcript) override;
  [[nodiscard]] TimeUs lag_us() const override { return runner_->lag_us(); }

  [[nodiscard]] bool has_answered_init(ServerId server) const { return nodes_[server].process.initialized; }
  [[nodiscard]] std::string inexact_reason() const { return runner_->inexact_reason(); }

 private:
  /// One start of a node.
  struct Process {
    bool runs = false;
    std::optional<TimeUs> init_due_us = {};  ///< When to send `init`, if it has not been sent.
    bool initialized = false;
    /// Messages wait here until the node has answered `init` or asked a peer for something.
    std::optional<std::string> held_input = "";
    LineBuffer output = {};
    uint64_t written_bytes = 0, read_bytes = 0;
    uint64_t read_bytes_at_traceback = 0;  ///< How much it had read when it last printed a traceback.
    /// In fair time: when it was sent `init`, and when it was last seen reading or without input.
    TimeUs init_sent_us = 0, reading_us = 0;
  };
  struct Node {
    NodeLaunch launch = {};
    bool has_started = false;
    Process process = {};
  };
  struct Ending {
    ServerId server = 0;
    Abort abort = {};
  };

  /// Returns the time without the part in which a busy machine kept the nodes waiting.
  [[nodiscard]] TimeUs fair_time_us() const { return now_us_ - lag_us(); }
  void send(const MessageRouter::Delivery& delivery);
  void write(ServerId server, std::string_view bytes);
  /// Sends each `init` that is due, and returns when the next one is, or else `latest_us`.
  TimeUs send_due_inits(TimeUs latest_us);
  /// Runs the nodes once, and sets `has_sent` if one of them has sent a message.
  Result<std::optional<Ending>> step(TimeUs deadline_us, Transcript& transcript, bool& has_sent);
  std::optional<Abort> read_messages(const NodeOutput& output, Transcript& transcript, bool& has_sent);
  Result<void> read_rest_of_traceback(ServerId server, Transcript& transcript);
  [[nodiscard]] Result<Abort> explain_end(ServerId server, const NodeEnd& end) const;
  std::optional<Ending> find_unresponsive_node();

  const uint32_t servers_;
  const TimeUs init_delay_us_;
  TemporaryDirectory directory_;  ///< It outlives the runner's processes.
  std::unique_ptr<NodeRunner> runner_;
  std::vector<Node> nodes_;  ///< By server.
  MessageRouter router_;
  ErrorStreams errors_;
  std::optional<Error> start_error_;
  TimeUs now_us_ = 0, next_check_us_ = 0;
  uint64_t output_bytes_ = 0;
  bool ended_ = false;
};

}  // namespace paxoscope::testing
