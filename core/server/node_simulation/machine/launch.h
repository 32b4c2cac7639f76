// The command line of a simulated `paxoscope serve`.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/rng.h"
#include "base/types.h"
#include "node/address.h"
#include "replica/options.h"

namespace paxoscope::native::sim {

/// Names a computer with a disk, a clock and at most one server process. Machines are numbered from 0.
using MachineId = uint32_t;

/// The options that may differ between the servers of a cluster, and between the starts of one server.
struct ServerSettings {
  uint32_t election_ms = 300;
  uint32_t timeout_ms = 2'000;
  ReadPath reads = ReadPath::read_index;
  uint64_t snapshot_bytes = 8'000;     ///< A snapshot is taken after this many bytes of WAL records.
  uint64_t retained_bytes = 2'000;     ///< The log is compacted this many bytes after a snapshot.
  uint64_t peer_queue_bytes = 64'000;  ///< Messages to a peer are dropped beyond this backlog.
};

/// Draws small timeouts and thresholds, so that a run of a few seconds reaches the rare paths. The read mode
/// is `lease` only if `leases` is true.
ServerSettings draw_settings(Rng& random, bool leases);
/// Raises the thresholds and the timeout for a cluster with a bandwidth. As in a real server, several large
/// values then fit between two snapshots, and into a request's timeout.
void allow_for_large_values(ServerSettings& settings);
/// Returns the settings as flags, for a report.
std::string describe(const ServerSettings& settings);

/// The bytes of a snapshot file. Null stands for no file.
using Backup = std::shared_ptr<const std::string>;

struct Launch {
  ServerSettings settings = {};
  ServerId id = 0;                           ///< --id, for a founding member.
  std::vector<ServerAddress> peers = {};     ///< --peers, for a founding member.
  ServerAddress join = {};                   ///< --join, unless its port is 0. The machine supplies --at.
  bool learner = false;                      ///< --learner.
  Backup restore = {};                       ///< --restore.
  std::vector<ServerId> found_without = {};  ///< --found-without.
  QuorumSizes quorums = {};                  ///< --read-quorum and --write-quorum.
};

}  // namespace paxoscope::native::sim
