// Notices that a server was started from an older copy of its data directory.
//
// Such a server has forgotten votes and entries, and may number its writes as it did before, so that it takes
// an old write's reply for a new one's. The copy has the right ID, and only the peers can tell: each stores
// the others' positions, and reminds them of those first on every new connection.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "node/host/common/deadline.h"
#include "node/host/common/host_context.h"
#include "node/host/common/identity.h"
#include "node/host/common/local_replica.h"
#include "node/host/state/directory_progress.h"

namespace paxoscope::native {

class RollbackGuard {
 public:
  static constexpr int64_t kIntervalMs = 200;

  /// `identity` is the roster's, and `stored` is what record() returned before this start.
  RollbackGuard(HostContext& context, const Identity& identity, const LocalReplica& replica,
                const std::vector<DirectoryProgress>& stored);

  // --- From the network

  void peer_connected(ServerId peer);
  /// Takes a peer's own progress.
  void receive_progress(ServerId from, DirectoryProgress progress);
  /// Takes what a peer remembers about this server.
  void receive_reminder(const DirectoryProgress& progress);

  // --- In a round, in this order

  /// Returns whether record() is to be stored. That is only so if the replica needs a write anyway.
  bool take_changed(int64_t now_ms);
  /// Tells the peers about this server's position, if that is due. `committed` and record() must be durable.
  void announce(LogIndex committed, int64_t now_ms);

  // --- Queries

  /// Returns whether a peer has shown that this server's directory is an older copy.
  [[nodiscard]] bool is_outdated() const { return is_outdated_; }
  [[nodiscard]] std::vector<DirectoryProgress> record() const;

 private:
  void remind(ServerId peer);

  HostContext& context_;
  const Identity& identity_;
  const LocalReplica& replica_;

  DirectoryProgress own_;  ///< As last announced.
  std::map<ServerId, DirectoryProgress> peers_;
  std::map<ServerId, uint64_t>
      reported_copies_;  ///< The process of each peer that was last logged as a copy.
  /// Has shown that this directory is a copy. It is stored, and stops the server whenever a peer connects.
  std::optional<DirectoryProgress> exposing_reminder_;
  uint64_t register_position_ = 0;
  std::optional<uint64_t> last_write_;  ///< The log's length, or the number of a register's write.
  ServerSet uninformed_ = 0;            ///< The peers that have connected since the last announcement.
  int64_t next_announcement_ms_ = kImmediately;
  int64_t next_record_ms_ = kImmediately;
  bool peers_changed_ = false;
  bool is_outdated_ = false;
};

}  // namespace paxoscope::native
