#include "feasibility/leader_search.h"

#include <algorithm>

namespace paxoscope::leader_search {

uint32_t History::common_length(LogEnd one, LogEnd other) const {
  while (position_of(one) != position_of(other)) {
    LogEnd& later = one > other ? one : other;
    later = terms[position_of(later)].base;
  }
  return std::min(length_of(one), length_of(other));
}

bool History::leader_holds(uint32_t position, LogEnd log) const {
  return common_length(log, log_end(position, terms[position].length)) == length_of(log);
}

bool History::may_support(ServerId server, uint32_t position, ServerId leader) const {
  const Server& typed = servers[server];
  return contains(voters, server) && (server == leader || !contains(terms[position].candidates, server)) &&
         (typed.last > position || (typed.last == position && typed.vote.value_or(leader) == leader));
}

bool History::may_lead(ServerId server, uint32_t position) const {
  return may_support(server, position, server) &&
         (!rotates || place_in(voters, server) == (terms[position].number - 1) % count_of(voters));
}

namespace {

/// Chooses the terms from the last to the first. Each server receives the log that it needs as late as
/// possible, which leaves it free to support as many earlier leaders as possible.
class Search {
 public:
  explicit Search(History& history) : history_(history), terms_(history.terms) {}

  Outcome run() {
    Needs needs{.unranked = history_.unranked};
    for (const ServerId id : servers_in(history_.members)) needs.logs[id] = history_.servers[id].end;
    // Short stories come first. The last budget exceeds what the step limit lets the search spend.
    for (const uint32_t budget : {0U, 1U, 2U, 3U, 200U}) {
      budget_ = budget;
      steps_ = 0;
      exceeded_budget_ = false;
      if (choose(size() - 1, needs)) {
        deliver_early();
        return {LogVerdict::Kind::possible};
      }
      if (!exceeded_budget_ && steps_ < kMaxSteps) break;
    }
    if (succeeds_with_delay_) return {.kind = LogVerdict::Kind::possible, .needs_delay = true};
    if (!exceeded_budget_ && is_exact_ && steps_ < kMaxSteps) outcome_.kind = LogVerdict::Kind::impossible;
    return outcome_;
  }

 private:
  static constexpr uint32_t kMaxSteps = 1'500'000;  // For each budget.
  static constexpr LogEnd kAnyLog = UINT32_MAX;

  /// The log that each server must hold when the earliest chosen term begins, or kAnyLog.
  struct Needs {
    LogEnds logs = {};
    ServerSet unranked = 0;  ///< For these servers only the entries matter.
  };

  [[nodiscard]] uint32_t size() const { return static_cast<uint32_t>(terms_.size()); }

  /// Returns the first `length` entries of `log`, identified by the last of them.
  [[nodiscard]] LogEnd prefix(LogEnd log, uint32_t length) const {
    while (log != 0 && length <= length_of(terms_[position_of(log)].base))
      log = terms_[position_of(log)].base;
    return log_end(position_of(log), length);
  }
  /// Returns the log of a server that has `length` entries from the leader of the term at `position`.
  [[nodiscard]] LogEnd copy_of(uint32_t position, uint32_t length) const {
    const LogEnd accepted = log_end(position, length);
    return history_.by_votes ? prefix(accepted, length) : accepted;
  }
  /// Only a conflicting entry removes others, so a voter's log never shrinks to a prefix of itself.
  [[nodiscard]] bool may_replace(LogEnd held, LogEnd next) const {
    return !history_.by_votes || held == next || history_.common_length(held, next) < length_of(next);
  }
  [[nodiscard]] LogEnd held_before(ServerId id, uint32_t position) const {
    while (--position > 0)
      if (terms_[position].received[id] != 0) return terms_[position].received[id];
    return 0;
  }
  /// Returns the servers that end in `term` without having voted.
  [[nodiscard]] ServerSet without_vote(const Term& term) const {
    ServerSet servers = term.final_for & ~history_.voters;
    for (const ServerId id : servers_in(term.final_for))
      if (history_.servers[id].vote == 0U) servers |= server_bit(id);
    return servers;
  }

  /// The budget counts the leaders and entries that leave no trace in the typed logs.
  bool spend() {
    is_exact_ = is_exact_ && !history_.omits_terms;
    exceeded_budget_ = exceeded_budget_ || budget_ == 0;
    if (budget_ == 0 || ++steps_ >= kMaxSteps) return false;
    --budget_;
    return true;
  }

  /// Chooses the term at `position` and all earlier ones.
  bool choose(uint32_t position, const Needs& needs) {
    outcome_.blocked = std::min(outcome_.blocked, position);
    if (position == 0) return settle();
    Term& term = terms_[position];
    if (term.has_leader) return choose_source(position, needs);
    // A leader's heartbeat is the simplest way to enter a term without voting.
    const bool prefers_leader = without_vote(term) != 0;
    term.received = {};
    if (prefers_leader && add_leader(position, needs)) return true;
    return choose(position - 1, needs) || (!prefers_leader && add_leader(position, needs));
  }

  /// A leader without a trace can still copy older entries, or make others drop theirs.
  bool add_leader(uint32_t position, const Needs& needs) {
    if ((!history_.by_votes && needs.unranked == 0) || !spend()) return false;
    Term& term = terms_[position];
    uint32_t silent = 0;
    for (uint32_t earlier = 1; earlier <= position; ++earlier) silent += !terms_[earlier].has_leader;
    term.has_leader = true;
    for (uint32_t earlier = position; --earlier > 0;)
      for (uint32_t length = terms_[earlier].length;
           terms_[earlier].has_leader && length > length_of(terms_[earlier].base); --length)
        if (choose_base(position, log_end(earlier, length), silent, needs)) return true;
    if (choose_base(position, 0, silent, needs)) return true;
    term.has_leader = false;
    term.received = {};
    ++budget_;
    return false;
  }

  /// Tries a leader without a trace that starts with `base`, or with further entries that are all overwritten
  /// later. Each of these matters only to a leader without a trace, so `spare` of them in a row suffice.
  bool choose_base(uint32_t position, LogEnd base, uint32_t spare, const Needs& needs) {
    Term& term = terms_[position];
    term.base = base;
    term.length = length_of(base);
    if (choose_source(position, needs)) return true;
    if (!history_.by_votes || std::find(needs.logs.begin(), needs.logs.end(), kAnyLog) == needs.logs.end())
      return false;
    ++term.length;
    if (choose_source(position, needs)) return true;
    for (uint32_t at = std::max(position_of(base), 1U); at < position; ++at) {
      Term& earlier = terms_[at];
      const bool continues = at == position_of(base);
      if ((continues ? spare == 0 || length_of(base) < earlier.length : earlier.has_leader) || !spend())
        continue;
      if (!continues) earlier.base = base;
      earlier.has_leader = true;
      earlier.length = length_of(base) + 1;
      if (choose_base(position, log_end(at, earlier.length), spare - continues, needs)) return true;
      --earlier.length;
      earlier.has_leader = continues;
      ++budget_;
    }
    return false;
  }

  /// An adopted log ranks by the term in which it was last accepted, which may be after its last entry's.
  bool choose_source(uint32_t position, const Needs& needs) {
    Term& term = terms_[position];
    term.source = term.base;
    if (choose_leader(position, needs)) return true;
    for (uint32_t at = position_of(term.base) + 1; !history_.by_votes && at < position; ++at) {
      Term& earlier = terms_[at];
      const bool is_new = !earlier.has_leader;
      if (is_new ? !spend() : earlier.base != term.base) continue;
      if (is_new) earlier.length = length_of(term.base);
      earlier.base = term.base;
      earlier.has_leader = true;
      term.source = log_end(at, length_of(term.base));
      if (choose_leader(position, needs)) return true;
      earlier.has_leader = !is_new;
      budget_ += is_new;
    }
    return false;
  }

  bool choose_leader(uint32_t position, const Needs& needs) {
    Term& term = terms_[position];
    const LogEnd whole = copy_of(position, term.length);
    Needs before = needs;
    LogEnds received = {};
    steps_ += 2 * kMaxServers;
    for (const ServerId id : servers_in(history_.members)) {
      const LogEnd need = needs.logs[id];
      if (need == kAnyLog || history_.servers[id].last < position) continue;
      const bool is_copied = history_.by_votes ? need != 0 && history_.leader_holds(position, need)
                                               : contains(needs.unranked, id) && need == term.base;
      if (!is_copied && position_of(need) != position) continue;
      received[id] = copy_of(position, length_of(need));
      before.logs[id] = kAnyLog;
      before.unranked &= ~server_bit(id);
    }
    // The witness is tried first, because it needs no later leader to replace the term's entries.
    for (uint32_t i = 0; i < kMaxServers && steps_ < kMaxSteps; ++i) {
      const ServerId id = (std::max(term.witness, 1U) - 1 + i) % kMaxServers + 1;
      const bool is_free = needs.logs[id] == kAnyLog;
      const bool keeps_log = received[id] == whole && (whole != 0 || needs.logs[id] == 0);
      if (!(is_free || keeps_log) || !history_.may_lead(id, position)) continue;
      term.leader = term.holder = id;
      term.received = received;
      term.received[id] = whole;
      if (history_.by_votes) {
        Needs next = before;
        next.logs[id] = term.base;
        if (choose_repairs(position, is_free ? position + 1 : size(), whole, next)) return true;
      } else if (choose_holder(position, before)) {
        return true;
      }
    }
    return false;
  }

  bool choose_holder(uint32_t position, const Needs& needs) {
    Term& term = terms_[position];
    ServerSet holders = 0, others = 0;
    for (const ServerId id : servers_in(history_.quorum == 1 ? server_bit(term.leader) : history_.voters)) {
      if (!history_.may_support(id, position, term.leader)) continue;
      if (needs.logs[id] == term.source) holders |= server_bit(id);
      if (needs.logs[id] == kAnyLog) others |= server_bit(id);
    }
    // A server that needs this log anyway costs nothing. Everyone starts with the empty log.
    if (term.source == 0) holders = server_bit(term.leader);
    for (const ServerId id : servers_in(holders != 0 ? server_bit(first_of(holders)) : others)) {
      Needs next = needs;
      next.logs[id] = term.source;
      next.unranked &= ~server_bit(id);
      term.holder = id;
      if (elects_all(position, next.logs) && choose(position - 1, next)) return true;
    }
    return false;
  }

  /// The leader of the term at `position` holds `held` when the term at `next` begins. Until it receives the
  /// log that it needs, each later leader may replace its entries by a single conflicting one.
  bool choose_repairs(uint32_t position, uint32_t next, LogEnd held, const Needs& needs) {
    const ServerId id = terms_[position].leader;
    bool hinders = false;
    uint32_t until = next;
    for (; until < size(); ++until) {
      const Term& term = terms_[until];
      hinders = hinders || (term.has_leader && held > term.base);
      if (term.received[id] != 0) break;
    }
    steps_ += until - next;
    hinders = until < size() && (hinders || !may_replace(held, terms_[until].received[id]));
    if (elects_all(position, needs.logs) && choose(position - 1, needs)) return true;
    for (; hinders && next < until && steps_ < kMaxSteps; ++next) {
      Term& term = terms_[next];
      if (!term.has_leader) continue;
      const uint32_t common = history_.common_length(held, log_end(next, term.length));
      if (common == length_of(held) || common == term.length) continue;
      term.received[id] = copy_of(next, common + 1);
      if (choose_repairs(position, next + 1, term.received[id], needs)) return true;
      term.received[id] = 0;
    }
    return false;
  }

  /// Plays the terms from `position` on, and returns whether each leader has a quorum. A server that needs no
  /// log yet counts as empty, until it is chosen for an earlier term.
  bool elects_all(uint32_t position, LogEnds held) {
    std::replace(held.begin(), held.end(), kAnyLog, LogEnd{0});
    for (steps_ += kMaxServers; position < size(); ++position, ++steps_) {
      Term& term = terms_[position];
      if (!term.has_leader) continue;
      if (held[term.holder] != term.source) return false;
      term.supporters = 0;
      for (const ServerId id : servers_in(history_.members)) {
        ++steps_;
        if (held[id] <= term.source && history_.may_support(id, position, term.leader))
          term.supporters |= server_bit(id);
        if (term.received[id] == 0) continue;
        if (!may_replace(held[id], term.received[id])) return false;
        held[id] = term.received[id];
      }
      if (count_of(term.supporters) < history_.quorum || !contains(term.supporters, term.leader))
        return false;
    }
    return true;
  }

  /// Picks the quorums, and returns whether every server can reach its typed term and vote.
  bool settle() {
    needs_delay_ = false;
    for (uint32_t position = 1; position < size(); ++position) {
      Term& term = terms_[position];
      steps_ += kMaxServers;
      ServerSet receivers = 0;
      for (const ServerId id : servers_in(history_.members))
        if (term.received[id] != 0) receivers |= server_bit(id);
      term.quorum = term.has_leader ? server_bit(term.leader) | server_bit(term.holder) : 0;
      for (const ServerSet preferred : {receivers, term.final_for, history_.voters})
        for (const ServerId id : servers_in(term.has_leader ? term.supporters & preferred : 0))
          if (count_of(term.quorum) < history_.quorum) term.quorum |= server_bit(id);
      term.abstainers = without_vote(term);
      const bool begins = term.has_leader || choose_loser(position);
      is_exact_ = is_exact_ && begins;
      if (!begins) return false;
      for (const ServerId id : servers_in(term.final_for))
        if (!can_cast_vote(id, position)) return false;
    }
    // The search continues, because only a history without delayed requests can be played.
    succeeds_with_delay_ = succeeds_with_delay_ || needs_delay_;
    return !needs_delay_;
  }

  /// Picks the server that starts a term without a leader. A server enters that term without voting if it
  /// refuses the candidate, or if the candidate refuses its request from an earlier term.
  bool choose_loser(uint32_t position) {
    Term& term = terms_[position];
    term.leader = 0;
    LogEnd lowest = kAnyLog;
    for (const ServerSet preferred :
         {term.final_for, term.abstainers != 0 ? history_.voters : term.candidates})
      for (const ServerId id : servers_in(preferred)) {
        if (!history_.may_support(id, position, id) || held_before(id, position) >= lowest) continue;
        lowest = held_before(id, position);
        term.leader = id;
      }
    const Term& previous = terms_[position - 1];
    const ServerSet busy = previous.quorum | previous.candidates | server_bit(previous.leader);
    for (const ServerId id : servers_in(term.abstainers)) {
      if (term.leader == 0 || !contains(history_.voters, id)) return false;
      if (held_before(id, position) > lowest) {
        term.abstainers &= ~server_bit(id);
      } else if (previous.number + 1 == term.number &&
                 (position == 1 || contains(busy, id) || previous.received[id] != 0)) {
        if (!stand_before(id, position)) return false;
        needs_delay_ = true;
        is_exact_ = false;
      }
    }
    return true;
  }

  /// Finds a term before `position` in which the server can be a candidate, because no other needs its vote.
  bool stand_before(ServerId id, uint32_t position) {
    while (--position > 0) {
      Term& term = terms_[position];
      if (term.leader == id || !contains(term.quorum, id)) return true;
      for (const ServerId spare : servers_in(term.supporters & ~term.quorum)) {
        if (history_.servers[spare].vote == 0U) continue;  // It may have to be a candidate itself.
        term.quorum ^= server_bit(id) | server_bit(spare);
        return true;
      }
    }
    return false;
  }

  bool can_cast_vote(ServerId id, uint32_t position) {
    const ServerId candidate = history_.servers[id].vote.value_or(0);
    if (candidate == 0) return true;
    const bool votes = contains(history_.voters, id);
    if (votes && held_before(id, position) <= held_before(candidate, position)) return true;
    // The search does not try other logs for the two, so the failure proves something only if none exist.
    const Term& term = terms_[position];
    is_exact_ = is_exact_ && votes && is_final_from(id, position) &&
                ((term.has_leader && term.leader == candidate) || is_final_from(candidate, position));
    outcome_.voter = id;
    return false;
  }

  /// Returns whether the server must already hold its typed log when the term at `position` begins.
  [[nodiscard]] bool is_final_from(ServerId id, uint32_t position) const {
    const Server& server = history_.servers[id];
    for (; server.end != 0 && position <= server.last; ++position) {
      const Term& term = terms_[position];
      if (term.has_leader && history_.leader_holds(position, server.end) &&
          (term.leader != id || server.end != term.base))
        return false;
    }
    return true;
  }

  /// Moves deliveries to the earliest terms in which they do no harm, as in an ordinary run.
  void deliver_early() {
    std::vector<Term> as_found = terms_;
    steps_ = 0;
    for (uint32_t position = 1; position < size(); ++position) {
      Term& term = terms_[position];
      for (const ServerId id : servers_in(term.has_leader ? history_.members : 0)) {
        const LogEnd held = held_before(id, position);
        if (term.received[id] == held) term.received[id] = 0;
        uint32_t next = position;
        while (next < size() && terms_[next].received[id] == 0) ++next;
        if (next == position || next == size() || id == term.leader || steps_ > kMaxSteps) continue;
        const uint32_t length =
            history_.common_length(terms_[next].received[id], log_end(position, term.length));
        if (length <= length_of(term.base)) continue;
        term.received[id] = log_end(position, length);
        if (!elects_all(1, {}) || !settle()) term.received[id] = 0;
      }
    }
    // Without a redundant delivery, a quorum can include a server whose typed vote needs it to stay out.
    if (!elects_all(1, {}) || !settle()) terms_ = std::move(as_found);
  }

  History& history_;
  std::vector<Term>& terms_;
  Outcome outcome_{.blocked = UINT32_MAX};
  uint32_t steps_ = 0;
  uint32_t budget_ = 0;
  bool exceeded_budget_ = false;
  bool needs_delay_ = false;  ///< In the history that is being settled, a request arrives in a later term.
  bool succeeds_with_delay_ = false;
  bool is_exact_ = true;  ///< False once the search has left out a case that might have succeeded.
};

}  // namespace

Outcome find_leaders(History& history) {
  constexpr size_t kMaxTerms = 200;  // The search recurses for each term.
  return history.terms.size() > kMaxTerms ? Outcome{} : Search(history).run();
}

}  // namespace paxoscope::leader_search
