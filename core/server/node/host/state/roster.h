// The servers of a cluster, and which of them are to be members.
//
// The log says who is to be a member, so every server knows it and whoever leads can bring it about
// (membership_reconciler.h). Joins are entries too, and servers get their IDs in the order of the log.
#pragma once

#include <cstdint>
#include <utility>

#include "node/host/common/host_paths.h"
#include "node/host/common/identity.h"
#include "node/host/state/log_entries.h"
#include "node/host/state/snapshot_header.h"

namespace paxoscope::native {

class Roster {
 public:
  Roster(Identity identity, PathCounters& paths);

  const Identity& identity() const { return identity_; }
  ServerId self() const { return identity_.id; }
  const ServerAddress& own_address() const { return identity_.find(identity_.id)->address; }
  /// Returns null if this server has not heard of that one.
  const Identity::Server* find(ServerId id) const { return identity_.find(id); }
  const Identity::Server* find_by_directory(uint64_t directory) const;
  /// Returns the servers that are to be members, including the learners.
  ServerSet wanted() const { return identity_.wanted; }
  ServerSet learners() const { return learners_; }
  ServerSet voters() const { return identity_.wanted & ~learners_; }
  /// Returns how many servers can still join. No ID is used twice.
  uint32_t ids_left() const { return kMaxServerId - identity_.servers.back().address.id; }

  // --- From the log. After a restart these are applied again, to an identity that may reflect later entries.

  void apply_members(ServerSet members);
  void apply_learner_change(const LearnerChange& change);
  /// Gives the server the next unused ID, unless it has one or the cluster has no room for it.
  void apply_join(Identity::Server server, bool as_learner);
  void apply_restore(LogIndex positions_from);
  void install(const HostPart& snapshot);

  // --- From peers

  /// Records the data directory of a known server when it is first met.
  void record_directory(ServerId id, uint64_t directory);
  void change_address(const ServerAddress& address);

  /// Returns whether the identity has changed since the last call, and so must be stored.
  bool take_changed() { return std::exchange(changed_, false); }
  /// Returns whether a server or an address has been learned since the last call.
  bool take_servers_changed() { return std::exchange(servers_changed_, false); }

 private:
  void learn(const Identity::Server& server);
  void check_invariants() const;

  Identity identity_;
  PathCounters& paths_;
  ServerSet learners_ = 0;  ///< The wanted servers that have no vote, according to the applied log.
  bool changed_ = false;
  bool servers_changed_ = false;
};

}  // namespace paxoscope::native
