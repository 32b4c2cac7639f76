// The rules that keep Multi-Paxos from choosing two values for a slot (Paxos Made Simple §2.2, §3), as pure
// functions. Each slot is an instance of Paxos, but one promise covers them all.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false.
#pragma once

#include <algorithm>
#include <cstdint>

#include "multipaxos/config.h"
#include "multipaxos/messages.h"

namespace paxoscope::multipaxos::detail {

// ---- Ballots and promises

/// A ballot must have at most one value per slot. The server's ID keeps it apart from other servers' ballots,
/// and the stored round from its own earlier ones (S1).
inline Ballot next_ballot(const Values& stable, const Ballot& leader_ballot, ServerId self) {
  return {.n = std::max({stable.number, stable.promised.n, leader_ballot.n}) + 1, .server = self};
}

/// An acceptor rejects such a Prepare (S2) or Accept (S4). Its Promise told a higher ballot's owner what it
/// had accepted, and that must stay true.
inline bool is_below_promise(const Ballot& ballot, const Ballot& promised) {
  return ballot < promised;
}

/// Without the snapshot, a new leader would take the compacted slots for empty, and fill them again (M1).
inline bool reports_snapshot(LogIndex first_slot, LogIndex compacted_to, const RuleSet& rules) {
  return first_slot <= compacted_to && rules.has(Switch::M1_dropped);
}

/// Any quorum of promises shares an acceptor with any quorum of acceptances. So a value that a quorum has
/// accepted in one ballot is chosen (S5), and every later phase 1 finds it (S3).
inline bool is_quorum(ServerSet servers, uint32_t quorum) {
  return count_of(servers) >= quorum;
}

// ---- Recovering a slot after a leader change

/// Returns whether a reported entry replaces the highest one so far in its slot. If the slot has a chosen
/// value, the highest report has it. A lower one may be left over from a ballot that failed (S3).
inline bool is_highest_report(const Ballot& reported, const Ballot& highest) {
  return reported > highest;
}

/// Returns whether a new leader proposes a no-op in a slot that no Promise has reported. Nothing is chosen
/// there, so any value is safe, and without one no later slot could be applied (M2).
inline bool fills_gaps(const RuleSet& rules) {
  return rules.has(Switch::M2_gaps);
}

enum class ForwardOutcome : uint8_t { not_leader, duplicate, queue, propose };

/// Only a server that has finished phase 1 may propose a new value, because any slot could have a chosen one
/// (S3). `has_room`: a slot may be opened, and no earlier proposal waits for it.
inline ForwardOutcome check_forward(Role role, bool is_duplicate, bool has_room) {
  if (role == Role::follower) return ForwardOutcome::not_leader;
  if (is_duplicate) return ForwardOutcome::duplicate;
  return role == Role::leader && has_room ? ForwardOutcome::propose : ForwardOutcome::queue;
}

// ---- Learning and reading

/// The owner of `leader_ballot` says that a slot is decided. Returns whether the entry that a follower has
/// accepted there is the chosen one. An entry of another ballot may have lost (M4).
inline bool holds_chosen_entry(const Ballot& accepted_in, const Ballot& leader_ballot, const RuleSet& rules) {
  return accepted_in == leader_ballot || rules.is_disabled(Switch::M4_ballot);
}

/// Returns the last slot that a read must see. An earlier leader may have decided any inherited slot, and
/// told a client so (M7).
inline LogIndex read_index(LogIndex decided, LogIndex inherited, const RuleSet& rules) {
  return rules.has(Switch::M7_read) ? std::max(decided, inherited) : decided;
}

/// Returns whether an acceptor answers a heartbeat that a read waits for. Once it has promised a higher
/// ballot, a newer leader may have decided what the read would miss (M7).
inline bool confirms_leader(const Heartbeat& heartbeat, const Ballot& promised) {
  return heartbeat.round != 0 && !is_below_promise(heartbeat.ballot, promised);
}

}  // namespace paxoscope::multipaxos::detail
