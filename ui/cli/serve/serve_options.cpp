#include "ui/cli/serve/serve_options.h"

#include <CLI/CLI.hpp>

#include "base/text.h"
#include "protocols.h"
#include "ui/cli/serve/serve_config.h"

namespace paxoscope::command {

namespace {

void add_common_serve_options(CLI::App& command, ServeArguments& to, uint32_t max_timeout_ms) {
  command.add_option("--config", to.config,
                     "Read options from this file: TOML if its name ends in .toml, otherwise HOCON.\n"
                     "Its keys are the names of the flags, such as timeout_ms. Flags override the file.");
  command.add_option("--data", to.data,
                     "Data directory for the write-ahead log and snapshots. Created if it does not exist.");
  command.add_option("--id", to.id,
                     "This server's ID in --peers. Stored in the data directory on the first start.");
  command.add_option(
      "--peers", to.peers,
      "All servers, including this one, separated by commas: ID=HOST:PORT, or ID=PORT for loopback.\n"
      "Stored in the data directory on the first start.");
  command.add_option(
      "--found-without", to.found_without,
      "Found a new cluster without these absent servers (IDs, separated by commas), which can start\n"
      "later. Pass it to all the others, on their first start only. Default: wait for every server.");
  command.add_option(
      "--at", to.at,
      "Address at which peers reach this server (HOST:PORT or PORT). If it has changed since the\n"
      "last start, the server announces it to the others.");
  command.add_option("--clients", to.clients,
                     "Address for Redis clients (HOST:PORT, PORT or off). Default: the peer port plus 1000.");
  command.add_option(
      "--page", to.page,
      "Address for HTTP, on loopback only (HOST:PORT, PORT or off). Default: the peer port plus 2000.\n"
      "With --tls, it serves neither keys nor the live view.");
  command.add_option(
      "--metrics", to.metrics,
      "An extra address that serves only /health and /metrics (HOST:PORT, or PORT for loopback). "
      "Use 0.0.0.0:PORT for every interface.");
  command.add_option(
      "--tls", to.tls,
      "Directory with ca.pem, cert.pem and key.pem for mutual TLS; required for addresses other than "
      "loopback.\nUse --tls off to restart a TLS server in plain text. With serve-register, it also "
      "allows\nother addresses, for a trusted network.");
  command.add_option("--trace", to.trace, "Write the server's events to this file as JSON lines.");
  command.add_flag(
      "--explain", to.explain,
      "Show the rule behind each step in the live view. This costs throughput even while nobody\n"
      "watches. --trace implies it.");
  command
      .add_option("--timeout-ms", to.timeout_ms,
                  "Request timeout: a request that does not reach a quorum in this time gets an error.")
      ->check(CLI::Range(1U, max_timeout_ms))
      ->capture_default_str();
}

/// Reads the configuration file once the flags are known. `required` must come from one of the two.
void read_config_after_flags(CLI::App& command, const ServeArguments& arguments, const char* required) {
  command.parse_complete_callback([&command, &arguments, required] {
    if (command.count("--config") != 0) {
      const Result<void> applied = apply_config_file(command, arguments.config);
      if (!applied) throw CLI::ValidationError(applied.error().text);
    }
    if (command.count(required) == 0) throw CLI::ValidationError(concat(required, " is required"));
  });
}

}  // namespace

void describe_serve(CLI::App& command, ServeArguments& to) {
  add_common_serve_options(command, to, 600'000);
  command.add_option("--join", to.join,
                     "Join a running cluster through this member (HOST:PORT or PORT). Requires --at.\n"
                     "Ignored once the server has joined.");
  command.add_flag("--learner", to.learner,
                   "With --join: join as a non-voting learner until MEMBERS PROMOTE. Raft only.");
  command.add_option(
      "--restore", to.restore,
      "Load a snapshot file, written by the SNAPSHOT command, into a new cluster. Pass it to every "
      "server.\nIgnored once the cluster has been restored from this file.");
  command.add_option("--protocol", to.protocol,
                     "Replication protocol. Default: raft-both (Raft with PreVote and CheckQuorum).");
  command
      .add_option(
          "--reads", to.reads,
          "How reads are served. quorum: confirmed with a majority (ReadIndex); lease: from a leader lease,\n"
          "which assumes a clock drift of at most 5%; log: appended to the log like writes.")
      ->check(CLI::IsMember({"quorum", "lease", "log"}))
      ->default_str("quorum");
  command
      .add_option("--election-ms", to.election_ms,
                  "Election timeout: a leader that is silent for this long is replaced.")
      ->check(CLI::Range(50, 60'000))
      ->capture_default_str();
  command.footer(
      "--data is required, as a flag or in the --config file.\n"
      "Exit code: 0 after a clean shutdown, 1 if the disk fails or its data is corrupt, 2 for invalid "
      "input.");
  read_config_after_flags(command, to, "--data");
}

void describe_serve_register(CLI::App& command, ServeArguments& to) {
  add_common_serve_options(command, to, UINT32_MAX);
  ServeRegisterArguments& own = to.register_options.emplace();
  command.add_option("--file", own.file,
                     "A register file written by version 0.0.1, imported if it exists. Without "
                     "--data, it also\n"
                     "names the data directory, FILE.d. Default: paxoscope-register-ID.json.");
  command.add_option("--io-timeout-ms", own.io_timeout_ms, "How long an HTTP request may take to arrive.")
      ->check(CLI::Range(1U, UINT32_MAX))
      ->capture_default_str();
  command.add_option("--read-quorum", own.read_quorum,
                     "Servers that must answer a query. Default: a majority. Stored in the data directory "
                     "on\nthe first start.");
  command.add_option("--write-quorum", own.write_quorum,
                     "Servers that must store a value. Default: a majority. Stored in the data directory "
                     "on\nthe first start.");
  command.add_flag("--read-local", own.read_local,
                   "Answer reads from this server's own copy, which may be stale.");
  command.add_flag("--one-at-a-time", own.one_at_a_time,
                   "Buffer each request until the earlier ones have finished.");
  command.footer("--id is required, as a flag or in the --config file.");
  read_config_after_flags(command, to, "--id");
}

std::string simulator_only_error(const std::string& protocol) {
  const Protocol<Command>* simulated = find_protocol(protocol);
  if (simulated == nullptr || !simulated->info().traits.signs_messages) return {};
  return concat("--protocol: ", protocol,
                " runs only in the simulator, because its signatures are simulated; ",
                "use it with 'paxoscope run' or 'paxoscope open'");
}

}  // namespace paxoscope::command
