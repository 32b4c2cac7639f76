// A user's program that the simulated servers run in addition to the key-value store. The store stays,
// because the operator's procedures use its commands.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "node/node.h"

namespace paxoscope::native::sim {

class Application {
 public:
  virtual ~Application() = default;

  /// Returns the state machine of a server that is starting. It must pass the entries that are not the
  /// application's on to `store`. Calling `interrupt` makes Cluster::run_until() return a notice.
  virtual std::unique_ptr<NodeCore::Machine> start(ServerId server, NodeCore::Machine& store,
                                                   std::function<void()> interrupt) = 0;
  /// Called when that server has started, or has failed to.
  virtual void finish_start() = 0;
  /// Returns an entry's label for the trace, or an empty string if it is the store's.
  [[nodiscard]] virtual std::string label(std::string_view entry) const = 0;
};

}  // namespace paxoscope::native::sim
