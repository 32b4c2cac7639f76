// A server's configuration from a HOCON or TOML file, as in the tutorial. Native programs only.
//
//   { config_id: 1, pid: 1, peers: [2, 3], log_file_path: "/tmp/server-1.log",
//     skip_prepare_use_leader: { n: 1, priority: 0, pid: 2 } }
//
// web/docs/library.md lists the keys.
#pragma once

#include <string>

#include "omnipaxos/config/config.h"

namespace paxoscope::native {

inline constexpr size_t kMaxConfigBytes = 64 * 1024;

/// Reads HOCON text; `name` stands before the line in errors: "server.conf:3: …". An unknown key, a wrong type and
/// what omnipaxos::validate refuses are errors. Substitutions work as in HOCON. Includes are relative to the directory in
/// `name`, which is the working directory if `name` has none. See web/docs/library.md.
Result<omnipaxos::Config> config_from_hocon(const std::string& text, const std::string& name = "configuration");
/// The same settings in TOML.
Result<omnipaxos::Config> config_from_toml(const std::string& text, const std::string& name = "configuration");
/// Reads a file: TOML if its name ends in ".toml", else HOCON. Opens no log: open_file_logger(config.log_file_path) does.
Result<omnipaxos::Config> with_hocon(const std::string& path);

}  // namespace paxoscope::native
