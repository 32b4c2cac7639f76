// The settings of a quorum register server.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace paxoscope {

/// The two quorum sizes together must exceed the number of servers. The data directory records them at the
/// first start, and a server refuses other sizes in its settings and at its peers.
struct RegisterSettings {
  uint32_t read_quorum = 0;    ///< Servers that must answer a query. 0: as recorded, or a majority.
  uint32_t write_quorum = 0;   ///< Servers that must store a value. 0: as recorded, or a majority.
  bool read_local = false;     ///< Answer reads from this server's own copy, which may be stale.
  bool one_at_a_time = false;  ///< Buffer each request until the earlier ones at this server have finished.
  std::chrono::milliseconds http_timeout{10'000};  ///< How long an HTTP request may take to arrive.
  std::string json_file = {};  ///< A file of release 0.0.1 to import if it exists. It is only made private.
};

/// Returns the data directory that goes with a JSON file: "paxoscope-register-1" for the default name
/// "paxoscope-register-1.json", and otherwise the file's path followed by ".d".
std::string register_directory_for(const std::string& json_file);

}  // namespace paxoscope
