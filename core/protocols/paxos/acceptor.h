// The acceptor: the memory of Paxos.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "base/hash_members.h"
#include "paxos/server_state.h"
#include "replica/replica.h"

namespace paxoscope::paxos::detail {

/// Promises ballots and accepts proposals. It alone changes `promised`, `accepted` and `value` on stable
/// storage. Neither ballot ever decreases, and a Promise or an Accepted leaves only once it is on disk.
class Acceptor {
 public:
  explicit Acceptor(ServerState& server);

  /// Phase 1b.
  void handle_prepare(ServerState& server, ServerId proposer, const Prepare& prepare);
  /// Phase 2b.
  void handle_accept(ServerState& server, ServerId proposer, const Accept& accept);

  [[nodiscard]] std::span<const UnstoredAcceptance> unstored() const { return unstored_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(rejections_), skip(unstored_));
    for (const UnstoredAcceptance& acceptance : unstored_) hasher.add(acceptance);
  }

 private:
  static void store_proposal(ServerState& server, const Accept& accept);
  void note_unstored(const Accept& accept);
  void reject(ServerState& server, ServerId proposer, Ballot ballot);
  uint8_t& rejections_of(ServerId proposer) { return rejections_[proposer - 1]; }

  /// For each proposer, how many requests in a row were rejected without a reply.
  std::array<uint8_t, kMaxServers> rejections_{};
  std::vector<UnstoredAcceptance> unstored_;  ///< Sorted. Only the simulator reads it, to see what is chosen.
};

}  // namespace paxoscope::paxos::detail
