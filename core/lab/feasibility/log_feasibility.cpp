#include "feasibility/log_feasibility.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/text.h"
#include "feasibility/acceptor_feasibility.h"
#include "feasibility/leader_search.h"
#include "feasibility/slot_feasibility.h"
#include "view/observation.h"
#include "view/spoken.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {
namespace leader_search {
namespace {

/// Checks the properties that have a short explanation, and leaves the rest to the search. Each check returns
/// false after it has set the verdict.
class InitialLogJudge {
 public:
  InitialLogJudge(const WorldConfig& config, const ProtocolInfo& protocol, History& history)
      : config_(config), epoch_(protocol.words.epoch), history_(history), terms_(history.terms) {
    const ProtocolTraits& traits = protocol.traits;
    history = {.by_votes = traits.leader_per_number, .rotates = traits.rotates_leaders};
    history.members = first_members(config, traits.reconfigures);
    history.voters = history.members & ~(traits.has_learners ? standing_learners(config) : 0);
    ReplicaOptions options;
    options.read_quorum = traits.flexible_quorums ? config.read_quorum : 0;
    options.write_quorum = traits.flexible_quorums ? config.write_quorum : 0;
    history.quorum = quorum_sizes(options, count_of(history.voters), true).read;
    // Violations are reported at the later of two logs, so the logs keep the order in which they were typed.
    for (InitialLog log : config.initial_logs) {
      if (!contains(history.members, log.server)) continue;
      if (!protocol.supports.initial_votes || initial_term(config, log.server) == 0) log.voted_for.reset();
      if (log.voted_for) log.term = initial_term(config, log.server);
      if (history.by_votes) log.accepted = 0;
      // Where leaders rotate, every server starts as a member of the first view.
      if (history.rotates && log.term == 0U) log.term = 1;
      if (history.rotates && log.accepted == 1 && log.terms.empty()) log.accepted = 0;
      highest_ = std::max({highest_, log.term.value_or(0), log.accepted});
      for (const uint32_t number : log.terms) highest_ = std::max(highest_, number);
      logs_.push_back(std::move(log));
    }
  }

  LogVerdict judge() {
    if (!check_order()) return verdict_;
    if (!collect_terms(highest_)) {
      // Two servers can lead ballots with the same number, but typed logs cannot tell those apart.
      if (!history_.by_votes && !history_.rotates)
        verdict_.text += concat(". This assumes that equal numbers mean the same ", epoch_);
      return verdict_;
    }
    if (!check_candidates()) return verdict_;
    if (check_leaders()) {
      const Outcome outcome = find_leaders(history_);
      if (outcome.needs_delay)
        return {.text =
                    "A sequence of leaders leaves these logs. A server that has not voted can learn its "
                    "term from the reply to a delayed RequestVote",
                .lacks_run = true};
      if (outcome.kind == LogVerdict::Kind::possible) return {.text = story()};
      if (outcome.kind == LogVerdict::Kind::unknown) return {.kind = outcome.kind};
      explain(outcome);
    }
    state_assumptions();
    return verdict_;
  }

 private:
  bool violation(ServerId server, std::string text) {
    verdict_ = {LogVerdict::Kind::impossible, server, std::move(text)};
    return false;
  }
  [[nodiscard]] uint32_t size() const { return static_cast<uint32_t>(terms_.size()); }
  [[nodiscard]] uint32_t position_of_number(uint32_t number) const {
    uint32_t position = 0;
    while (terms_[position].number < number) ++position;
    return position;
  }
  [[nodiscard]] std::string name(ServerId id) const {
    if (!config_.names.empty()) return server_name(config_.names, id);
    const std::string in_series = name_in_series(config_.initial_logs, id);
    const auto is_typed = [&](const InitialLog& log) { return log.server == id; };
    return in_series.empty() || std::any_of(logs_.begin(), logs_.end(), is_typed)
               ? typed_name(config_.initial_logs, id)
               : in_series;
  }
  [[nodiscard]] std::string names(ServerSet servers) const {
    std::vector<std::string> all;
    for (const ServerId id : servers_in(servers)) all.push_back(name(id));
    return list_in_words(all);
  }

  bool check_order() {
    for (const InitialLog& log : logs_) {
      const auto drop = std::is_sorted_until(log.terms.begin(), log.terms.end());
      if (drop == log.terms.end()) continue;
      return violation(log.server,
                       concat("Monotonicity: ", epoch_, "s never decrease along a log, but ", *drop,
                              " follows ", *(drop - 1), " at index ", drop - log.terms.begin() + 1));
    }
    return true;
  }

  /// Lists the typed terms up to `last`, and after each of them a few in which a leader may have left no
  /// trace.
  void list_terms(uint32_t last) {
    constexpr uint32_t kSilentInARow = 4, kMaxWithSilent = 100;
    std::vector<uint8_t> is_typed(last + 1);
    for (const InitialLog& log : logs_) {
      for (const uint32_t number : log.terms) is_typed[number] = 1;
      is_typed[log.accepted] = is_typed[log.term.value_or(0)] = 1;
    }
    const uint32_t in_a_row = kSilentInARow + (history_.rotates ? count_of(history_.voters) : 0);
    terms_.assign(1, {});
    for (uint32_t number = 1, previous = 0; number <= last; ++number) {
      if (is_typed[number] != 0) previous = number;
      if (number == previous || (number - previous <= in_a_row && size() < kMaxWithSilent))
        terms_.push_back({number});
      else
        history_.omits_terms = true;
    }
  }

  /// All entries of a term come from one leader, so they follow the same prefix in every log. A server whose
  /// term is not typed may be in any term up to `last`.
  bool collect_terms(uint32_t last) {
    list_terms(last);
    for (Server& server : history_.servers) server = {.last = size() - 1};
    for (const InitialLog& log : logs_) {
      Server& server = history_.servers[log.server];
      const auto length = static_cast<uint32_t>(log.terms.size());
      for (uint32_t first = 0, end = 0; first < length; first = end) {
        while (end < length && log.terms[end] == log.terms[first]) ++end;
        if (!extend(log.server, log.terms[first], end)) return false;
      }
      const bool was_recopied = log.accepted > (length == 0 ? 0 : log.terms.back());
      if (was_recopied && !extend(log.server, log.accepted, length)) return false;
      if (!log.term) continue;
      server.last = position_of_number(*log.term);
      server.vote = log.voted_for;
      terms_[server.last].final_for |= server_bit(log.server);
      terms_[server.last].candidates |= server_bit(log.voted_for.value_or(0));
    }
    return true;
  }

  /// Continues the server's log up to `length` in term `number`.
  bool extend(ServerId id, uint32_t number, uint32_t length) {
    const uint32_t position = position_of_number(number);
    Term& term = terms_[position];
    const LogEnd base = std::exchange(history_.servers[id].end, log_end(position, length));
    if (term.has_leader && term.base != base) {
      const std::string both = concat(name(term.witness), " and ", name(id));
      const uint32_t shared = std::max(length_of(term.base), length_of(base)) + 1;
      if (shared <= std::min(term.length, length))
        return violation(id, concat("Log Matching: ", both, " both have ", epoch_, " ", number, " at index ",
                                    shared, ", so all their earlier entries must be equal"));
      return violation(id, concat("Election Safety: ", both, " begin ", epoch_, " ", number,
                                  length_of(base) == length_of(term.base) ? " with different logs"
                                                                          : " at different indexes",
                                  ", which takes two leaders in one ", epoch_));
    }
    if (!term.has_leader || length > term.length) {
      term.witness = id;
      term.length = length;
    }
    term.has_leader = true;
    term.base = base;
    return true;
  }

  /// A candidate enters its term and votes for itself before it asks for votes, and a leader needs a quorum
  /// that has entered its term.
  bool check_candidates() {
    for (uint32_t position = 1; position < size(); ++position)
      if (terms_[position].has_leader && !check_supporters(position, history_.voters)) return false;
    for (const InitialLog& log : logs_) {
      if (!log.voted_for) continue;
      const uint32_t position = history_.servers[log.server].last;
      bool began = false;
      for (const ServerId id : servers_in(*log.voted_for == 0 ? history_.voters : server_bit(*log.voted_for)))
        began = began || history_.may_support(id, position, id);
      if (began || position == 0) continue;
      const std::string candidate = *log.voted_for == 0 ? "some server" : name(*log.voted_for);
      return violation(log.server,
                       concat("Candidacy: ", name(log.server),
                              *log.voted_for == 0 ? " is" : " voted for " + candidate, " in term ", *log.term,
                              ", so ", candidate, " must have entered that term and voted for itself"));
    }
    return true;
  }

  /// Checks that a quorum may have supported one of `leaders`.
  bool check_supporters(uint32_t position, ServerSet leaders) {
    uint32_t most = 0;
    for (const ServerId leader : servers_in(leaders)) {
      uint32_t supporters = 0;
      for (const ServerId id : servers_in(history_.voters))
        supporters += history_.may_support(id, position, leader);
      if (history_.may_support(leader, position, leader)) most = std::max(most, supporters);
    }
    return most >= history_.quorum ||
           violation(terms_[position].witness,
                     concat("Election Safety: ", epoch_, " ", terms_[position].number,
                            " had a leader, but at most ", most, " of ", count_of(history_.voters),
                            " servers can have supported it"));
  }

  /// Returns whether the server's log may have come from the leader of the term at `first` or a later one.
  [[nodiscard]] bool may_change_from(ServerId id, uint32_t first) const {
    const Server& server = history_.servers[id];
    if (position_of(server.end) >= first) return true;
    for (uint32_t at = first; history_.by_votes && server.end != 0 && at <= server.last; ++at)
      if (!terms_[at].has_leader || follows_omitted(at) || history_.leader_holds(at, server.end)) return true;
    return false;
  }
  [[nodiscard]] bool follows_omitted(uint32_t position) const {
    return terms_[position].number != terms_[position - 1].number + 1;
  }

  /// Returns a bound on the logs in the quorum of the term at `position`. An adopted log may have been
  /// accepted again in any earlier term that could have started with it.
  [[nodiscard]] LogEnd highest_source(uint32_t position) const {
    const LogEnd base = terms_[position].base;
    for (uint32_t at = position; !history_.by_votes && at > position_of(base); --at) {
      if (at < position && (!terms_[at].has_leader || terms_[at].base == base))
        return log_end(at, length_of(base));
      if (follows_omitted(at)) return log_end(at, 0);
    }
    return base;
  }

  /// A leader keeps its whole log unless a later leader changes it, and no log in its quorum was more
  /// up-to-date than the one with which it started.
  bool check_leaders() {
    for (uint32_t position = 1; position < size(); ++position) {
      const Term& term = terms_[position];
      if (!term.has_leader) continue;
      const LogEnd source = highest_source(position);
      ServerSet leaders = 0, ahead = 0;
      for (const ServerId id : servers_in(history_.voters)) {
        const LogEnd end = history_.servers[id].end;
        if (history_.may_lead(id, position) &&
            (end == log_end(position, term.length) || may_change_from(id, position + 1)))
          leaders |= server_bit(id);
        if (end > source && !may_change_from(id, position)) ahead |= server_bit(id);
      }
      if (leaders == 0) return lacks_leader(term);
      if (count_of(history_.voters & ~ahead) < history_.quorum)
        return violation(term.witness,
                         concat("Leader Completeness: ", epoch_, " ", term.number, " begins at index ",
                                length_of(term.base) + 1, ", but ", names(ahead),
                                count_of(ahead) == 1 ? " already had a more up-to-date log"
                                                     : " already had more up-to-date logs",
                                ", so its leader had no quorum"));
      if (!check_supporters(position, leaders)) return false;
    }
    return true;
  }

  bool lacks_leader(const Term& term) {
    std::string reason = "no server that can have led it does";
    for (const ServerId id : servers_in(history_.rotates ? history_.voters : 0))
      if (place_in(history_.voters, id) == (term.number - 1) % count_of(history_.voters))
        reason = concat(name(id), " does not; primaries take turns, starting with ",
                        name(first_of(history_.voters)), " in ", epoch_, " 1");
    return violation(term.witness,
                     concat("Leader Append-Only: the ", history_.rotates ? "primary" : "leader", " of ",
                            epoch_, " ", term.number, " must still hold its entries, but ", reason));
  }

  void explain(const Outcome& outcome) {
    if (outcome.blocked == 0) {
      const Server& voter = history_.servers[outcome.voter];
      violation(outcome.voter, concat("Election Restriction: ", name(outcome.voter), " voted for ",
                                      name(*voter.vote), " in term ", terms_[voter.last].number,
                                      ", although its own log must have been more up-to-date"));
      return;
    }
    uint32_t typed = outcome.blocked;
    while (terms_[typed].witness == 0) ++typed;
    violation(terms_[typed].witness,
              concat("Leader Completeness: every leader from ", epoch_, " ", terms_[outcome.blocked].number,
                     " on needed a quorum whose logs were no more up-to-date than the one it started with, ",
                     "and no choice of leaders and quorums leaves these logs"));
  }

  /// Adds what the verdict assumes about state that was not typed, unless it holds without that.
  void state_assumptions() {
    ServerSet without_term = history_.members;
    history_.unranked = history_.by_votes ? 0 : history_.members;
    for (const InitialLog& log : logs_) {
      if (log.term) without_term &= ~server_bit(log.server);
      if (log.accepted != 0) history_.unranked &= ~server_bit(log.server);
    }
    // Later terms matter only if a quorum can have entered them.
    const bool is_open = count_of(without_term & history_.voters) >= history_.quorum;
    if (!is_open && history_.unranked == 0) return;
    collect_terms(highest_ + (is_open ? 2 + (history_.rotates ? count_of(history_.voters) : 0) : 0));
    if (find_leaders(history_).kind == LogVerdict::Kind::impossible) return;
    std::string assumed;
    if (is_open) assumed = concat("no ", epoch_, " above ", highest_, " has begun");
    if (history_.unranked != 0)
      append_item(assumed, ", and that ", "a log without 'accepted' was last accepted in the ", epoch_,
                  " of its last entry");
    verdict_.text += concat(". This assumes that ", assumed);
  }

  /// Names the last few leaders, and the quorum of the last election that some server would have opposed.
  [[nodiscard]] std::string story() const {
    constexpr size_t kMaxLeaders = 6;
    std::vector<std::string> leaders, numbers;
    std::string election;
    for (uint32_t position = 1; position < size(); ++position) {
      const Term& term = terms_[position];
      if (!term.has_leader) continue;
      const ServerSet others = term.quorum & ~server_bit(term.leader);
      if (term.supporters != history_.voters && others != 0)
        election = concat(". ", name(term.leader), history_.by_votes ? " wins " : " starts ", epoch_, " ",
                          term.number,
                          !history_.by_votes      ? " with the most recent log of "
                          : count_of(others) == 1 ? " with a vote from "
                                                  : " with votes from ",
                          names(history_.by_votes ? others : term.quorum));
      numbers.push_back(concat(term.number, term.witness == 0 ? " (of which no entry remains)" : ""));
      uint32_t next = position + 1;
      while (next < size() && !terms_[next].has_leader) ++next;
      if (next < size() && terms_[next].leader == term.leader) continue;
      leaders.push_back(concat(name(term.leader), " leads ", epoch_, numbers.size() == 1 ? " " : "s ",
                               list_in_words(numbers)));
      numbers.clear();
    }
    if (leaders.empty()) return "No leader has appended an entry yet";
    std::string text = leaders.size() > kMaxLeaders ? "Other leaders come first" : "";
    for (size_t i = leaders.size() - std::min(leaders.size(), kMaxLeaders); i < leaders.size(); ++i)
      append_item(text, "; ", leaders[i]);
    return text + election;
  }

  const WorldConfig& config_;
  const std::string epoch_;
  History& history_;
  std::vector<Term>& terms_;
  std::vector<InitialLog> logs_;  ///< Those of the members, without what the protocol ignores.
  uint32_t highest_ = 0;          ///< The highest typed term.
  LogVerdict verdict_;
};

}  // namespace

LogVerdict judge_whole_logs(const WorldConfig& config, const ProtocolInfo& protocol, History& history) {
  return InitialLogJudge(config, protocol, history).judge();
}

}  // namespace leader_search

LogVerdict judge_initial_logs(const WorldConfig& config, const ProtocolInfo& protocol) {
  if (protocol.supports.initial_acceptors) return judge_initial_acceptors(config);
  if (protocol.traits.has_gaps) return judge_initial_slots(config, protocol);
  leader_search::History history;
  return leader_search::judge_whole_logs(config, protocol, history);
}

}  // namespace paxoscope
