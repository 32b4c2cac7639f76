// The rules for replicating and committing entries (Raft §5.3, §5.4.2), as pure functions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/membership/quorum.h"
#include "raft/messages.h"
#include "raft/rules/rule_set.h"
#include "raft/rules/switched_off.h"
#include "raft/state/progress.h"

namespace paxoscope::raft::detail {

// ---- Figure 2, AppendEntries: steps 2 to 5

struct ConsistencyInputs {
  LogIndex prev_index = 0;
  Term prev_term = 0;
  uint32_t count = 0;  ///< The number of entries in the message.
  LogIndex length = 0;
  LogIndex snapshot_index = 0;
  Term own_prev_term = 0;    ///< The term of this log's entry at `prev_index`, if it has one.
  LogIndex match_index = 0;  ///< The leader's matchIndex for this server, if the message carries it.
};
enum class Consistency : uint8_t { matches, covered_by_snapshot, gap, lost_entries, other_term };

/// The consistency check. Entries with the same index and term have the same entries before them, so
/// comparing one term compares the whole prefix (R3).
inline Consistency check_consistency(const ConsistencyInputs& in, const RuleSet& rules) {
  // A snapshot holds only committed entries, which are the leader's too.
  if (in.prev_index + in.count < in.snapshot_index) return Consistency::covered_by_snapshot;
  if (in.prev_index < in.snapshot_index) return Consistency::matches;
  if (in.prev_index > in.length)
    return in.match_index > in.length && rules.has(Switch::R15_reset) ? Consistency::lost_entries
                                                                      : Consistency::gap;
  if (rules.has(Switch::R3_previous) && in.own_prev_term != in.prev_term) return Consistency::other_term;
  return Consistency::matches;
}

/// Returns the first index from `first` on at which the log lacks the message's entry, or has another term.
template <class T>
LogIndex first_missing_index(const AppendEntries<T>& message, LogIndex first, const MarkLog& terms) {
  message.for_each_run([&](const Mark& mark, LogIndex begin, LogIndex end) {
    while (first >= begin && first < end && first <= terms.length() && terms.at(first).term == mark.term)
      first = std::min(terms.run_end(first) + 1, end);
  });
  return first;
}

struct MergeInputs {
  LogIndex first_sent = 1;  ///< The message's first index after the snapshot.
  LogIndex first_missing = 1;
  LogIndex last_new = 0;
  LogIndex length = 0;
};
struct Merge {
  LogIndex first = 1;      ///< The entries from here on are appended.
  bool truncates = false;  ///< The log's own entries from there on are deleted first.
};

/// Only a conflict truncates. A delayed message must not remove entries that a later one has brought, because
/// the leader may have counted them (R3).
inline Merge plan_merge(const MergeInputs& in, const RuleSet& rules) {
  if (rules.is_disabled(Switch::R3_conflict)) return {in.first_sent, in.first_sent <= in.length};
  return {in.first_missing, in.first_missing <= std::min(in.length, in.last_new)};
}

/// Entries after the message's last one have not been checked, and may be another leader's (R6).
inline LogIndex follower_commit_index(LogIndex leader_commit, LogIndex last_new, LogIndex length,
                                      const RuleSet& rules) {
  return std::min(leader_commit, rules.is_disabled(Switch::R6_last_new) ? length : last_new);
}

/// Returns the last index up to `index` whose term is at most `term`, and at least the snapshot's. After a
/// rejection, no later entry can match, so the leader skips them (R15).
inline LogIndex last_possible_match(const MarkLog& terms, LogIndex index, Term term) {
  index = std::min(index, terms.length());
  while (index > terms.base() && terms.at(index).term > term) index = terms.run_begin(index) - 1;
  return std::max(index, terms.base());
}

// ---- Figure 2, leaders: a reply to AppendEntries

enum class AppendReply : uint8_t { success, rejected, outdated_rejection, lost_entries, beyond_log };

/// Only a pipelining leader has several different requests outstanding, and only once the logs are known to
/// match.
template <class T>
AppendReply check_append_reply(const AppendAnswer& reply, const Progress<T>& follower, LogIndex length,
                               bool pipelines) {
  if (reply.taken) return reply.match <= length ? AppendReply::success : AppendReply::beyond_log;
  if (reply.match != 0) return AppendReply::lost_entries;
  if (follower.mode == Mode::snapshot || reply.previous <= follower.match)
    return AppendReply::outdated_rejection;
  const bool has_one_request = follower.mode == Mode::probe || !pipelines;
  return has_one_request && reply.previous + 1 != follower.next ? AppendReply::outdated_rejection
                                                                : AppendReply::rejected;
}

// ---- Figure 2, leaders: the commit rule

template <class T>
const Progress<T>* find_follower(const std::vector<Progress<T>>& followers, ServerId id) {
  for (const Progress<T>& follower : followers)
    if (follower.id == id) return &follower;
  return nullptr;
}

/// The leader counts like any other server: only for what is on its disk (R4).
inline LogIndex own_match_index(LogIndex length, LogIndex durable_length, const RuleSet& rules) {
  return rules.is_disabled(Switch::R4_own) ? length : durable_length;
}

/// Returns the highest index that a majority has on disk, and during a joint configuration both majorities.
/// The leader counts only while it is a voter (R7).
template <class T>
LogIndex majority_index(const Membership& membership, const std::vector<Progress<T>>& followers,
                        ServerId leader, LogIndex leader_match, const RuleSet& rules) {
  const auto match_index = [&](ServerId id) -> LogIndex {
    if (id == leader) return leader_match;
    const Progress<T>* follower = find_follower(followers, id);
    return follower == nullptr ? 0 : follower->match;
  };
  if (rules.is_disabled(Switch::R7_members)) return reached_with_outsider(membership, leader, match_index);
  return quorum_reached(membership, match_index);
}

/// Returns whether the leader commits up to `index`, which a majority has. Without voters, that is kNoVoters,
/// which lies beyond the log.
///
/// An older term's entry can be on a majority and still be overwritten, by a server whose last term lies
/// between (Figure 8). It is committed only together with a later entry of this term, which bars such a
/// server from winning (R5).
inline bool can_commit(LogIndex index, LogIndex commit_index, const MarkLog& terms, Term current_term,
                       const RuleSet& rules) {
  return index > commit_index && index <= terms.length() &&
         (terms.at(index).term == current_term || rules.is_disabled(Switch::R5_term));
}

// ---- Membership changes (§6, dissertation §4)

struct ChangeInputs {
  bool is_previous_committed = true;
  bool has_committed_in_term = true;
  bool is_transferring = false;
};
enum class ChangePermission : uint8_t {
  allowed,
  previous_uncommitted,
  nothing_committed_in_term,
  transferring
};

inline ChangePermission check_change(const ChangeInputs& in, const RuleSet& rules) {
  // Only consecutive configurations are certain to have overlapping majorities (R7).
  if (rules.has(Switch::R7_one) && !in.is_previous_committed) return ChangePermission::previous_uncommitted;
  // Until then, an earlier leader's uncommitted change could still come back, and it need not overlap with
  // this one.
  if (rules.has(Switch::R7_own_term) && !in.has_committed_in_term)
    return ChangePermission::nothing_committed_in_term;
  return in.is_transferring ? ChangePermission::transferring : ChangePermission::allowed;
}

}  // namespace paxoscope::raft::detail
