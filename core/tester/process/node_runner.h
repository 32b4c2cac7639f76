// The interface between Maelstrom's protocol and the two kinds of time. It deals in processes and bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope::testing {

/// One call of NodeRunner::run_until() returns at most about this much of each stream of a node.
inline constexpr size_t kMaxNodeOutputBytes = size_t{1} << 20;

struct NodeLaunch {
  std::vector<std::string> arguments = {};    ///< The first is the absolute path of an executable file.
  std::vector<std::string> environment = {};  ///< NAME=VALUE, added to this process's environment.
  std::string directory = {};                 ///< The working directory.
};

/// Why a node no longer runs. The runner has already killed whatever was left of it.
struct NodeEnd {
  enum class Kind : uint8_t { exit, signal, endless_loop, memory_limit };
  Kind kind = Kind::exit;
  int number = 0;         ///< The exit status or the signal.
  std::string text = {};  ///< The limit that was exceeded, such as "the limit is 1 GB".
};

/// What one node has done. The bytes need not end at a line break.
struct NodeOutput {
  ServerId server = 0;
  std::string standard_output = {};
  /// Includes all that the node wrote here before the last byte of `standard_output`.
  std::string standard_error = {};
  std::optional<NodeEnd> end = {};  ///< Follows the last bytes of both streams.
};

/// The nodes of one run, numbered from 1. One thread creates, uses and destroys a runner. A node includes
/// every process that it starts, and none outlives the runner or this process. The clock starts at 0.
class NodeRunner {
 public:
  NodeRunner() = default;
  NodeRunner(const NodeRunner&) = delete;
  NodeRunner& operator=(const NodeRunner&) = delete;
  virtual ~NodeRunner() = default;

  /// Starts a node that is not running. An error means that the program cannot be started.
  virtual Result<void> start(ServerId server, const NodeLaunch& launch) = 0;
  /// Kills a node, if it runs, and discards its unread input and its unreported output.
  virtual void kill(ServerId server) = 0;
  /// Queues bytes for a node's standard input. It never blocks, however much the node has left unread.
  virtual void write(ServerId server, std::string_view bytes) = 0;
  /// Returns how many bytes a running node has not read yet, whether they are still queued or in its pipe.
  [[nodiscard]] virtual size_t backlog(ServerId server) const = 0;

  /// Runs the nodes until `deadline_us`, which may be the current time, or until the earlier instant at which
  /// one of them has written or ended. Appends what they did at that instant to `outputs`, and returns the
  /// new current time. An error means that the test itself has failed or was interrupted.
  virtual Result<TimeUs> run_until(TimeUs deadline_us, std::vector<NodeOutput>& outputs) = 0;

  /// Returns for how long, in total, a busy machine has kept this run waiting for a processor. Virtual time
  /// has no lag.
  [[nodiscard]] virtual TimeUs lag_us() const { return 0; }
  /// Brings lag_us() up to date, for a wait that is shorter than the runner's usual sampling interval.
  virtual void measure_lag() {}

  /// Returns a sentence that says why the run so far may not repeat even in virtual time, or an empty
  /// string.
  [[nodiscard]] virtual std::string inexact_reason() const { return ""; }
};

}  // namespace paxoscope::testing
