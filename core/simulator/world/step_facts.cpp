#include "world/step_facts.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "base/assert.h"
#include "base/text.h"
#include "view/describe_text.h"
#include "view/spoken.h"
#include "world/connectivity.h"

namespace paxoscope {

namespace {

using StepFact = std::optional<FieldValue>;
using FactArguments = std::span<const FieldValue>;

/// A search through a log looks at this many entries at most.
constexpr LogIndex kMaxSearchedEntries = 64;

const World::Host& host_after(const StepRecord& step) {
  return *step.after.host(step.after.touched());
}

/// A spare server that the event added has no earlier state.
const World::Host& host_before(const StepRecord& step) {
  const World::Host* host = step.before.host(step.after.touched());
  return host != nullptr ? *host : host_after(step);
}

Epoch epoch_at(const World::Host& host) {
  return host.server ? host.facts.promised : host.storage().facts().promised;
}

LogIndex decided_at(const World::Host& host) {
  return host.server ? host.facts.decided : host.storage().facts().decided;
}

LogIndex length_at(const World::Host& host) {
  return host.storage().facts().length;
}

LogIndex index_argument(const FieldValue& value) {
  return static_cast<LogIndex>(std::max<int64_t>(value.number, 0));
}

std::vector<LogCell> cells_between(const World::Host& host, LogIndex first, LogIndex last) {
  if (first == 0 || last < first) return {};
  first = std::max(first, last - std::min(last, kMaxSearchedEntries) + 1);
  ServerView view;
  view.id = host.id;
  host.storage().describe({first, static_cast<uint32_t>(last - first + 1)}, view);
  std::erase_if(view.cells, [&](const LogCell& cell) {
    return cell.index < first || cell.state == CellState::trimmed || cell.state == CellState::snapshot;
  });
  return std::move(view.cells);
}

/// Returns "x=1", "no-op" or "the stop-sign". An entry of a typed log has no command to name.
StepFact entry_name(const StepRecord& step, const World::Host& host, LogIndex index) {
  const std::vector<LogCell> cells = cells_between(host, index, index);
  if (cells.empty() || cells[0].content == CellContent::placeholder) return std::nullopt;
  if (cells[0].state == CellState::stop_sign)
    return text_value(concat("the ", step.after.protocol().info().words.stop_sign));
  return text_value(cells[0].label.empty() ? kEmptyEntry : cells[0].label);
}

/// Returns "entry 3 (x=1)", "entries 3–5" or "entries 3–5 (with the stop-sign)".
StepFact range_name(const StepRecord& step, FactArguments bounds, const char* singular, const char* plural) {
  const LogIndex first = index_argument(bounds[0]), last = index_argument(bounds[1]);
  if (first == 0 || last < first) return std::nullopt;
  if (first == last) {
    const StepFact name = entry_name(step, host_after(step), first);
    return text_value(name ? concat(singular, " ", first, " (", name->text, ")")
                           : concat(singular, " ", first));
  }
  const std::string range = concat(plural, " ", range_text(first, last - first + 1));
  for (const LogCell& cell : cells_between(host_after(step), first, last))
    if (cell.state == CellState::stop_sign)
      return text_value(concat(range, " (with the ", step.after.protocol().info().words.stop_sign, ")"));
  return text_value(range);
}

StepFact entry_epoch(const World::Host* host, LogIndex index) {
  if (host == nullptr) return std::nullopt;
  const std::vector<LogCell> cells = cells_between(*host, index, index);
  return cells.empty() ? StepFact() : epoch_value(cells[0].epoch);
}

/// Returns the servers of `world` that have the same entry at `index` as `owner`.
StepFact holders_of(const World& world, const World::Host& owner, LogIndex index, bool only_decided) {
  const uint64_t identity = index == 0 ? 0 : owner.storage().identity(index);
  if (identity == 0) return std::nullopt;
  std::vector<ServerId> holders;
  for (const World::Host& host : world.hosts())
    if (host.storage().identity(index) == identity && (!only_decided || decided_at(host) >= index))
      holders.push_back(host.id);
  return servers_value(std::move(holders));
}

/// Returns each future that the step cancelled once, including those that are retried automatically.
std::vector<const OpenFuture*> cancelled_futures(const StepRecord& step) {
  std::vector<const OpenFuture*> cancelled;
  const World::Host& host = host_before(step);
  for (const World::Told& told : step.after.told()) {
    const auto future = host.future(told.news.number);
    if (told.news.fate == Fate::never && future != host.futures.end() &&
        std::find(cancelled.begin(), cancelled.end(), &*future) == cancelled.end())
      cancelled.push_back(&*future);
  }
  return cancelled;
}

StepFact cancelled_names(const StepRecord& step, FactArguments) {
  std::vector<std::string> names;
  // Only a reconfiguration counts as answered before it is decided.
  for (const OpenFuture* future : cancelled_futures(step))
    names.push_back(future->answered ? "the reconfiguration" : std::string(future->command.label()));
  const World::Host& host = host_before(step);
  const auto cancels_request = [&](const World::Told& told) {
    return told.news.fate == Fate::never && host.future(told.news.number) == host.futures.end();
  };
  if (step.request != nullptr &&
      std::any_of(step.after.told().begin(), step.after.told().end(), cancels_request))
    names.emplace_back(step.request->label());
  return names.empty() ? StepFact() : list_value(names);
}

/// A removed server resubmits a proposal when the log is sealed, and ends its future in the same step.
StepFact retried_names(const StepRecord& step, FactArguments arguments) {
  const auto ends_future = [](const World::Told& told) {
    return told.news.fate == Fate::never && !told.news.again;
  };
  if (std::any_of(step.after.told().begin(), step.after.told().end(), ends_future)) return std::nullopt;
  return cancelled_names(step, arguments);
}

StepFact cancelled_reconfiguration(const StepRecord& step, FactArguments arguments) {
  const std::vector<const OpenFuture*> cancelled = cancelled_futures(step);
  const auto is_reconfiguration = [](const OpenFuture* future) { return future->answered; };
  if (std::none_of(cancelled.begin(), cancelled.end(), is_reconfiguration)) return std::nullopt;
  return cancelled_names(step, arguments);
}

StepFact cancelled_index(const StepRecord& step, FactArguments) {
  const std::vector<const OpenFuture*> cancelled = cancelled_futures(step);
  if (cancelled.size() != 1) return std::nullopt;
  const FutureRecord* record = step.before.futures().find_kept(cancelled[0]->record);
  const Command* entry =
      record == nullptr || record->index == 0 ? nullptr : host_before(step).storage().at(record->index);
  if (entry == nullptr || entry->identity() != cancelled[0]->command.identity()) return std::nullopt;
  return index_value(record->index);
}

StepFact first_overwritten(const StepRecord& step, FactArguments) {
  const Durable<Command>& before = host_before(step).storage();
  const Durable<Command>& after = host_after(step).storage();
  const LogIndex gone = std::max(before.facts().gone, after.facts().gone);
  for (LogIndex index = gone + 1, last = before.facts().length; index <= last; ++index)
    if (before.identity(index) != after.identity(index)) return index_value(index);
  return std::nullopt;
}

StepFact new_stop_sign(const StepRecord& step, FactArguments) {
  const auto is_stop_sign = [](const World::Host& host, LogIndex index) {
    const std::vector<LogCell> cells = cells_between(host, index, index);
    return !cells.empty() && cells[0].state == CellState::stop_sign;
  };
  const LogIndex last = length_at(host_after(step));
  if (!is_stop_sign(host_after(step), last) || is_stop_sign(host_before(step), last)) return std::nullopt;
  return index_value(last);
}

StepFact new_epoch(const StepRecord& step, FactArguments) {
  const Epoch before = epoch_at(host_before(step)), after = epoch_at(host_after(step));
  // A term stays the same when its leader becomes known.
  const bool changed = after.is_term ? after.number != before.number : after != before;
  return changed && after ? epoch_value(after) : StepFact();
}

StepFact receivers(const StepRecord& step, FactArguments) {
  // A sender knows identities, not twins.
  std::vector<ServerId> addresses;
  for (const MessageView& message : step.sent) {
    const ServerId receiver = identity_of(message.to);
    const auto place = std::lower_bound(addresses.begin(), addresses.end(), receiver);
    if (place == addresses.end() || *place != receiver) addresses.insert(place, receiver);
  }
  return servers_value(std::move(addresses));
}

const World::Host* host_argument(const StepRecord& step, const FieldValue& value) {
  return value.servers.empty() ? nullptr : step.after.host(value.servers[0]);
}

/// Returns the candidate for which a server has voted in the term of the step's own server.
StepFact vote_of(const StepRecord& step, FactArguments server) {
  const World::Host* host = host_argument(step, server[0]);
  if (host == nullptr) return std::nullopt;
  const Epoch vote = host->storage().facts().promised;
  const bool has_voted = vote.number == epoch_at(host_after(step)).number && vote.owner != 0;
  return has_voted ? server_value(vote.owner) : StepFact();
}

/// Returns the candidates of a term if its votes were split before the step: there are several, and none
/// would have a majority even with every running server that has yet to vote. If none of them reaches a
/// majority, the network is to blame instead.
StepFact split_vote(const StepRecord& step, FactArguments term) {
  const uint64_t number = term[0].kind == FieldKind::epoch ? term[0].epoch.number : index_argument(term[0]);
  const ServerSet members = host_before(step).storage().facts().members;
  std::array<uint32_t, kMaxServers + 1> votes = {};  // By candidate; at 0, the servers that can still vote.
  ServerSet candidates = 0;
  for (const World::Host& host : step.before.hosts()) {
    if (!contains(members, host.id) || is_twin(host.id)) continue;
    const Epoch vote = host.storage().facts().promised;
    if (vote.number > number) return std::nullopt;  // Its vote in that term is no longer known.
    const ServerId candidate = vote.number == number ? vote.owner : 0;
    if (candidate != 0) candidates |= server_bit(candidate);
    if (candidate != 0 || host.server) ++votes[candidate];
  }
  const uint32_t most = *std::max_element(votes.begin() + 1, votes.end()) + votes[0];
  const bool could_win = (candidates & Connectivity(step.before).quorum_connected()) != 0;
  return count_of(candidates) > 1 && most < majority_of(members) && could_win
             ? servers_value(servers_of(candidates))
             : StepFact();
}

StepFact safety_rule_disabled(const StepRecord& step, FactArguments) {
  uint8_t position = 0;
  for (const SwitchInfo& rule : step.after.protocol().info().switches)
    if (!step.after.switches().on(position++) && rule.kind == SwitchKind::safety) return boolean_value(true);
  return boolean_value(false);
}

struct FactDefinition {
  std::string_view name;
  size_t arguments;
  StepFact (*compute)(const StepRecord& step, FactArguments arguments);
};

// "old" means before the step. Indexes refer to the log of the step's own server unless one is given.
constexpr FactDefinition kStepFacts[] = {
    // The server at which the step happened, and the message or request that reached it.
    {"s", 0,
     [](const StepRecord& step, FactArguments) -> StepFact { return server_value(step.after.touched()); }},
    {"from", 0,
     [](const StepRecord& step, FactArguments) {
       return step.arrived != nullptr ? server_value(step.arrived->from) : StepFact();
     }},
    {"message", 0,
     [](const StepRecord& step, FactArguments) {
       return step.arrived != nullptr ? text_value(step.arrived->name) : StepFact();
     }},
    {"message epoch", 0,
     [](const StepRecord& step, FactArguments) {
       return step.arrived != nullptr ? epoch_value(step.arrived->epoch) : StepFact();
     }},
    {"request", 0,
     [](const StepRecord& step, FactArguments) {
       return step.request != nullptr ? text_value(std::string(step.request->label())) : StepFact();
     }},
    // "Prepare to B and C"
    {"sent", 0,
     [](const StepRecord& step, FactArguments) {
       if (step.sent.empty()) return StepFact();
       return StepFact(text_value(spoken_messages(step.sent, step.names)));
     }},
    {"receivers", 0, receivers},
    // Whether a safety rule is disabled. What a server concludes may then be wrong, so a sentence must report
    // it as that server's conclusion.
    {"unsafe", 0, safety_rule_disabled},
    // Whether the server has crashed before, and so may have forgotten something.
    {"restarted", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return boolean_value(host_after(step).starts > 1);
     }},
    // Whether a disk write is in progress.
    {"writing", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return boolean_value(!host_after(step).disk.queue().empty());
     }},

    // The server's term, view or promised ballot. "new epoch" exists only if the step changed it.
    {"epoch", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return epoch_value(epoch_at(host_after(step)));
     }},
    {"new epoch", 0, new_epoch},
    {"owner", 1,
     [](const StepRecord&, FactArguments epoch) -> StepFact { return server_value(epoch[0].epoch.owner); }},
    {"was leader", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return boolean_value(host_before(step).server && host_before(step).facts.leads);
     }},
    {"size", 1,
     [](const StepRecord&, FactArguments set) -> StepFact {
       return count_value(static_cast<int64_t>(set[0].servers.size()));
     }},

    {"length", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return index_value(length_at(host_after(step)));
     }},
    {"old length", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return index_value(length_at(host_before(step)));
     }},
    {"length", 1,
     [](const StepRecord& step, FactArguments server) {
       const World::Host* host = host_argument(step, server[0]);
       return host != nullptr ? index_value(length_at(*host)) : StepFact();
     }},
    {"decided", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return index_value(decided_at(host_after(step)));
     }},
    {"old decided", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return index_value(decided_at(host_before(step)));
     }},
    // The term of the last entry, where votes depend on it.
    {"last term", 0,
     [](const StepRecord& step, FactArguments) -> StepFact {
       return count_value(static_cast<int64_t>(host_after(step).storage().facts().last.number));
     }},
    {"last term", 1,
     [](const StepRecord& step, FactArguments server) {
       const World::Host* host = host_argument(step, server[0]);
       return host != nullptr ? count_value(static_cast<int64_t>(host->storage().facts().last.number))
                              : StepFact();
     }},
    {"voted for", 1, vote_of},
    {"split vote", 1, split_vote},
    // The first index whose entry the step replaced or removed.
    {"overwritten", 0, first_overwritten},
    // The index of the stop-sign, if the step put one at the end of the log.
    {"new stop-sign", 0, new_stop_sign},

    {"entry", 1,
     [](const StepRecord& step, FactArguments index) {
       return entry_name(step, host_after(step), index_argument(index[0]));
     }},
    {"old entry", 1,
     [](const StepRecord& step, FactArguments index) {
       return entry_name(step, host_before(step), index_argument(index[0]));
     }},
    {"entries", 2,
     [](const StepRecord& step, FactArguments bounds) {
       return range_name(step, bounds, "entry", "entries");
     }},
    {"slots", 2,
     [](const StepRecord& step, FactArguments bounds) { return range_name(step, bounds, "slot", "slots"); }},
    {"operations", 2,
     [](const StepRecord& step, FactArguments bounds) {
       return range_name(step, bounds, "operation", "operations");
     }},
    // The term or ballot of a server's entry at an index.
    {"term", 2,
     [](const StepRecord& step, FactArguments entry) {
       return entry_epoch(host_argument(step, entry[0]), index_argument(entry[1]));
     }},
    {"old term", 1,
     [](const StepRecord& step, FactArguments index) {
       return entry_epoch(&host_before(step), index_argument(index[0]));
     }},
    // The servers that hold this server's entry, that held its old one, and that had decided its new one.
    {"holders", 1,
     [](const StepRecord& step, FactArguments index) {
       return holders_of(step.after, host_after(step), index_argument(index[0]), false);
     }},
    {"old holders", 1,
     [](const StepRecord& step, FactArguments index) {
       return holders_of(step.before, host_before(step), index_argument(index[0]), false);
     }},
    {"old deciders", 1,
     [](const StepRecord& step, FactArguments index) {
       return holders_of(step.before, host_after(step), index_argument(index[0]), true);
     }},

    // The commands of the cancelled futures. If there is only one, the index at which it was in the old log.
    {"cancelled", 0, cancelled_names},
    {"cancelled index", 0, cancelled_index},
    // The same commands, but only if all are proposed again, or only if one is a reconfiguration.
    {"all retried", 0, retried_names},
    {"with reconfiguration", 0, cancelled_reconfiguration},
};

const FactDefinition* find_fact(std::string_view name, size_t arguments) {
  for (const FactDefinition& fact : kStepFacts)
    if (fact.name == name && fact.arguments == arguments) return &fact;
  return nullptr;
}

}  // namespace

StepFacts::StepFacts(StepRecord step) : step_(std::move(step)) {
  PAXO_ASSERT(step_.after.host(step_.after.touched()) != nullptr);
}

std::optional<FieldValue> StepFacts::value(std::string_view name,
                                           std::span<const FieldValue> arguments) const {
  const FactDefinition* fact = find_fact(name, arguments.size());
  StepFact result = fact != nullptr ? fact->compute(step_, arguments) : std::nullopt;
  if (result) result = named_value(std::move(*result), names());
  return result;
}

bool StepFacts::exists(std::string_view name, size_t arguments) {
  return find_fact(name, arguments) != nullptr;
}

FieldValue StepFacts::in_own_configuration(const FieldValue& operand) const {
  if (operand.kind != FieldKind::epoch || !operand.epoch) return named_value(operand, names());
  Epoch ballot = operand.epoch;
  ballot.configuration = std::max<ConfigurationId>(epoch_at(host_before(step_)).configuration, 1);
  return named_value(epoch_value(ballot), names());
}

}  // namespace paxoscope
