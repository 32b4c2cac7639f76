// The decisions that let three-phase commit finish without its coordinator, as pure functions.
//
// No server commits while an operational server is in doubt, and none is pre-committed unless all have voted
// Yes. A backup coordinator can therefore decide from the operational servers alone. This holds only if a
// server that is silent for one timeout has really crashed.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false.
#pragma once

#include <cstdint>

#include "two_phase_commit/safety_rules.h"
#include "two_phase_commit/three_phase_rules.h"

namespace paxoscope::two_phase_commit::three_phase {

// ---- The three phases

enum class Vote : uint8_t { none, no, yes };

/// Decides how a participant answers Prepare. It does not wait for the lock, and never repeats a Yes (N1).
inline Vote choose_vote(const PersistentState& state, TransactionId transaction) {
  if (state.is_prepared(transaction) || state.has_committed(transaction)) return Vote::none;
  return state.prepared || transaction <= state.length() ? Vote::no : Vote::yes;
}

/// One pre-committed server is enough for a backup coordinator to commit, so PreCommit needs every vote (N1).
inline bool may_pre_commit(ServerSet yes_votes, const Config& config, const RuleSet& rules) {
  if (rules.is_disabled(Switch::N1_all)) return is_majority_vote(yes_votes, config);
  return yes_votes == config.participants();
}

/// A participant whose Ack is missing may still be in doubt, and would abort if it were left alone (N2).
inline bool has_enough_acks(ServerSet awaited, const RuleSet& rules) {
  return awaited == 0 || rules.is_disabled(Switch::N2_acks);
}

// ---- The termination protocol

enum class StateReply : uint8_t { commit, abort, recovering, pre_committed, in_doubt };

/// Decides how a server answers Ask or StateRequest.
inline StateReply choose_state_reply(const PersistentState& state, TransactionId transaction,
                                     bool is_recovering, bool is_pre_committed) {
  if (!state.is_prepared(transaction))
    return state.has_committed(transaction) ? StateReply::commit : StateReply::abort;
  // The others may have decided while it was down, so its own state must not count (N5).
  if (is_recovering) return StateReply::recovering;
  return is_pre_committed ? StateReply::pre_committed : StateReply::in_doubt;
}

inline ServerSet servers_below(ServerId self, ServerSet servers) {
  return servers & (server_bit(self) - 1);
}

/// Two backup coordinators could decide differently, so only the lowest operational server takes over (N3).
inline bool becomes_backup(ServerId self, ServerSet operational, const RuleSet& rules) {
  if (servers_below(self, operational) != 0 && rules.has(Switch::N3_lowest)) return false;
  return rules.has(Switch::N3_elect);
}

enum class Termination : uint8_t { abort, pre_commit, commit };

/// The termination rule (N4). `operational` excludes the backup coordinator itself.
inline Termination choose_termination(bool is_any_pre_committed, ServerSet operational,
                                      const RuleSet& rules) {
  // Every operational server is in doubt, so no server can have committed.
  if (!is_any_pre_committed || rules.is_disabled(Switch::N4_commit)) return Termination::abort;
  // A crashed server may have committed. The backup could crash too, so it first leaves nobody in doubt.
  return operational != 0 && rules.has(Switch::N4_precommit) ? Termination::pre_commit : Termination::commit;
}

// ---- Recovery

/// Only an operational server can be the first to commit, so once all have restarted undecided, none ever
/// will (N5). `awaited` holds the servers that have not answered Recovering.
inline bool may_abort_after_restart(ServerSet awaited, const RuleSet& rules) {
  return awaited == 0 || rules.is_disabled(Switch::N5_all);
}

}  // namespace paxoscope::two_phase_commit::three_phase
