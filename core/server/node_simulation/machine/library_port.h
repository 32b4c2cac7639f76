// The front end of a program that embeds a server and uses the sessions of `Node`, which Redis clients never
// reach. It accepts `SESSION` and `ONCE session sequence command…`, and replies as the store does. `PROPOSE
// entry` proposes an application's entry, and replies with its answer as a string.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "node/node.h"
#include "node/store/resp.h"
#include "node_simulation/machine/process_context.h"

namespace paxoscope::native::sim {

/// A connection carries one command. Requests in flight refer to the port, so it must outlive the host.
class LibraryPort final : private SocketHandler {
 public:
  LibraryPort(const ProcessContext& process, uint16_t port, NodeCore& node,
              std::function<uint64_t()> wall_ms);

 private:
  void on_received(SocketId socket, std::string_view bytes) override;
  void on_closed(SocketId socket) override { process_.network.close(socket); }

  void open_session(SocketId socket);
  void propose(SocketId socket, std::string_view entry);
  void propose_once(SocketId socket, resp::Words words);
  void reply(SocketId socket, std::string bytes);

  const ProcessContext& process_;
  NodeCore& node_;
  std::function<uint64_t()> wall_ms_;
};

}  // namespace paxoscope::native::sim
