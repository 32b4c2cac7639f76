#include "world/initial_logs.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "view/observation.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

InitialLog initial_log_of(std::span<const InitialLog> logs, ServerId id) {
  const auto found =
      std::find_if(logs.begin(), logs.end(), [&](const InitialLog& log) { return log.server == id; });
  return found != logs.end() ? *found : InitialLog{id};
}

uint32_t highest_accepted(const InitialLog& log) {
  return std::max(log.accepted,
                  log.terms.empty() ? 0 : *std::max_element(log.terms.begin(), log.terms.end()));
}

uint32_t highest_accepted(const WorldConfig& config) {
  uint32_t highest = 0;
  for (const InitialLog& log : config.initial_logs) highest = std::max(highest, highest_accepted(log));
  return highest;
}

/// Takes the server with the most entries of a term for its leader, which held all of them. Votes break a
/// tie. Without entries, it takes a server that has accepted or promised the ballot.
Ballot initial_ballot(const WorldConfig& config, uint32_t term) {
  if (term == 0) return {};
  Ballot ballot{term, 0, 0};
  std::tuple<std::ptrdiff_t, std::ptrdiff_t, bool, bool> best;
  for (const InitialLog& log : config.initial_logs) {
    const auto held = std::count(log.terms.begin(), log.terms.end(), term);
    const auto votes =
        std::count_if(config.initial_logs.begin(), config.initial_logs.end(), [&](const InitialLog& voter) {
          return held > 0 && voter.voted_for == log.server && initial_term(config, voter.server) == term;
        });
    const std::tuple evidence(held, votes, held == 0 && log.accepted == term, held == 0 && log.term == term);
    if (evidence <= best) continue;
    best = evidence;
    ballot.server = log.server;
  }
  return ballot;
}

InitialState<Command> state_without_entries(const WorldConfig& config, ServerSet members) {
  uint32_t highest = highest_accepted(config);
  for (const InitialLog& log : config.initial_logs) highest = std::max(highest, log.term.value_or(0));
  return {members, config.first_leader, initial_ballot(config, highest)};
}

/// A term with entries has had its leader. If a server has not reached that term yet, the others must count
/// as having voted in it, or that server could become its second leader.
std::optional<ServerId> implied_vote(const WorldConfig& config, uint32_t term) {
  bool has_entries = false, has_latecomer = false;
  for (const InitialLog& log : config.initial_logs) {
    has_entries |= std::find(log.terms.begin(), log.terms.end(), term) != log.terms.end();
    has_latecomer |= log.term.value_or(term) < term;
  }
  return has_entries && has_latecomer ? std::optional(initial_ballot(config, term).server) : std::nullopt;
}

}  // namespace

std::string typed_name(std::span<const InitialLog> logs, ServerId id) {
  const std::string name = initial_log_of(logs, id).name;
  return name.empty() ? server_label(id) : name;
}

std::string format_initial_log(const InitialLog& log, std::span<const InitialLog> all) {
  std::string text = (log.name.empty() ? server_label(log.server) : log.name) + ":";
  if (!log.value.empty() && !log.terms.empty()) {
    if (log.term) text += concat(" promised ", *log.term);
    text += concat(" accepted ", log.terms[0], " value ", log.value);
  } else {
    for (const uint32_t term : log.terms) text += term == 0 ? " -" : concat(" ", term);
    if (log.term) text += concat(" term ", *log.term);
  }
  if (log.voted_for)
    text += concat(" voted ", *log.voted_for == 0 ? "none" : typed_name(all, *log.voted_for));
  if (log.is_down) text += " down";  // After "accepted 2", it could be a value.
  if (log.accepted != 0) text += concat(" accepted ", log.accepted);
  return text;
}

std::string format_initial_log(const InitialLog& log) {
  return format_initial_log(log, {&log, 1});
}

std::string label_with_name(std::span<const InitialLog> logs, ServerId id) {
  std::string name = initial_log_of(logs, id).name;
  if (name.empty()) name = name_in_series(logs, id);
  return name.empty() ? server_label(id) : concat(server_label(id), " (", name, ")");
}

/// Returns the server's name, and beside it the one that was typed in its log if that differs: "A (Alice)".
static std::string name_in_errors(const WorldConfig& config, ServerId id) {
  if (config.names.empty()) return label_with_name(config.initial_logs, id);
  const std::string name = server_name(config.names, id),
                    typed = initial_log_of(config.initial_logs, id).name;
  return typed.empty() || typed == name ? name : concat(name, " (", typed, ")");
}

Result<void> check_initial_log(const InitialLog& log) {
  const std::string name = typed_name({&log, 1}, log.server);
  const uint32_t highest = highest_accepted(log);
  if (log.accepted != 0 && log.accepted < highest)
    return fail(
        concat(name, " has an entry of ballot ", highest, ", so 'accepted' must be at least ", highest));
  // An acceptor of a single value can accept a proposal above its promise.
  if (log.term && *log.term < highest && log.value.empty())
    return fail(concat(name, "'s log is from term ", highest,
                       ", so its current term or promise must be at least ", highest, ", not ", *log.term));
  if (log.term == 0U && log.voted_for > 0U) return fail(concat(name, " cannot have voted in term 0"));
  return {};
}

Result<void> check_initial_state(const WorldConfig& config, const ProtocolInfo& protocol) {
  if (!has_initial_state(config)) return {};
  const SupportedOptions& supports = protocol.supports;
  for (const InitialLog& log : config.initial_logs) {
    if (supports.initial_acceptors && highest_accepted(log) != 0 && log.value.empty())
      return fail(concat(protocol.name, " cannot start from initial logs; give each acceptor a ballot and a ",
                         "value instead, as in 'A: promised 5 accepted 3 x'"));
    if (supports.initial_logs && !supports.initial_acceptors && !log.value.empty())
      return fail(concat(protocol.name, " has a log, not a single value; type one ", protocol.words.epoch,
                         " for each entry, as in 'A: 1 1 2'"));
    const auto hole = std::find(log.terms.begin(), log.terms.end(), 0U);
    if (hole != log.terms.end() && supports.initial_logs && !protocol.traits.has_gaps)
      return fail(concat("a log in ", protocol.name, " cannot have a hole, but ",
                         name_in_errors(config, log.server), "'s has one at index ",
                         hole - log.terms.begin() + 1));
    if (log.voted_for > 0U && !contains(first_members(config), *log.voted_for))
      return fail(concat(name_in_errors(config, log.server), " voted for ",
                         server_name(config.names, *log.voted_for), ", which is not a member"));
  }
  if (supports.initial_logs || supports.initial_acceptors) return {};
  return fail(concat(protocol.name,
                     " cannot start from initial logs; remove them, or choose OmniPaxos, Raft, ",
                     "Multi-Paxos or Viewstamped Replication with disks"));
}

std::string ignored_initial_state(const WorldConfig& config, const ProtocolInfo& protocol) {
  for (const InitialLog& log : config.initial_logs) {
    const std::string name = name_in_errors(config, log.server);
    if (log.voted_for && !protocol.supports.initial_votes)
      return concat(protocol.name, " has no votedFor, so ", name, "'s vote is ignored");
    if (log.voted_for > 0U && initial_term(config, log.server) == 0)
      return concat(name, "'s vote is ignored, because it has no term");
    if (log.accepted != 0 && protocol.traits.leader_per_number)
      return concat(protocol.name, " compares last entries, so ", name, "'s 'accepted' is ignored");
    if (protocol.supports.initial_acceptors && !contains(config.roles.acceptors, log.server) &&
        (log.term > 0U || !log.terms.empty()))
      return concat(name, " is not an acceptor, so its state is ignored");
  }
  return {};
}

bool has_initial_entries(const WorldConfig& config) {
  return std::any_of(config.initial_logs.begin(), config.initial_logs.end(),
                     [](const InitialLog& log) { return !log.terms.empty(); });
}

bool has_initial_state(const WorldConfig& config) {
  return std::any_of(config.initial_logs.begin(), config.initial_logs.end(),
                     [](const InitialLog& log) { return log.term > 0U || highest_accepted(log) != 0; });
}

uint32_t initial_term(const WorldConfig& config, ServerId id) {
  uint32_t term = highest_accepted(config);
  for (const InitialLog& log : config.initial_logs) {
    if (log.server == id && log.term) return *log.term;
    if (log.voted_for == id) term = std::max(term, log.term.value_or(0));
  }
  return term;
}

InitialState<Command> initial_state(const WorldConfig& config, ServerSet members, ServerId id) {
  std::vector<std::pair<uint32_t, size_t>> distinct;  // Term and position of every entry.
  bool has_terms = false;
  for (const InitialLog& log : config.initial_logs) {
    for (size_t i = 0; i < log.terms.size(); ++i) distinct.emplace_back(log.terms[i], i);
    has_terms |= log.term.has_value();
  }
  std::sort(distinct.begin(), distinct.end());
  distinct.erase(std::unique(distinct.begin(), distinct.end()), distinct.end());

  const InitialLog log = initial_log_of(config.initial_logs, id);
  InitialState<Command> state = state_without_entries(config, members);
  for (size_t i = 0; i < log.terms.size(); ++i) {
    const auto found = std::lower_bound(distinct.begin(), distinct.end(), std::pair(log.terms[i], i));
    const auto number = static_cast<uint32_t>(found - distinct.begin()) + 1;
    state.entries.push_back({initial_ballot(config, log.terms[i]), number,
                             Command::make(0, Command::kLastProposalNumber + number, concat("e", number))});
  }
  const uint32_t term = initial_term(config, id);
  if (has_terms) state.promised = initial_ballot(config, term);
  if (term != 0) state.voted_for = log.voted_for ? log.voted_for : implied_vote(config, term);
  if (log.accepted != 0) state.accepted = initial_ballot(config, log.accepted);
  return state;
}

InitialState<Command> initial_acceptor_state(const WorldConfig& config, ServerSet members, ServerId id) {
  const std::vector<InitialLog>& logs = config.initial_logs;
  const InitialLog log = initial_log_of(logs, id);
  InitialState<Command> state = state_without_entries(config, members);
  state.promised = initial_ballot(config, log.term.value_or(highest_accepted(log)));
  if (log.terms.empty()) return state;
  const auto first = std::find_if(logs.begin(), logs.end(),
                                  [&](const InitialLog& other) { return other.value == log.value; });
  // The numbers count down from the last one for proposals, because a higher one would mark a placeholder.
  state.entries.push_back({initial_ballot(config, log.terms[0]), first->server,
                           Command::make(0, Command::kLastProposalNumber - first->server, log.value)});
  return state;
}

}  // namespace paxoscope
