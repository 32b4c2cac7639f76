#include <CLI/CLI.hpp>

#include "ui/cli/serve/live_commands.h"

namespace paxoscope::command {

void describe_cluster(CLI::App& command, ClusterArguments& to) {
  command.add_option("--protocol", to.protocol, "Replication protocol, as for serve.")->capture_default_str();
  command
      .add_option(
          "--port", to.port,
          "The first of three consecutive peer ports. The Redis ports are 1000 higher, the HTTP ports\n"
          "2000 higher, and the live view is on the port below the first HTTP port.")
      ->check(CLI::Range(1, 63'533))
      ->capture_default_str();
  command.footer(
      "Press Enter, or send SIGUSR1, to restart the servers that have stopped. Ctrl-C stops all servers and\n"
      "deletes their data.");
}

void describe_watch(CLI::App& command, WatchArguments& to) {
  command
      .add_option(
          "--peers", to.peers,
          "Peer addresses of one or more servers, separated by commas: HOST:PORT or PORT, each with an\n"
          "optional ID= in front. The other members are found through them.")
      ->required();
  command.add_option("--tls", to.tls,
                     "Directory with ca.pem, cert.pem and key.pem. A client certificate is enough.");
  command.add_option("--save", to.save, "Write the cluster's trace to this file, up to 1 GiB.");
  command.add_option("--page", to.page,
                     "Address of the live view, on loopback only (HOST:PORT, PORT or off).\n"
                     "Default: port 9099, or off with --save.");
  command.footer(
      "Exit code: 0 after Ctrl-C, 1 if the trace cannot be written, 2 for invalid input or if no server "
      "answers.");
}

}  // namespace paxoscope::command
