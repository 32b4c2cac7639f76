#include "feasibility/ballot_feasibility.h"

#include <algorithm>

#include "base/text.h"
#include "view/spoken.h"
#include "world/describe_names.h"
#include "world/initial_logs.h"

namespace paxoscope::ballots {
namespace {

using Kind = LogVerdict::Kind;

/// Goes back from the highest ballot. A ballot may propose its value if a quorum has accepted nothing since
/// one of its members accepted that value, or nothing at all. So the search tracks, for each value that still
/// needs such an explanation, the acceptors that can be in that quorum.
///
/// Besides the typed acceptances it tries hidden ones, which a later ballot has overwritten. Such an
/// acceptance is useful only to carry a value to that quorum, so each ballot needs at most one.
class BackwardSearch {
 public:
  BackwardSearch(const Slot& slot, int64_t& steps_left) : slot_(slot), steps_left_(steps_left) {
    for (const ServerId id : servers_in(slot.members)) {
      value_of_[id] = 1;
      while (slot.acceptors[value_of_[id]].value != slot.acceptors[id].value) ++value_of_[id];
    }
  }

  /// Explains the typed ballots up to `top`, with as few hidden acceptances as possible.
  Kind run(uint32_t top) {
    nodes_.assign(1, {.next = top});
    visited_.assign(3 * kMaxServers + 1, {});
    for (size_t queued = 0; queued < nodes_.size(); ++queued) {
      if (steps_left_ < 0) return Kind::unknown;
      if (!descend(static_cast<uint32_t>(queued))) continue;
      found_ = static_cast<uint32_t>(queued);
      return Kind::possible;
    }
    return Kind::impossible;
  }

  /// Returns the run that was found. Hidden ballots get the lowest numbers that keep their order.
  [[nodiscard]] std::vector<Proposal> proposals() const {
    std::vector<Proposal> all;
    std::array<uint32_t, kMaxServers + 1> last = {};  // By server: its position in `all`, plus 1.
    for (uint32_t ballot = 1, at = found_; ballot <= nodes_[0].next; ++ballot) {
      Proposal proposal{.ballot = ballot, .accepters = slot_.holders(ballot)};
      ServerId value = value_of_[first_of(proposal.accepters)];
      if (proposal.accepters == 0) proposal.ballot = all.empty() ? 1 : all.back().ballot + 1;
      if (at != 0 && nodes_[at].next + 1 == ballot) {
        proposal.accepters |= server_bit(nodes_[at].carrier);
        value = nodes_[at].value;
        at = nodes_[at].parent;
      }
      if (proposal.accepters == 0) continue;
      proposal.value = slot_.acceptors[value].value;
      const ServerSet promisers = slot_.may_promise(proposal.ballot);
      uint32_t source = 0;
      for (const ServerId id : servers_in(promisers))
        if (last[id] > source && all[last[id] - 1].value == proposal.value) source = last[id];
      for (const ServerId id : servers_in(promisers)) {
        if (last[id] <= source) proposal.supporters |= server_bit(id);
        if (last[id] == source && source != 0) proposal.reporters |= server_bit(id);
      }
      PAXO_ASSERT(count_of(proposal.supporters) >= slot_.quorums.read);
      all.push_back(proposal);
      for (const ServerId id : servers_in(proposal.accepters)) last[id] = static_cast<uint32_t>(all.size());
    }
    return all;
  }

 private:
  static constexpr int64_t kStepsPerNode = 24;
  static_assert(kMaxServers <= 16);

  struct Node {
    uint32_t next = 0;  ///< The highest ballot number that is still open.
    /// By value: the acceptors that can be in its quorum. Empty if the value needs no explanation.
    std::array<uint16_t, kMaxServers + 1> quorums = {};
    // The hidden acceptance in ballot `next + 1` that led here.
    uint32_t parent = 0;
    ServerId value = 0;
    ServerId carrier = 0;
  };

  /// Queues each hidden acceptance that could follow, and returns whether the node needs none.
  bool descend(uint32_t position) {
    Node node = nodes_[position];
    while (node.next != 0) {
      steps_left_ -= kStepsPerNode;
      const uint32_t ballot = node.next;
      // The numbers above `floor` are interchangeable, so a hidden ballot takes the highest.
      uint32_t floor = 0, marks = 0;
      for (const ServerId id : servers_in(slot_.members)) {
        const Acceptor& acceptor = slot_.acceptors[id];
        for (const uint32_t mark : {acceptor.promised, acceptor.accepted, acceptor.accepted - 1}) {
          if (mark >= ballot) continue;
          floor = std::max(floor, mark);
          ++marks;
        }
      }
      if (!visit(node, visited_[marks])) return false;
      const ServerSet holders = slot_.holders(ballot);
      const ServerId typed_value = value_of_[first_of(holders)];
      const ServerSet overwritten = slot_.holders(ballot + 1, true);
      for (ServerId value = 1; value <= kMaxServers; ++value) {
        if (holders != 0 && (value != typed_value || (node.quorums[value] & holders) != 0)) continue;
        const ServerSet carriers = node.quorums[value] & overwritten;
        for (const ServerId carrier : servers_in(carriers)) {
          if (has_better_carrier(node, carriers, carrier)) continue;
          steps_left_ -= kStepsPerNode;
          Node child{ballot - 1, node.quorums, position, value, carrier};
          if (accept(child, ballot, value, holders | server_bit(carrier))) nodes_.push_back(child);
        }
      }
      if (holders != 0 && !accept(node, ballot, typed_value, holders)) return false;
      node.next = floor;
    }
    return true;
  }

  /// Returns false if a visited node had at least as many numbers left, and no smaller quorums.
  bool visit(const Node& node, std::vector<Node>& visited) {
    for (const Node& other : visited) {
      --steps_left_;
      bool covers = other.next >= node.next;
      for (ServerId value = 1; covers && value <= kMaxServers; ++value) {
        const uint16_t own = node.quorums[value], others = other.quorums[value];
        covers = others == 0 || (own != 0 && (own & ~others) == 0);
      }
      if (covers) return false;
    }
    visited.push_back(node);
    return true;
  }

  /// Carriers differ only in the quorums that they drop out of. Among equals, the first is the best.
  bool has_better_carrier(const Node& node, ServerSet carriers, ServerId carrier) {
    steps_left_ -= 2;
    ServerSet no_worse = carriers, equal = carriers;
    for (const ServerSet quorum : node.quorums) {
      if (contains(quorum, carrier))
        equal &= quorum;
      else
        no_worse &= ~quorum;
    }
    return (no_worse & (~equal | (server_bit(carrier) - 1))) != 0;
  }

  /// Returns false if the acceptances leave a value without a quorum.
  bool accept(Node& node, uint32_t ballot, ServerId value, ServerSet accepters) const {
    for (ServerId other = 1; other <= kMaxServers; ++other) {
      uint16_t& quorum = node.quorums[other];
      if (other != value && quorum == 0) continue;
      // If a later ballot is still unexplained, its quorum also serves this ballot.
      if (other != value)
        quorum &= static_cast<uint16_t>(~accepters);
      else if (quorum == 0 || (quorum & accepters) != 0)
        quorum = static_cast<uint16_t>(slot_.may_promise(ballot));
      if (count_of(quorum) < slot_.quorums.read) return false;
    }
    return true;
  }

  const Slot& slot_;
  int64_t& steps_left_;
  std::array<ServerId, kMaxServers + 1> value_of_ = {};  ///< By server: the first server with its value.
  std::vector<Node> nodes_;                              ///< The queue of the breadth-first search.
  std::vector<std::vector<Node>> visited_;               ///< By range of interchangeable numbers.
  uint32_t found_ = 0;
};

/// Returns "A and B accepted (3, x)", or for a log "A and B accepted an entry in ballot 3".
std::string acceptance_text(const WorldConfig& config, const Slot& slot, ServerId holder) {
  const Acceptor& acceptor = slot.acceptors[holder];
  const std::string names = acceptor_names(config, slot.holders(acceptor.accepted));
  return slot.index != 0 ? concat(names, " accepted an entry in ballot ", acceptor.accepted)
                         : concat(names, " accepted (", acceptor.accepted, ", ", acceptor.value, ")");
}

SlotHistory violation(const Slot& slot, ServerId holder, const char* rule, const std::string& text,
                      bool compares_values = true) {
  const std::string where = slot.index != 0 ? concat("at index ", slot.index, ", ") : "";
  return {
      {Kind::impossible, holder,
       concat(rule, ": ", where, text, slot.index != 0 && compares_values ? kAssumesDifferentValues : "")}};
}

/// Returns a remark if only a lack of ballot numbers makes the state impossible.
std::string remark_on_numbers(const Slot& slot, int64_t& steps_left) {
  constexpr uint32_t kScale = 8;
  Slot spread = slot;
  uint32_t top = 0;
  for (Acceptor& acceptor : spread.acceptors) {
    if (acceptor.promised != UINT32_MAX) acceptor.promised *= kScale;
    top = std::max(top, acceptor.accepted *= kScale);
  }
  BackwardSearch search(spread, steps_left);
  if (search.run(top) != Kind::possible) return "";
  for (const Proposal& proposal : search.proposals()) {
    const uint32_t below = proposal.ballot / kScale, needed = below + proposal.ballot % kScale;
    if (needed != below && slot.holders(needed) != 0)
      return concat("; a run would need another ballot between ", below, " and ", needed,
                    ", but ballots are whole numbers");
  }
  return "";
}

}  // namespace

ServerSet Slot::may_promise(uint32_t ballot) const {
  ServerSet found = 0;
  for (const ServerId id : servers_in(members))
    if (acceptors[id].promised >= ballot) found |= server_bit(id);
  return found;
}

ServerSet Slot::holders(uint32_t ballot, bool or_later) const {
  ServerSet found = 0;
  for (const ServerId id : servers_in(members))
    if (or_later ? acceptors[id].accepted >= ballot : acceptors[id].accepted == ballot)
      found |= server_bit(id);
  return found;
}

Slot empty_slot(const WorldConfig& config, ServerSet members) {
  ReplicaOptions options;
  options.read_quorum = config.read_quorum;
  options.write_quorum = config.write_quorum;
  Slot slot{members, quorum_sizes(options, count_of(members), true)};
  for (const InitialLog& log : config.initial_logs)
    if (contains(members, log.server)) slot.acceptors[log.server].promised = log.term.value_or(UINT32_MAX);
  return slot;
}

SlotHistory explain_slot(const WorldConfig& config, const Slot& slot, int64_t& steps_left) {
  const ServerSet holders = slot.holders(1, true);
  ServerId culprit = 0;  // It has the highest ballot, and later the lowest that no run explains.
  for (const ServerId id : servers_in(holders)) {
    const Acceptor& own = slot.acceptors[id];
    if (own.accepted > slot.acceptors[culprit].accepted) culprit = id;
    for (const ServerId other : servers_in(slot.holders(own.accepted)))
      if (slot.acceptors[other].value != own.value)
        return violation(slot, other, "One value per ballot",
                         concat(acceptor_names(config, server_bit(id) | server_bit(other)),
                                " accepted different values in ballot ", own.accepted));
  }
  for (const ServerId id : servers_in(holders)) {
    const Acceptor& own = slot.acceptors[id];
    for (const ServerId earlier : servers_in(holders & ~slot.holders(own.accepted, true))) {
      const Acceptor& other = slot.acceptors[earlier];
      if (other.value != own.value && count_of(slot.holders(other.accepted)) >= slot.quorums.write)
        return violation(slot, id, slot.index != 0 ? "Uniform Agreement" : "Agreement",
                         concat(acceptance_text(config, slot, earlier), ", so that value was chosen, but ",
                                acceptance_text(config, slot, id), ", which has a different value"));
    }
    const ServerSet promisers = slot.may_promise(own.accepted);
    if (count_of(promisers) < slot.quorums.read)
      return violation(slot, id, "Phase 1",
                       concat(acceptance_text(config, slot, id), ", which needed ", slot.quorums.read,
                              slot.quorums.read == 1 ? " promise, but " : " promises, but ",
                              promisers != 0 ? "only " : "no acceptor", acceptor_names(config, promisers),
                              " can have promised that ballot"),
                       false);
  }

  BackwardSearch search(slot, steps_left);
  const Kind kind = search.run(slot.acceptors[culprit].accepted);
  if (kind == Kind::possible) return {{}, search.proposals()};
  if (kind == Kind::unknown) return {{kind}};
  for (const ServerId id : servers_in(holders)) {
    const uint32_t ballot = slot.acceptors[id].accepted;
    if (ballot < slot.acceptors[culprit].accepted && search.run(ballot) == Kind::impossible) culprit = id;
  }
  const uint32_t ballot = slot.acceptors[culprit].accepted;
  std::vector<std::string> facts;
  for (const ServerId id : servers_in(holders & ~slot.holders(ballot, true)))
    if (id == first_of(slot.holders(slot.acceptors[id].accepted)))
      facts.push_back(acceptance_text(config, slot, id));
  if (const ServerSet promisers = slot.may_promise(ballot); promisers != slot.members)
    facts.push_back(concat("only ", acceptor_names(config, promisers), " can have promised ballot ", ballot));
  return violation(
      slot, culprit, "Value selection",
      concat(acceptance_text(config, slot, culprit), ", but every quorum of promises would have made ballot ",
             ballot, " adopt another value, because ", list_in_words(facts, ", and "),
             remark_on_numbers(slot, steps_left)));
}

void fill_quorum(ServerSet& quorum, ServerSet from, uint32_t size) {
  for (const ServerId id : servers_in(from))
    if (count_of(quorum) < size) quorum |= server_bit(id);
}

std::string acceptor_names(const WorldConfig& config, ServerSet servers) {
  std::vector<std::string> names;
  for (const ServerId id : servers_in(servers)) names.push_back(display_name(config, id));
  return list_in_words(names);
}

}  // namespace paxoscope::ballots
