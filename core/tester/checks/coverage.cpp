#include "checks/coverage.h"

#include "check/checker.h"

namespace paxoscope::testing {

namespace {

/// Returns the ID of an invariant that the simulator checks too, and its title in the Raft paper.
RaftCheckInfo from_simulator(CheckId invariant) {
  const CheckInfo& info = paxoscope::check_info(invariant);
  return {info.id, info.raft_title != nullptr ? info.raft_title : std::string(info.title())};
}

constexpr const char* kOddityRemarks[kOddityCount] = {
    "Some replies have term 0. Figure 2 puts currentTerm in every reply, so that a stale leader or candidate "
    "steps "
    "down.",
    "Your messages number entries differently from applyCh, as a log that starts at 0 or hides no-ops "
    "does. That is no bug. A story that cites messages uses the numbers in the messages.",
    "Some vote requests did not make either server enter a new term. They were taken for PreVotes, "
    "and "
    "requests like them did not count as votes.",
    "Replies to AppendEntries have no in_reply_to, so they do not show which entries a follower has "
    "acknowledged. Give each request a msg_id, and copy it into the reply, to enable the checks that need "
    "this.",
    "A snapshot contains a value of an entry after its index. That is harmless if the service only stores a "
    "pending request there. If it has applied that entry, encode the state before you apply the next one.",
};

/// Says what no run showed, given that commands were submitted if the check needs them.
const char* missing_evidence(RaftCheck check) {
  switch (check) {
    case RaftCheck::one_leader:
      return "no server acted as leader";
    case RaftCheck::one_vote:
    case RaftCheck::leader_majority:
      return "no vote was recognized; name its fields with --field term=NAME or votegranted=NAME";
    case RaftCheck::stale_term:
      return "no reply was recognized; name its fields with --field term=NAME or success=NAME";
    case RaftCheck::vote_restriction:
      return "it needs lastlogindex and lastlogterm in votes, and acknowledged entries; name the fields with "
             "--field";
    case RaftCheck::log_matching:
    case RaftCheck::commit_term:
      return "it needs prevlogindex, prevlogterm and entries with terms; name the fields with --field";
    case RaftCheck::ack_kept:
      return "no acknowledgement was recognized; name the fields with --field entries=NAME or success=NAME";
    case RaftCheck::commit_majority:
      return "no message showed a command";
    case RaftCheck::leader_complete:
    case RaftCheck::decided_agree:
    case RaftCheck::apply_order:
      return "no entry was applied";
    case RaftCheck::snapshots_agree:
      return "no snapshot was delivered";
    case RaftCheck::linearizable:
      break;
  }
  return "the lab has no clients";
}

}  // namespace

std::span<const RaftCheckInfo> all_checks() {
  static const RaftCheckInfo kChecks[] = {
      from_simulator(CheckId::one_leader),
      {"one-vote", "one vote per term"},
      {"stale-term", "Monotonic Terms"},
      {"leader-majority", "election by majority"},
      {"vote-restriction", "Election Restriction"},
      {"log-matching", "Log Matching"},
      {"ack-kept", "acknowledged entries stay"},
      {"commit-majority", "commit by majority"},
      {"commit-term", "commit in the current term"},
      from_simulator(CheckId::leader_complete),
      from_simulator(CheckId::decided_agree),
      {"apply-order", "in-order application"},
      from_simulator(CheckId::snapshots_agree),
      from_simulator(CheckId::linearizable),
  };
  static_assert(std::size(kChecks) == kRaftCheckCount);
  return kChecks;
}

const RaftCheckInfo& check_info(RaftCheck check) {
  return all_checks()[static_cast<size_t>(check)];
}

void Coverage::merge(const Coverage& other) {
  evidence_ |= other.evidence_;
  disabled_ |= other.disabled_;
  oddities_ |= other.oddities_;
  busy_loops_.insert(other.busy_loops_.begin(), other.busy_loops_.end());
  snapshots_ |= other.snapshots_;
  commands_ |= other.commands_;
  raft_messages_ |= other.raft_messages_;
  nodes_ |= other.nodes_;
  store_ |= other.store_;
  clerks_ |= other.clerks_;
}

const char* Coverage::reason_for_nodes(RaftCheck check) const {
  if (check == RaftCheck::linearizable) return store_ ? "no request succeeded" : "it belongs to --part store";
  if (check >= RaftCheck::decided_agree) return "a node does not show what it applies";
  if (!raft_messages_) return "no message was recognized as Raft's";
  if (check >= RaftCheck::vote_restriction && !commands_) return "it belongs to --part log";
  const bool needs_replies = check == RaftCheck::vote_restriction || check == RaftCheck::ack_kept;
  if (needs_replies && oddities_[static_cast<size_t>(Oddity::unpaired_replies)])
    return "replies have no in_reply_to";
  if (check == RaftCheck::commit_majority) return missing_evidence(RaftCheck::commit_term);
  return check == RaftCheck::leader_complete ? "no entry with a client's value was seen to be committed"
                                             : nullptr;
}

std::vector<SkippedCheck> Coverage::skipped() const {
  std::vector<SkippedCheck> checks;
  for (size_t i = 0; i < kRaftCheckCount; ++i) {
    const auto check = static_cast<RaftCheck>(i);
    const bool needs_our_commands = clerks_ && check == RaftCheck::leader_complete;
    if (evidence_[i] && !disabled_[i] && !needs_our_commands) continue;
    const char* reason = missing_evidence(check);
    if (disabled_[i])
      reason = "turned off with --skip";
    else if (needs_our_commands)
      reason = "it runs only when you test the Raft directory";
    else if (clerks_ && (check == RaftCheck::decided_agree || check == RaftCheck::apply_order))
      reason = "applyCh was not observed, which needs exact replay and the lab's ApplyMsg";
    else if (clerks_ && check == RaftCheck::linearizable)
      reason = "no operation returned";
    else if (nodes_)
      reason = reason_for_nodes(check) != nullptr ? reason_for_nodes(check) : reason;
    else if (check == RaftCheck::snapshots_agree && !snapshots_)
      reason = "no snapshots were taken";
    else if (check >= RaftCheck::vote_restriction && check <= RaftCheck::apply_order && !commands_)
      reason = "no commands were submitted";
    checks.push_back({all_checks()[i].id, all_checks()[i].name, reason});
  }
  return checks;
}

std::vector<std::string> Coverage::remarks() const {
  std::bitset<kOddityCount> shown = oddities_;
  // A busy lock can make one run's votes look like PreVotes. That matters only if no run had any real vote.
  if (evidence_[static_cast<size_t>(RaftCheck::one_vote)])
    shown.reset(static_cast<size_t>(Oddity::unflagged_pre_vote));
  std::vector<std::string> texts;
  for (size_t i = 0; i < kOddityCount; ++i)
    if (shown[i]) texts.emplace_back(kOddityRemarks[i]);
  for (const std::string& line : busy_loops_)
    texts.push_back(
        "The loop at " + line +
        " keeps running without waiting, so the test paused it to let time pass. "
        "On a real machine it occupies a processor. Wait on a channel or a sync.Cond, or sleep in the loop.");
  return texts;
}

}  // namespace paxoscope::testing
