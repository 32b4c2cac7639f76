#include "feasibility/slot_feasibility.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::ballots {
namespace {

/// Explains each slot by itself, and then finds a leader and one quorum for each ballot.
///
/// A leader promises its own ballot and accepts its own proposals, in every slot after those that it knows to
/// be decided. So either its log shows them, or it crashed before it had persisted them. If no server fits,
/// the leaders are separate proposers, which the simulated protocol does not have.
class LogPlanner {
 public:
  explicit LogPlanner(const WorldConfig& config)
      : config_(config), empty_(empty_slot(config, set_of(config.servers))) {
    for (const InitialLog& log : config.initial_logs) {
      if (!contains(empty_.members, log.server)) continue;
      for (uint32_t i = 0; i < log.terms.size(); ++i) {
        if (i == slots_.size()) slots_.emplace_back(empty_).index = i + 1;
        if (log.terms[i] == 0) continue;
        Acceptor& acceptor = slots_[i].acceptors[log.server];
        acceptor.accepted = log.accepted != 0 ? log.accepted : log.terms[i];
        acceptor.value = concat(i + 1, ".", log.terms[i]);
      }
    }
  }

  Plan plan() {
    int64_t steps_left = kMaxSteps;
    bool is_known = true;
    no_ops_.resize(slots_.size());
    for (const Slot& slot : slots_) {
      SlotHistory history = explain_slot(config_, slot, steps_left);
      if (history.verdict.kind == LogVerdict::Kind::impossible) return {history.verdict};
      is_known = is_known && history.verdict.kind == LogVerdict::Kind::possible;
      for (const Proposal& proposal : history.proposals) add(slot.index, proposal);
      histories_.push_back(std::move(history));
    }
    for (const PlannedBallot& ballot : plan_.ballots)
      if (LogVerdict verdict = check_one_quorum(ballot); verdict.server != 0) return {verdict};
    bool can_play = is_known && can_add_promises();
    for (PlannedBallot& ballot : plan_.ballots) can_play = can_play && choose_leader(ballot) && play(ballot);
    plan_.verdict.lacks_run = !can_play;
    for (PlannedBallot& ballot : plan_.ballots) is_known = is_known && (can_play || choose_quorum(ballot));
    if (!is_known) return {{LogVerdict::Kind::unknown}};
    tell_story();
    return std::move(plan_);
  }

 private:
  void add(uint32_t index, const Proposal& proposal) {
    auto at = plan_.ballots.begin();
    while (at != plan_.ballots.end() && at->number < proposal.ballot) ++at;
    if (at == plan_.ballots.end() || at->number != proposal.ballot)
      at = plan_.ballots.insert(at, {proposal.ballot});
    at->proposals.resize(index);
    at->proposals.back() = proposal;
  }

  /// One promise covers all slots. A server's older entry keeps it out of the quorum if no ballot in between
  /// can have proposed the newer value.
  [[nodiscard]] LogVerdict check_one_quorum(const PlannedBallot& ballot) const {
    ServerSet allowed = empty_.may_promise(ballot.number);
    std::string reasons;
    for (size_t i = 0; i < ballot.proposals.size(); ++i) {
      const Slot& slot = slots_[i];
      const ServerId holder = ballot.proposals[i].accepters != 0 ? first_of(slot.holders(ballot.number)) : 0;
      if (holder == 0) continue;
      ServerSet barred = 0;
      for (uint32_t older = ballot.number - 1; older > 0; --older) {
        const ServerSet rivals = slot.holders(older);
        if (rivals == 0 || slot.acceptors[first_of(rivals)].value == slot.acceptors[holder].value) break;
        barred |= rivals & allowed;
      }
      if (barred == 0) continue;
      allowed &= ~barred;
      append_item(reasons, ", and ", acceptor_names(config_, barred), " at index ", slot.index);
      if (count_of(allowed) < empty_.quorums.read)
        return {LogVerdict::Kind::impossible, holder,
                concat("Value selection: one promise covers all slots, so the leader of ballot ",
                       ballot.number, " would have had to adopt an older entry from at least one of ",
                       reasons, kAssumesDifferentValues)};
    }
    return {};
  }

  /// Returns a quorum within `allowed` that has the leader and suits every slot, or else an empty set.
  [[nodiscard]] ServerSet quorum_for(const PlannedBallot& ballot, ServerId leader, ServerSet allowed) const {
    for (const Proposal& proposal : ballot.proposals)
      if (proposal.accepters != 0) allowed &= proposal.supporters;
    if (!contains(allowed, leader)) return 0;
    ServerSet quorum = server_bit(leader);
    for (const Proposal& proposal : ballot.proposals) {
      if (proposal.reporters == 0 || (proposal.reporters & quorum) != 0) continue;
      if ((proposal.reporters & allowed) == 0) return 0;
      quorum |= server_bit(first_of(proposal.reporters & allowed));
    }
    const uint32_t size = empty_.quorums.read;
    // Short logs leave the fewest holes to fill with no-ops.
    for (uint32_t length = 0; length <= slots_.size() && count_of(quorum) < size; ++length)
      fill_quorum(quorum, allowed & no_longer_than(length), size);
    return count_of(quorum) == size ? quorum : 0;
  }

  [[nodiscard]] ServerSet no_longer_than(uint32_t length) const {
    ServerSet found = 0;
    for (const ServerId id : servers_in(empty_.members))
      if (lengths_[id] <= length) found |= server_bit(id);
    return found;
  }

  /// Returns the end of the server's decided entries and of those after them that it accepts in this ballot.
  [[nodiscard]] uint32_t end_of_run(const PlannedBallot& ballot, ServerId id) const {
    uint32_t end = decided_[id];
    while (end < ballot.proposals.size() && contains(ballot.proposals[end].accepters, id)) ++end;
    return end;
  }

  /// Prefers the leader that keeps the most of its proposals.
  bool choose_leader(PlannedBallot& ballot) const {
    for (const ServerId id : servers_in(empty_.members)) {
      uint32_t accepted = 0;
      for (const Proposal& proposal : ballot.proposals) accepted += contains(proposal.accepters, id);
      if (end_of_run(ballot, id) != decided_[id] + accepted) continue;
      const uint32_t kept = accepted != 0 ? decided_[id] + accepted : 0;
      if (ballot.leader != 0 && kept <= ballot.kept) continue;
      if (kept == 0 && empty_.quorums.read == 1) continue;  // It would lead as soon as it campaigns.
      // A leader persists all inherited entries together.
      const ServerSet quorum = quorum_for(ballot, id, kept != 0 ? no_longer_than(kept) : empty_.members);
      if (quorum == 0) continue;
      ballot.leader = id;
      ballot.quorum = quorum;
      ballot.kept = kept;
    }
    return ballot.leader != 0;
  }

  /// A leader that is no acceptor leaves no trace of its own, so it needs only a quorum.
  bool choose_quorum(PlannedBallot& ballot) const {
    ballot.leader = 0;
    ballot.quorum = 0;
    for (const ServerId id : servers_in(empty_.members))
      if (ballot.quorum == 0) ballot.quorum = quorum_for(ballot, id, empty_.members);
    return ballot.quorum != 0;
  }

  /// Updates the servers' logs. Returns false if the ballot would leave other entries than the planned ones.
  bool play(PlannedBallot& ballot) {
    uint32_t known = decided_[ballot.leader];
    for (const ServerId id : servers_in(ballot.quorum)) {
      known = std::max(known, decided_[id]);
      ballot.inherited = std::max(ballot.inherited, lengths_[id]);
    }
    ballot.first = known + 1;
    for (uint32_t i = known; i < ballot.proposals.size(); ++i) {
      const Proposal& proposal = ballot.proposals[i];
      if (proposal.accepters == 0) continue;
      for (const ServerId id : servers_in(proposal.accepters)) lengths_[id] = std::max(lengths_[id], i + 1);
      if (proposal.reporters != 0) continue;
      // All no-ops are equal, so at most one of a slot's values can be one, and then it always is.
      const bool is_no_op = i < ballot.inherited;
      std::string& no_op = no_ops_[i];
      if (is_no_op && no_op.empty()) {
        for (const Proposal& earlier : histories_[i].proposals)
          if (earlier.ballot < ballot.number && earlier.value == proposal.value) return false;
        no_op = proposal.value;
      }
      if (is_no_op != (no_op == proposal.value)) return false;
    }
    // Only a decided entry keeps its old ballot in a later leader's log.
    const bool is_last = &ballot == &plan_.ballots.back();
    ballot.decided = known;
    while (!is_last && ballot.decided < ballot.kept &&
           histories_[ballot.decided].proposals.back().ballot == ballot.number &&
           count_of(ballot.proposals[ballot.decided].accepters) >= empty_.quorums.write)
      ++ballot.decided;
    // A leader that is a quorum by itself cannot leave an entry undecided.
    if (!is_last && empty_.quorums.write == 1 && ballot.decided < ballot.kept) return false;
    for (const ServerId id : servers_in(empty_.members)) {
      const uint32_t end = std::min(end_of_run(ballot, id), ballot.decided);
      if (end <= decided_[id]) continue;
      decided_[id] = end;
      if (id != ballot.leader) ballot.informed |= server_bit(id);
    }
    return true;
  }

  /// A typed promise may need a candidate that never leads, which a quorum of one rules out.
  [[nodiscard]] bool can_add_promises() const {
    if (empty_.quorums.read > 1 || empty_.quorums.write == 1) return true;
    for (const InitialLog& log : config_.initial_logs) {
      bool is_planned = log.term.value_or(0) == 0;
      for (const PlannedBallot& ballot : plan_.ballots) is_planned = is_planned || log.term == ballot.number;
      if (!is_planned) return false;
    }
    return true;
  }

  void tell_story() {
    constexpr size_t kMaxTold = 8;
    std::string& story = plan_.verdict.text;
    for (size_t i = 0; i < std::min(plan_.ballots.size(), kMaxTold); ++i) {
      const PlannedBallot& ballot = plan_.ballots[i];
      const char* proposer = i == 0 ? "Some proposer that is not an acceptor" : "another";
      append_item(story, "; ",
                  ballot.leader == 0 ? proposer : acceptor_names(config_, server_bit(ballot.leader)),
                  " leads ballot ", ballot.number,
                  count_of(ballot.quorum) == 1 ? " with a promise from " : " with promises from ",
                  acceptor_names(config_, ballot.quorum));
      if (ballot.leader != 0 && ballot.kept < ballot.proposals.size())
        story += concat(", but crashes before it has persisted ", ballot.kept == 0 ? "its" : "its last",
                        " proposals");
    }
    if (plan_.ballots.size() > kMaxTold) story += "; and so on";
    if (story.empty()) story = "No server has accepted an entry, and a promise needs only a Prepare";
  }

  const WorldConfig& config_;
  const Slot empty_;
  std::vector<Slot> slots_;
  std::vector<SlotHistory> histories_;
  Plan plan_;
  // These follow the ballots that have been played.
  std::array<uint32_t, kMaxServers + 1> lengths_ = {};  ///< By server.
  std::array<uint32_t, kMaxServers + 1> decided_ = {};  ///< By server.
  std::vector<std::string> no_ops_;                     ///< By slot: the value that is a no-op, if any.
};

}  // namespace
}  // namespace paxoscope::ballots

namespace paxoscope {

ballots::Plan plan_initial_slots(const WorldConfig& config) {
  return ballots::LogPlanner(config).plan();
}

}  // namespace paxoscope
