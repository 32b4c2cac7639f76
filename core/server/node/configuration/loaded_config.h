// A replica's configuration file, loaded before its peers are known. See omnipaxos::Paxos::with_hocon.
#pragma once

#include <string>
#include <vector>

#include "node/configuration/settings.h"
#include "omnipaxos/config/config.h"

namespace paxoscope::native {

/// A parsed file. Its keys and values are checked when a replica is created from it.
class HoconConfig {
 public:
  /// Parses a HOCON file, or a TOML file if `path` ends in ".toml".
  static Result<HoconConfig> load_file(const std::string& path);

  /// Returns the validated configuration of a replica with these peers, in any order. Fails if the file lists
  /// different peers.
  Result<omnipaxos::Config> with_peers(std::vector<ServerId> peers) const;

 private:
  Setting root_;
  std::string path_;
};

}  // namespace paxoscope::native
