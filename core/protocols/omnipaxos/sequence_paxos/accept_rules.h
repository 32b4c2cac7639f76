// The rules of the accept phase (Omni-Paxos §4.1, Figure 3), as pure functions.
//
// Every synchronized follower's log is a prefix of the leader's, so a length identifies the accepted entries.
// An entry is *chosen* once a write quorum has it on disk, and a server *decides* it once it knows that.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "omnipaxos/config/config.h"
#include "omnipaxos/config/rule_set.h"
#include "omnipaxos/messages/roles.h"
#include "omnipaxos/sequence_paxos/leader_progress.h"

namespace paxoscope::omnipaxos::detail {

// ---- Accept

struct AcceptInputs {
  Ballot ballot;
  Ballot promised;
  Phase phase = Phase::accept;
  LogIndex from = 1;   ///< The index of the message's first entry.
  uint32_t count = 0;  ///< The number of its entries.
  LogIndex length = 0;
};
enum class AcceptOutcome : uint8_t { append, other_ballot, not_synchronized, gap, nothing_new };

inline AcceptOutcome check_accept(const AcceptInputs& in, const RuleSet& rules) {
  if (in.ballot != in.promised) return AcceptOutcome::other_ballot;
  // Until the AcceptSync arrives, this log may hold another leader's entries at the earlier indexes (P6).
  if (in.phase != Phase::accept && rules.has(Switch::P6_phase)) return AcceptOutcome::not_synchronized;
  // Unlike the paper's links, ours may lose, reorder and duplicate messages.
  if (in.from > in.length + 1) return AcceptOutcome::gap;
  if (in.from + in.count <= in.length + 1) return AcceptOutcome::nothing_new;
  return AcceptOutcome::append;
}

// ---- What a server has accepted

/// How much of a server's log is on disk.
struct LogOnDisk {
  LogIndex length = 0;          ///< In memory.
  LogIndex durable_length = 0;  ///< On disk, in any ballot.
  /// On disk and accepted in the promised ballot. Nothing until the synchronized log is on disk.
  std::optional<LogIndex> accepted_length;
};

/// Returns how much of its own log a leader counts toward a quorum (P7).
inline std::optional<LogIndex> own_acceptance(const LogOnDisk& disk, const RuleSet& rules) {
  if (rules.is_disabled(Switch::P7_own)) return disk.length;
  if (rules.is_disabled(Switch::P7_own_ballot) && !disk.accepted_length)
    return std::min(disk.durable_length, disk.length);
  // A crash would lose what is only in memory. What is on disk under an older ballot could lose against
  // another log in the next prepare phase.
  return disk.accepted_length;
}

// ---- Accepted

/// Returns the longest prefix that a write quorum has accepted in the leader's ballot, if there is one (P7).
inline std::optional<LogIndex> chosen_length(const LeaderProgress& leader, const std::optional<LogIndex>& own,
                                             uint32_t write_quorum) {
  LogIndex longest_first[kMaxServers];
  uint32_t count = 0;
  const auto insert = [&](LogIndex length) {
    uint32_t i = count++;
    for (; i > 0 && longest_first[i - 1] < length; --i) longest_first[i] = longest_first[i - 1];
    longest_first[i] = length;
  };
  if (own) insert(*own);
  for (const FollowerProgress& follower : leader.followers)
    if (follower.has_accepted) insert(follower.accepted);
  if (count < write_quorum) return std::nullopt;

  const LogIndex length = longest_first[write_quorum - 1];
  // A follower accepts the adopted log in one write, so a part of it is never accepted in this ballot.
  if (length < leader.base_length) return std::nullopt;
  return length;
}

// ---- Decide

struct DecideInputs {
  Ballot ballot;
  Ballot promised;
  Phase phase = Phase::accept;
};
enum class DecideOutcome : uint8_t { learn, other_ballot, not_synchronized };

inline DecideOutcome check_decide(const DecideInputs& in, const RuleSet& rules) {
  if (in.ballot != in.promised) return DecideOutcome::other_ballot;
  // Decide names only an index. Until the AcceptSync arrives, another leader's entry may be there (P7).
  if (in.phase != Phase::accept && rules.has(Switch::P7_phase)) return DecideOutcome::not_synchronized;
  return DecideOutcome::learn;
}

/// Returns how far a server may decide if the entries up to `chosen` are chosen (P7).
inline LogIndex decidable_index(LogIndex chosen, const LogOnDisk& disk, const RuleSet& rules) {
  if (rules.is_disabled(Switch::P7_clip)) return chosen;
  if (rules.is_disabled(Switch::P7_phase) && !disk.accepted_length)
    return std::min(chosen, disk.durable_length);
  // After a crash, the decided index must not point past the recovered log, or at an older ballot's entries.
  return std::min(chosen, disk.accepted_length.value_or(0));
}

// ---- Retransmission, which the paper leaves to its links (P8)

enum class Retransmission : uint8_t { nothing, prepare, accept_sync, entries, probe };

/// Chooses what a leader repeats to one follower when the resend timer fires.
inline Retransmission choose_retransmission(const FollowerProgress& follower, const LeaderProgress& leader,
                                            Phase phase) {
  if (!follower.has_promised()) return Retransmission::prepare;
  if (phase != Phase::accept) return Retransmission::nothing;
  if (!follower.promise.is_acknowledged) {
    const bool can_sync = follower.state == FollowerState::replicating || follower.due.has(Due::accept_sync);
    return can_sync ? Retransmission::accept_sync : Retransmission::nothing;
  }

  // A follower that has accepted more since the last timeout is only slow, and copies would slow it further.
  if (follower.accepted + 1 < follower.next)
    return follower.accepted == follower.accepted_at_last_resend ? Retransmission::entries
                                                                 : Retransmission::nothing;

  // Decide has no reply, so an empty Accept repeats it and asks for one.
  const bool may_lack_decide =
      follower.known.index < leader.chosen || (leader.sync_decided && !follower.known.sync_decided);
  return may_lack_decide ? Retransmission::probe : Retransmission::nothing;
}

// ---- Compact and Trim

struct CompactInputs {
  Compact request;
  bool is_from_leader = false;  ///< The sender owns the promised ballot.
  Phase phase = Phase::accept;
  LogIndex decided = 0;
  LogIndex index = 0;            ///< How far this server can follow the request.
  bool has_snapshot = false;     ///< If it has one, compaction extends it.
  bool may_add_members = false;  ///< A stop-sign that adds members may be chosen in this configuration.
};
enum class CompactOutcome : uint8_t { compact, wait_for_sync, stranded, keep_for_new_members };

inline CompactOutcome check_compact(const CompactInputs& in, const RuleSet& rules) {
  const bool is_trim = !in.request.keep_state;
  // The leader computes the AcceptSync from this server's Promise, which must stay true until then.
  if (in.phase == Phase::prepare) {
    const bool lacks_trimmed_entries = is_trim && in.is_from_leader && in.request.index > in.decided;
    return lacks_trimmed_entries ? CompactOutcome::stranded : CompactOutcome::wait_for_sync;
  }
  // This may be the last copy from which a new member could fetch the log (C10).
  if (rules.has(Switch::C10_keep) && is_trim && !in.has_snapshot && in.index != 0 && in.may_add_members)
    return CompactOutcome::keep_for_new_members;
  return CompactOutcome::compact;
}

}  // namespace paxoscope::omnipaxos::detail
