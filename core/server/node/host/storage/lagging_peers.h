// Follows the peers that are catching up from one of this server's snapshots.
//
// Such a peer needs every entry after its snapshot. If compaction took one, the peer would have to fetch the
// next snapshot, and under steady writes it would never catch up.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "node/host/common/ports.h"
#include "node/host/storage/snapshot_catalog.h"

namespace paxoscope::native {

class LaggingPeers {
 public:
  /// Each peer is asked for its progress at this interval.
  static constexpr int64_t kProbeIntervalMs = 100;

  /// A peer is given up after `idle_timeout_ms` without progress.
  LaggingPeers(int64_t idle_timeout_ms, PeerNetwork& network, HostRuntime& runtime)
      : idle_timeout_ms_(idle_timeout_ms), network_(network), runtime_(runtime) {}

  /// Reports that a message to `peer` names the snapshot at `index`. That alone holds nothing back, because
  /// the peer may be frozen.
  void offered(ServerId peer, LogIndex index) { offers_[peer] = index; }
  /// Reports a probe from `peer`. A transfer begins with one.
  void probed_by(ServerId peer);
  /// Reports that `peer` has been sent `bytes` more of the snapshot at `index`.
  void part_sent(ServerId peer, LogIndex index, uint64_t bytes);
  /// Reports that `peer` has stored and applied the log up to `progress`, and this server up to `applied`.
  void progressed(ServerId peer, LogIndex progress, LogIndex applied);
  /// Forgets the peers that have stalled, and probes the others.
  void maintain();

  [[nodiscard]] std::vector<SnapshotCatalog::Need> needs() const;

 private:
  struct Peer {
    SnapshotCatalog::Need need = {};
    LogIndex target = UINT64_MAX;  ///< What this server had applied at the peer's previous answer.
    int64_t expires_ms = 0;
    int64_t next_probe_ms = 0;
  };

  Peer& renew(ServerId id, LogIndex index);

  int64_t idle_timeout_ms_;
  PeerNetwork& network_;
  HostRuntime& runtime_;
  std::map<ServerId, LogIndex> offers_;
  std::map<ServerId, Peer> peers_;
};

}  // namespace paxoscope::native
