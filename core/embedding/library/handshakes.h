// Decides which peers a library replica may work with. Paxos is safe only among servers that count the same
// quorums and remember what they have promised, and its messages reveal neither.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/logger.h"
#include "base/result.h"
#include "library/storage_identity.h"

namespace paxoscope::omnipaxos::detail {

/// Introduces a replica to a peer.
struct Greeting {
  StorageIdentity sender;
  bool is_established = false;    ///< The sender is or has been a member of a founded cluster.
  bool wants_reply = false;       ///< The sender has not accepted the receiver yet.
  ServerSet confirmed = 0;        ///< The founders that have recorded all of `sender.storages`.
  LogIndex sender_decided = 0;    ///< The decided index on the sender's disk.
  LogIndex receiver_decided = 0;  ///< The highest `sender_decided` that the receiver has sent.
};
template <class A>
void fields(A& a, Greeting& m) {
  a(m.sender, m.is_established, m.wants_reply, m.confirmed, m.sender_decided, m.receiver_decided);
}

/// After each start, a replica exchanges greetings with a peer before any other message. It accepts the peer
/// once both have the same founding settings, and each has recorded the ID of the other's storage.
///
/// A founder also waits until every founder has recorded the same storages as it has, or until a founded
/// peer has recorded its own. Founders pass on what they know, so they need no direct links. A second cluster
/// can therefore arise only if every founder has a new storage.
///
/// Invariants: a greeting leaves only when the identity in it is durable. A founded replica never changes a
/// storage ID that it has recorded.
class Handshakes {
 public:
  /// The replica's state, as far as the handshakes depend on it.
  struct Progress {
    ServerSet members = 0;  ///< The members of the newest configuration that it knows.
    LogIndex decided = 0;
    LogIndex durable_decided = 0;
  };

  /// Unanswered greetings are repeated every `period_ticks`. `logger` may be null.
  Handshakes(StorageIdentity identity, ServerSet members, uint32_t period_ticks, Logger* logger);

  /// Handles a greeting. The caller must then store identity() if the result is true.
  [[nodiscard]] bool handle(const Greeting& greeting, const Progress& progress);
  /// Lets the other founders found the cluster without `absent`. Returns as handle() does.
  Result<bool> found_without(ServerSet absent);
  /// Asks for a handshake with `peer`, because a message to or from it could not pass.
  void request(ServerId peer);
  /// Returns whether a period has ended.
  bool tick(uint32_t ticks, const Progress& progress);
  [[nodiscard]] uint32_t ticks_to_period_end() const { return period_ticks_ - elapsed_ticks_; }

  [[nodiscard]] bool has_greetings() const { return (requests_ | replies_ | (accepted_ & ~greeted_)) != 0; }
  /// Returns the greetings to send, each with its receiver. Requires that identity() is durable.
  std::vector<std::pair<ServerId, Greeting>> take_greetings(const Progress& progress);

  [[nodiscard]] bool may_receive(ServerId peer) const { return contains(accepted_ | trusted(), peer); }
  /// Returns the peers to which other messages than greetings may be sent.
  [[nodiscard]] ServerSet receivers() const { return greeted_ | trusted(); }
  /// Returns whether the replica may run its protocol.
  [[nodiscard]] bool is_running() const { return !identity_.awaits_founders && !failure_; }
  /// Returns the founders whose agreement is still missing.
  [[nodiscard]] ServerSet missing_founders() const;
  /// Returns why the replica has stopped for good, if it has.
  [[nodiscard]] const std::optional<Error>& failure() const { return failure_; }
  [[nodiscard]] const StorageIdentity& identity() const { return identity_; }

 private:
  /// The periods after which a founder logs whom it is waiting for.
  static constexpr uint64_t kPeriodsBeforeWarning = 10;

  /// The members of a migrated storage may run a release that sends no greetings.
  [[nodiscard]] ServerSet trusted() const { return failure_ ? 0 : identity_.unidentified & ~distrusted_; }
  [[nodiscard]] ServerSet self() const { return server_bit(identity_.server); }
  [[nodiscard]] ServerSet required_founders() const { return identity_.founding.members & ~absent_; }
  [[nodiscard]] bool is_established(const Progress& progress) const;

  bool record(const Greeting& greeting);
  bool found_if_confirmed();
  void refuse(const Greeting& greeting, const Progress& progress);
  void stop(std::string reason);
  void warn(const std::string& text) const;

  StorageIdentity identity_;
  uint32_t period_ticks_;
  Logger* logger_;
  /// While this founder waits: the founders that have recorded all the storages that it has.
  ServerSet confirmed_;
  uint32_t elapsed_ticks_ = 0;
  uint64_t periods_ = 0;
  ServerSet absent_ = 0;
  ServerSet accepted_ = 0;
  ServerSet greeted_ = 0;      ///< The peers that were accepted at the last take_greetings().
  ServerSet refused_ = 0;      ///< The peers whose last greeting contradicted this replica.
  ServerSet rejected_by_ = 0;  ///< Those of them that are established, and do not accept this replica.
  ServerSet distrusted_ = 0;   ///< Those of them that are migrated, and so may send without a handshake.
  bool has_met_majority_ = false;
  ServerSet requests_ = 0;   ///< The peers that are due a greeting that asks for a reply.
  ServerSet requested_ = 0;  ///< The peers that have been asked for one in this period.
  ServerSet replies_ = 0;    ///< The peers that are due a greeting that needs no reply.
  /// The highest decided index that each peer has had on its disk. It reveals a restart from an older copy.
  std::map<ServerId, LogIndex> peers_decided_;
  LogIndex announced_decided_ = 0;
  std::optional<Error> failure_;
};

}  // namespace paxoscope::omnipaxos::detail
