// The subcommands `cluster` and `watch`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "default_protocols.h"

namespace CLI {
class App;
}

namespace paxoscope::command {

struct ClusterArguments {
  std::string protocol = kDefaultServerProtocol;
  uint16_t port = 7101;  ///< The first server's peer port.
};
void describe_cluster(CLI::App& command, ClusterArguments& to);
/// Runs three servers until SIGINT, SIGTERM or SIGHUP, then removes their data. Returns the exit code.
int run_cluster(const ClusterArguments& arguments);

struct WatchArguments {
  std::string peers;
  std::string tls;                  ///< A directory with certificates; empty for plain text.
  std::string save;                 ///< The file for the trace; empty for none.
  std::optional<std::string> page;  ///< "HOST:PORT" or "off". Unset: the default port, or off with `save`.
};
void describe_watch(CLI::App& command, WatchArguments& to);
/// Serves the live view of a running cluster or saves its trace, until SIGINT or SIGTERM. Returns the exit
/// code.
int watch_cluster(const WatchArguments& arguments);

}  // namespace paxoscope::command
