// The client's side of the connections to simulated servers: it sends commands and pairs them with replies.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "node_simulation/machine/cluster.h"
#include "node_simulation/workload/server_reply.h"

namespace paxoscope::native::sim::workload {

using CommandWords = std::vector<std::string>;

class ClientConnections {
 public:
  /// Called exactly once for each command: with its reply, or with a broken one if the connection ends first.
  using OnReply = std::function<void(const ServerReply&)>;

  explicit ClientConnections(Cluster& cluster) : cluster_(cluster) {}

  /// With `inline_commands`, the connection sends lines of words instead of RESP arrays.
  ConnectionId open(MachineId machine, bool inline_commands = false, FrontEnd front_end = FrontEnd::redis);
  [[nodiscard]] bool is_open(ConnectionId connection) const { return connections_.contains(connection); }
  /// Queues a command on an open connection. It leaves at the next flush().
  void send(ConnectionId connection, const CommandWords& words, OnReply on_reply);
  /// Sends what was queued, in one piece for each connection.
  void flush();
  /// Does nothing if the connection has already ended.
  void close(ConnectionId connection);
  void close_all();
  /// Returns whether a command that was sent to this machine is waiting for its reply.
  [[nodiscard]] bool awaits_reply_from(MachineId machine) const;

  /// Fails if the bytes are not replies, or if no command is waiting for them.
  Result<void> receive(ConnectionId connection, std::string_view bytes);
  /// Called when the server's side has ended the connection.
  void closed(ConnectionId connection);

 private:
  struct Connection {
    MachineId machine = 0;
    bool inline_commands = false;
    std::string output = {}, input = {};
    std::deque<OnReply> waiting = {};
  };

  Cluster& cluster_;
  std::map<ConnectionId, Connection> connections_;
  std::vector<ConnectionId> unflushed_;
};

}  // namespace paxoscope::native::sim::workload
