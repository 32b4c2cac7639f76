// The roles and phases of a server (Omni-Paxos, Figure 3), and the summary by which logs are compared.
#pragma once

#include <cstdint>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"

namespace paxoscope::omnipaxos {

enum class Phase : uint8_t {
  prepare,  ///< A leader collects promises. A follower has promised, and waits for its AcceptSync.
  accept,   ///< The log is synchronized with the promised ballot.
  recover,  ///< The server has started or stepped down, and waits for a Prepare.
};

/// Returns the phase's name in the pseudo-code.
inline const char* phase_name(Phase phase) {
  return phase == Phase::prepare ? "prepare" : phase == Phase::accept ? "accept" : "recover";
}

}  // namespace paxoscope::omnipaxos

namespace paxoscope::omnipaxos::detail {

enum class ServerRole : uint8_t { follower, leader };

/// The paper's `state` and `currentRnd`.
struct RoleState {
  ServerRole role = ServerRole::follower;
  Phase phase = Phase::recover;
  Ballot ballot;  ///< The ballot that the server leads, or none for a follower.

  [[nodiscard]] bool is_leader() const { return role == ServerRole::leader; }
  [[nodiscard]] bool leads(const Ballot& other) const { return is_leader() && ballot == other; }
};

/// What Prepare and Promise say about their sender's log.
struct LogSummary {
  Ballot accepted;       ///< acceptedRnd: the ballot in which the log was last written.
  LogIndex length = 0;   ///< logIdx
  LogIndex decided = 0;  ///< decidedIdx

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(accepted, length, decided)); }
};

/// What holds in every run with all rules enabled and no disk lost. A message that contradicts one of these
/// is dropped and reported through broken_fact(), because a peer must never be able to abort a server.
enum class Invariant : uint8_t {
  adopted_log_has_decided_entries,
  sync_index_within_leader_log,
  accept_sync_leaves_no_gap,
  accept_sync_keeps_decided_entries,
  delta_starts_at_decided_index,
  stop_sign_is_last,
  follower_log_is_prefix,
};

}  // namespace paxoscope::omnipaxos::detail
