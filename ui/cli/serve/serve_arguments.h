// The arguments of `serve` and `serve-register`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace paxoscope::command {

/// The options that only serve-register has.
struct ServeRegisterArguments {
  std::string file;  ///< Empty: paxoscope-register-ID.json.
  uint32_t io_timeout_ms = 10'000;
  uint32_t read_quorum = 0;  ///< 0: the data directory's, or a majority, as for `write_quorum`.
  uint32_t write_quorum = 0;
  bool read_local = false;
  bool one_at_a_time = false;
};

struct ServeArguments {
  uint32_t id = 0;  ///< 0: read it from the data directory, as for empty `peers`.
  std::string peers;
  std::string join;  ///< "HOST:PORT" of a member. Empty: the cluster is new or already known.
  std::string at;    ///< "HOST:PORT" at which peers reach a joining server.
  std::string data;
  std::string restore;   ///< A snapshot that a new cluster starts from. Empty: none.
  std::string protocol;  ///< Empty: the data directory's, or raft-both.
  std::string clients;   ///< "HOST:PORT" or "off". Empty: the peer port plus 1000.
  std::string page;      ///< "HOST:PORT" or "off". Empty: the peer port plus 2000.
  std::string trace;     ///< A file for the event trace. Empty: none.
  std::string tls;       ///< A directory with certificates. Empty: serve loopback only.
  std::string reads;     ///< Empty if --reads is not given, which means "quorum".
  uint32_t election_ms = 300;
  uint32_t timeout_ms = 2000;
  std::string config;   ///< The configuration file, whose values are already in the other fields.
  std::string metrics;  ///< "HOST:PORT" for /health and /metrics alone. Empty: no such port.
  bool learner = false;
  std::optional<ServeRegisterArguments> register_options;  ///< Set for serve-register.
  bool explain = false;                                    ///< Tell watchers the rule behind each step.
  std::string found_without;  ///< The IDs of absent founders, separated by commas.
};

/// Returns the error message for a protocol that exists only in the simulator, or "" for any other ID.
std::string simulator_only_error(const std::string& protocol);

}  // namespace paxoscope::command
