// Notices that a server was started from an older copy of its data directory.
//
// Such a server has forgotten votes and entries, and may number its writes as it did before, so that it takes
// an old write's reply for a new one's. The copy has the right ID, and only the peers can tell: each
// remembers how far the others' directories had come, and reminds them of that first on every new connection.
#pragma once

#include <cstdint>
#include <map>

#include "node/host/common/deadline.h"
#include "node/host/common/identity.h"
#include "node/host/common/ports.h"

namespace paxoscope::native {

/// How far a data directory has come. Everything in it is durable before a peer is told.
struct DirectoryProgress {
  uint64_t directory = 0;
  uint32_t incarnation = 0;
  uint64_t process = 0;  ///< A random number, which tells apart two starts with the same incarnation.
  LogIndex committed = 0;

  /// Returns whether this is the same directory, and lacks something that it had in `earlier`.
  [[nodiscard]] bool has_lost(const DirectoryProgress& earlier) const {
    return directory == earlier.directory &&
           (incarnation < earlier.incarnation || committed < earlier.committed ||
            (incarnation == earlier.incarnation && process != earlier.process));
  }
};
template <class A>
void fields(A& a, DirectoryProgress& m) {
  a(m.directory, m.incarnation, m.process, m.committed);
}

class RollbackGuard {
 public:
  static constexpr int64_t kIntervalMs = 200;

  /// `identity` is the roster's, and `committed` the commit index that the server has started with.
  RollbackGuard(const Identity& identity, LogIndex committed, HostRuntime& runtime, PeerNetwork& network)
      : identity_(identity),
        network_(network),
        own_{identity.folder, identity.incarnation, runtime.random(), committed} {}

  void peer_connected(ServerId peer);
  /// Takes a peer's own progress.
  void receive_progress(ServerId from, const DirectoryProgress& progress);
  /// Takes what a peer remembers about this server.
  void receive_reminder(const DirectoryProgress& progress);
  /// Tells the peers about this server's progress, if that is due. `committed` must be durable.
  void announce(LogIndex committed, int64_t now_ms);

  /// Returns whether a peer has shown that this server's directory is an older copy.
  [[nodiscard]] bool is_outdated() const { return is_outdated_; }

 private:
  void remind(ServerId peer);

  const Identity& identity_;
  PeerNetwork& network_;
  DirectoryProgress own_;
  std::map<ServerId, DirectoryProgress> peers_;
  ServerSet uninformed_ = 0;  ///< The peers that have connected since the last announcement.
  int64_t next_announcement_ms_ = kImmediately;
  bool is_outdated_ = false;
};

}  // namespace paxoscope::native
