// Decides which data formats this server may propose, from who the members are and what PeerFormats knows
// about each of them.
#pragma once

#include "node/host/peer_formats.h"
#include "node/host/ports.h"
#include "node/host/roster.h"

namespace paxoscope::native {

class MemberFormats {
 public:
  MemberFormats(const PeerFormats& peers, const Roster& roster, const Replica<Payload>& replica, bool has_log,
                const NodeOptions& options, const PeerNetwork& network)
      : peers_(peers),
        roster_(roster),
        replica_(replica),
        has_log_(has_log),
        options_(options),
        network_(network) {}

  /// Returns whether every member is known to understand numbered writes.
  [[nodiscard]] bool may_number_writes() const;
  /// Returns whether some member, which may be this server, is known not to.
  [[nodiscard]] bool has_older_member() const;
  /// Returns whether a membership entry may depend on the roster's version (roster_version.h).
  [[nodiscard]] bool may_propose_conditionally() const;
  [[nodiscard]] MemberVersions versions() const;
  /// Returns the members of the replica's newest configuration.
  [[nodiscard]] ServerSet members() const {
    return has_log_ ? replica_.durable().facts().members : roster_.identity().first;
  }
  /// Returns the servers whose formats count, which includes those that are to become members.
  [[nodiscard]] ServerSet servers() const { return members() | roster_.wanted(); }

 private:
  /// Returns servers(), without the joining ones that are not running.
  [[nodiscard]] ServerSet active_servers() const;

  const PeerFormats& peers_;
  const Roster& roster_;
  const Replica<Payload>& replica_;
  bool has_log_;
  const NodeOptions& options_;
  const PeerNetwork& network_;
};

}  // namespace paxoscope::native
