// The decisions that keep two-phase commit atomic, as pure functions.
//
// A transaction commits at one moment: when the coordinator's commit record reaches its disk. That takes a
// Yes from every participant, and a participant that has voted Yes waits to be told the outcome. A server
// aborts on its own only while it can still prevent that record, so no transaction both commits and aborts.
//
// On a first reading, take `rules.has(…)` to be true and `rules.is_disabled(…)` to be false.
#pragma once

#include <algorithm>
#include <cstdint>

#include "replica/facts.h"
#include "two_phase_commit/site.h"

namespace paxoscope::two_phase_commit {

using detail::RuleSet;

// ---- Phase 1: a participant votes

enum class PrepareOutcome : uint8_t { ignore, repeat_yes, vote_no, wait_for_lock, vote_yes };

inline PrepareOutcome check_prepare(const PersistentState& state, TransactionId transaction) {
  if (state.has_committed(transaction)) return PrepareOutcome::ignore;
  if (state.is_prepared(transaction)) return PrepareOutcome::repeat_yes;
  // It may have told another participant that this transaction has aborted, and that must stay true (T1).
  if (transaction <= std::max(state.length(), state.aborted_through)) return PrepareOutcome::vote_no;
  // A transaction that is in doubt may yet commit, so it keeps its lock (T4).
  return state.prepared ? PrepareOutcome::wait_for_lock : PrepareOutcome::vote_yes;
}

// ---- Phase 2: the coordinator decides

/// Returns whether the coordinator and the participants in `yes_votes` are a majority. Only a disabled rule
/// is content with that.
inline bool is_majority_vote(ServerSet yes_votes, const Config& config) {
  return count_of(yes_votes) + 1 >= majority_of(config.members);
}

/// A participant that has not voted Yes may abort on its own, so a commit needs every vote (T2).
inline bool may_commit(ServerSet yes_votes, const Config& config, const RuleSet& rules) {
  if (rules.is_disabled(Switch::T2_all)) return is_majority_vote(yes_votes, config);
  return yes_votes == config.participants();
}

// ---- Presumed abort

/// Without the record, the coordinator would answer Abort to a participant that is still in doubt (T3).
inline bool may_discard_commit_record(ServerSet acknowledged, const Config& config, const RuleSet& rules) {
  return acknowledged == config.participants() || rules.is_disabled(Switch::T3_done);
}

enum class CoordinatorAnswer : uint8_t { commit, abort, none };

/// Answers Ask from the commit record alone (T3). A delayed Ask may therefore get Abort for a committed
/// transaction, but only after its sender has persisted the commit, and then the sender ignores the answer.
inline CoordinatorAnswer answer_as_coordinator(const PersistentState& state, TransactionId transaction) {
  if (transaction == state.commit_record) return CoordinatorAnswer::commit;
  // A transaction that is still collecting votes has no record either, but it may yet commit.
  return transaction <= state.outcomes.length() ? CoordinatorAnswer::abort : CoordinatorAnswer::none;
}

// ---- Cooperative termination

enum class ParticipantAnswer : uint8_t { in_doubt, commit, abort, abort_unvoted };

/// Answers another participant's Ask.
inline ParticipantAnswer answer_as_participant(const PersistentState& state, TransactionId transaction,
                                               const RuleSet& rules) {
  if (state.is_prepared(transaction)) return ParticipantAnswer::in_doubt;
  if (state.has_committed(transaction)) return ParticipantAnswer::commit;
  // If it has not voted, it must abort before it answers. A later Yes could let the transaction commit (T4).
  const bool must_abort = transaction > state.outcomes.length() && rules.has(Switch::T4_first);
  return must_abort ? ParticipantAnswer::abort_unvoted : ParticipantAnswer::abort;
}

}  // namespace paxoscope::two_phase_commit
