// The simulator's counterpart of ask_to_join(): one request to join a cluster, and its answer.
#pragma once

#include <functional>
#include <string>

#include "base/result.h"
#include "node/host/common/hello.h"
#include "node_simulation/machine/process_context.h"

namespace paxoscope::native::sim {

class JoinCall final : private SocketHandler {
 public:
  /// Receives the payload of the cluster's answer, or why there is none.
  using Done = std::function<void(const Result<std::string>&)>;

  /// The call must live as long as the process.
  JoinCall(const ProcessContext& process, uint16_t port, const Hello& request, Done done);

 private:
  void on_received(SocketId socket, std::string_view bytes) override;
  void on_closed(SocketId socket) override;
  void end(const Result<std::string>& outcome);

  const ProcessContext& process_;
  uint64_t seed_;
  Done done_;
  SocketId socket_;
  std::string input_;
};

}  // namespace paxoscope::native::sim
