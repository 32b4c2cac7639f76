// Answers other servers' requests for the parts of a snapshot.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/storage/lagging_peers.h"
#include "node/host/storage/snapshot_catalog.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

/// Parts are read in order, each when it is requested. Only the newest one may be requested again.
class SnapshotSender {
 public:
  /// A transfer is forgotten after `idle_timeout_ms` without a request.
  SnapshotSender(int64_t idle_timeout_ms, const SnapshotCatalog& catalog, LaggingPeers& lagging,
                 Storage& storage, PeerNetwork& network, PathCounters& paths)
      : idle_timeout_ms_(idle_timeout_ms),
        catalog_(catalog),
        lagging_(lagging),
        storage_(storage),
        network_(network),
        paths_(paths) {}

  void answer(ServerId to, const PartRequest& request, int64_t now_ms);
  /// Forgets the transfers whose receiver has gone or given up, so that they do not keep old files alive.
  void prune(int64_t now_ms);
  /// Returns the snapshots that are being read.
  [[nodiscard]] std::set<LogIndex> in_use() const;

 private:
  struct Transfer {
    LogIndex requested = 0;
    LogIndex file = 0;  ///< The requested snapshot, or a newer one.
    uint64_t next_part = 0;
    std::unique_ptr<Parts> parts;  ///< Null once the end has been read.
    std::string last_part;
    int64_t expires_ms = 0;
  };

  void begin(ServerId to, LogIndex index);
  static bool advance_to(Transfer& transfer, const PartRequest& request);

  int64_t idle_timeout_ms_;
  const SnapshotCatalog& catalog_;
  LaggingPeers& lagging_;
  Storage& storage_;
  PeerNetwork& network_;
  PathCounters& paths_;
  std::map<ServerId, Transfer> transfers_;
};

}  // namespace paxoscope::native
