// The simulator's counterpart of `Clients`: the real client connections of a server, on simulated sockets.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "node/store/client_connection.h"
#include "node_simulation/machine/process_context.h"

namespace paxoscope::native::sim {

/// Commands in flight refer to its connections, so it must outlive the host.
class ClientPort {
 public:
  ClientPort(const ProcessContext& process, uint16_t port, Commands& commands, const ClientLimits& limits);
  ClientPort(const ClientPort&) = delete;
  ClientPort& operator=(const ClientPort&) = delete;
  ~ClientPort();

 private:
  class Connection;

  void check_timeouts_later();

  const ProcessContext& process_;
  Commands& commands_;
  ClientLimits limits_;
  std::shared_ptr<ClientCounts> counts_ = std::make_shared<ClientCounts>();
  std::vector<std::unique_ptr<Connection>> connections_;  ///< Closed ones stay.
};

}  // namespace paxoscope::native::sim
