// Reports what a server does, in the trace format (web/docs/traces.md), to its trace file and its watchers.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/live/event_feed.h"
#include "node/live/state_reporter.h"
#include "node/live/trace.h"
#include "trace/events.h"

namespace paxoscope::native {

/// Belongs to the node's thread. Callers test active() before each event, which is all that an event costs
/// while there is neither a file nor a watcher.
class Reporter {
 public:
  struct Server {
    WatchWelcome identity;  ///< Without the summary and the page's port.
    const Protocol<Payload>& protocol;
    const Replica<Payload>& replica;
    std::function<std::vector<ServerAddress>()> members;
    /// Returns what a crash would leave, or null while that is not known.
    std::function<const Durable<Payload>*()> disk;
  };

  /// What only the program around the node knows. All of it is optional.
  struct Program {
    StateReporter::EntryLabeller label_entry = {};
    uint16_t page_port = 0;  ///< The HTTP port on 127.0.0.1 that serves /live.
    /// A watcher on this machine shows the events on a page of this origin.
    std::function<void(const std::string& origin)> on_viewer = {};
  };

  explicit Reporter(Server server);

  /// Begins or continues a trace file, before any event. `complete` promises that the store is empty and that
  /// the program reports every client operation.
  Result<void> open_file(const std::string& path, bool complete);
  /// Takes over a watcher's connection and returns an empty string, or returns why it is refused.
  std::string add_watcher(std::shared_ptr<Channel> channel, const WatchRequest& request);
  /// Reports that the process exits, and disconnects the watchers.
  void close();

  [[nodiscard]] bool active() const { return active_; }
  [[nodiscard]] ServerId server() const { return server_.identity.id; }

  // The events. Each requires active().
  void received(const Envelope& message, uint64_t number);
  void sent(const Envelope& message, uint64_t number);
  /// Reports the rules that fired in a round, the resulting state, and the outcomes of futures.
  void report_step(const Output<Payload>& output);
  void began_write(uint64_t write);
  void finished_write(uint64_t write);
  void applied(LogIndex index) { trace_->step(index); }
  /// Reports a client's request and returns its id.
  std::string report_request(const traces::ClientRequest& request);
  void report_response(const std::string& operation, const traces::ClientResponse& response);
  /// Passes the events on. They must leave before the messages that they describe.
  void flush();

  /// Returns how many lines of the trace file were lost because it is a pipe or a device that was not read.
  [[nodiscard]] uint64_t dropped_trace_lines() const { return trace_->dropped_lines(); }

  Program program;
  std::function<void(const std::string&)> warn;  ///< Is told of each gap in the trace file. Optional.
  int64_t disk_write_us = 0;                     ///< The duration of the last write to the WAL.

 private:
  [[nodiscard]] ServerSummary summary() const;
  [[nodiscard]] bool is_current(const Epoch& epoch) const;
  std::string next_operation();
  void report_full_state();
  void report_disk();

  Server server_;
  std::unique_ptr<Trace> trace_;
  std::optional<StateReporter> state_;
  EventFeed feed_;
  bool has_file_ = false, active_ = false;
  /// The promise and the log length on disk, if they have been reported since the full state.
  std::optional<std::pair<Epoch, LogIndex>> disk_;
  uint64_t operations_ = 0;
};

}  // namespace paxoscope::native
