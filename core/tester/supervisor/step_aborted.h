// The exception that ends a node from deep inside the handling of a system call.
#pragma once

#include <csignal>
#include <string>

#include "base/result.h"
#include "process/node_runner.h"

namespace paxoscope::testing::supervisor {

/// It never leaves VirtualNode.
struct StepAborted {
  Result<NodeEnd> end;  ///< An error means that the test has failed, and not the node.
};

/// Reports that something other than the supervisor has killed a thread, such as the out-of-memory killer.
[[noreturn]] inline void abort_as_killed() {
  throw StepAborted{NodeEnd{NodeEnd::Kind::signal, SIGKILL}};
}

inline Error unavailable(const std::string& reason) {
  return Error{"Virtual time cannot work here, because " + reason + "."};
}

}  // namespace paxoscope::testing::supervisor
