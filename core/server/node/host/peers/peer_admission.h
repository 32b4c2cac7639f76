// Decides which servers may connect, and logs refusals in both directions, each reason once.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "node/host/common/hello.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/common/replies.h"
#include "node/host/peers/directory_conflict.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/peers/register_quorums.h"
#include "node/host/state/founding_gate.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

/// In the functions below, `has_commits` says that this server has applied an entry.
class PeerAdmission {
 public:
  /// The refusal that makes a removed server exit. Its text is part of the peer protocol.
  static constexpr const char* kRemoved = "it was removed";

  PeerAdmission(Roster& roster, const FoundingGate& gate, RegisterQuorums& quorums, PeerDialer& dialer,
                const PeerNetwork& network, bool reconfigures, const LogSink& log, PathCounters& paths)
      : roster_(roster),
        gate_(gate),
        quorums_(quorums),
        dialer_(dialer),
        network_(network),
        reconfigures_(reconfigures),
        log_(log),
        paths_(paths) {}

  /// Returns the reason for a refusal, or an empty string. `removed` are the servers known to be removed.
  std::string admit(const Hello& hello, ServerSet removed, bool has_commits);
  /// Records and logs that server `id` was refused. ID 0 is a server that asked to join.
  void record_rejection(ServerId id, const std::string& reason);
  /// Logs that `peer` refused this server.
  void record_refusal(ServerId peer, const std::string& reason);

  /// Adds what the recipient needs in order to tell this cluster from another one with the same IDs.
  void update_hello(Hello& hello, bool has_commits) const;
  NodeStatus::Member status_of(const ServerAddress& member) const;

 private:
  struct Verdict {
    std::string refusal = {};  ///< Empty if the peer is admitted.
    bool is_problem = true;    ///< False for a refusal that needs nobody's attention.
  };

  Verdict judge(const Hello& hello, ServerSet removed, bool has_commits);
  std::string cluster_mismatch(const Hello& hello) const;
  std::string directory_conflict(const Hello& hello, bool has_commits) const;
  ConflictParty own_party(bool unrecognized, bool has_commits) const;

  Roster& roster_;
  const FoundingGate& gate_;
  RegisterQuorums& quorums_;
  PeerDialer& dialer_;
  const PeerNetwork& network_;
  bool reconfigures_;
  const LogSink& log_;
  PathCounters& paths_;
  std::map<ServerId, std::string> rejections_;  ///< Why this server last refused others.
  std::map<ServerId, std::string> refusals_;    ///< Why other servers last refused this one.
};

}  // namespace paxoscope::native
