#include "engine/run/properties/claim_check.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "engine/answers/verdict.h"
#include "engine/file/omnipaxos_claim.h"
#include "engine/run/properties/byzantine_claim_check.h"
#include "engine/run/properties/outlook.h"
#include "view/fields.h"

namespace paxoscope {
namespace {

ServerView view_of(const World::Host& host) {
  ServerView view;
  const LogWindow whole{1, kMaxClaimedEntries};
  if (host.server)
    host.server->describe(whole, view);
  else
    host.storage().describe(whole, view);
  return view;
}

/// Whether `name`, as written in a scenario file, refers to this entry. A no-op may also be written "empty"
/// or "null".
bool names_entry(const std::string& name, const LogCell& cell) {
  if (cell.content == CellContent::no_op) return name == "no-op" || name == "empty" || name == "null";
  if (cell.outcome == TransactionOutcome::aborted) return name == "abort";
  return cell.label == name;
}

const LogCell* entry_of(const ServerView& view, const std::string& label) {
  for (const LogCell& cell : view.cells)
    if (names_entry(label, cell)) return &cell;
  return nullptr;
}

/// Returns whether the server has the entry, in its log or in a register.
bool has(const World::Host& host, const std::string& label) {
  const ServerView view = view_of(host);
  for (const RegisterCell& cell : view.registers)
    if (concat(cell.key, "=", cell.value) == label) return true;
  return entry_of(view, label) != nullptr;
}

bool knows_committed(const World::Host& host, const std::string& label) {
  const ServerView view = view_of(host);
  const LogCell* cell = entry_of(view, label);
  return cell != nullptr && cell->index <= view.decided_index;
}

bool is_chosen(const World& world, const ChosenLog& chosen, const std::string& label) {
  for (LogIndex index = 1; index <= chosen.length(); ++index)
    for (const World::Host& host : world.hosts()) {
      const Command* entry = host.storage().at(index);
      if (entry != nullptr && entry->label() == label &&
          host.storage().identity(index) == chosen.at(index).identity)
        return true;
    }
  return false;
}

std::string log_of(const World::Host& host) {
  const ServerView view = view_of(host);
  std::string text;
  LogIndex next = view.cells.empty() ? 1 : std::min(view.cells.front().index, view.trimmed_to + 1);
  for (const LogCell& cell : view.cells)
    for (; next <= cell.index; ++next) {
      if (next == view.decided_index + 1) text += '|';
      if (next < cell.index)
        text += kLogGap;
      else
        text += cell.epoch.number < 10 ? std::to_string(cell.epoch.number) : "?";
    }
  return view.decided_index + 1 >= next ? text + "|" : text;
}

std::string written_log(const StateClaim& claim) {
  std::string text;
  for (size_t i = 0; i < claim.terms.size(); ++i) {
    if (i == claim.committed) text += '|';
    text += claim.terms[i] == 0 ? std::string(1, kLogGap) : std::to_string(claim.terms[i]);
  }
  return claim.committed == claim.terms.size() ? text + "|" : text;
}

bool has_role(const World::Host& host, const std::string& role) {
  if (host.status != ServerStatus::up) return role == (host.status == ServerStatus::down ? "down" : "paused");
  const Role seen = view_of(host).role;
  return role == (seen == Role::leader      ? "leader"
                  : seen == Role::candidate ? "candidate"
                  : seen == Role::follower  ? "follower"
                                            : "");
}

bool is_ballot(const Epoch& epoch, const StateClaim& claim) {
  return epoch.number == claim.number && epoch.owner == claim.to;
}

bool accepted_in(const World::Host& host, const StateClaim& claim) {
  const ServerView view = view_of(host);
  return !view.cells.empty() && is_ballot(view.cells.back().epoch, claim);
}

bool in_flight(const World& world, const StateClaim& claim) {
  bool found = false;
  for (const World::Flight* flight : world.flights()) {
    const MessageLabel label = world.protocol().label(flight->message);
    if (claim.text.empty())
      found = found || label.family != MessageFamily::heartbeat;
    else
      found =
          found || (claim.text == type_of(label) &&
                    (claim.from == 0 || (claim.from == flight->info.from && claim.to == flight->info.to)));
  }
  return claim.text.empty() ? !found : found;
}

bool refuses(const World& world, const StateClaim& claim) {
  for (const World::Flight* flight : world.flights())
    if (flight->info.from == claim.from && flight->info.to == claim.to &&
        world.protocol().label(flight->message).family == MessageFamily::refusal)
      return true;
  return false;
}

bool term_without_leader(const World& world, const Progress& progress, uint64_t term) {
  if (progress.led(term)) return false;
  for (const World::Flight* flight : world.flights())
    if (world.protocol().label(flight->message).epoch.number == term) return false;
  for (const World::Host& host : world.hosts())
    if (view_of(host).epoch.number >= term) return true;
  return false;
}

bool are_cut(const World& world, const Action& links) {
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts())
      if (from.id != to.id && links.names(from.id, to.id) && world.link(from.id, to.id).up) return false;
  return true;
}

/// Splits a list such as "tea,milk".
std::set<std::string> values_of(std::string_view text) {
  std::set<std::string> values;
  while (true) {
    const size_t comma = std::min(text.find(','), text.size());
    values.emplace(text.substr(0, comma));
    if (comma == text.size()) return values;
    text.remove_prefix(comma + 1);
  }
}

bool has_returned(const History& history, const StateClaim& claim) {
  for (uint64_t position = history.length(); position > 0; --position) {
    const HistoryEvent& event = history.at(position);
    if (operation_id(event.command.client, event.command.number) == claim.text)
      return event.kind == HistoryEventKind::ok && event.text.view() == claim.result;
  }
  return false;
}

/// Checks a nextIndex or matchIndex claim against what the newest leader knows of `follower`.
bool leader_has_index(const World& world, ServerId follower, const StateClaim& claim) {
  const World::Host* leader = nullptr;
  for (const World::Host& host : world.hosts())
    if (host.status != ServerStatus::down && host.facts.leads &&
        (leader == nullptr || leader->facts.leads < host.facts.leads))
      leader = &host;
  if (leader == nullptr) return false;
  const ServerView view = view_of(*leader);
  const bool is_match = claim.kind == StateKind::match_index;
  if (const Field* own = find_field(view, field_id::kOwnProgress); own != nullptr && follower == leader->id)
    return static_cast<uint64_t>(own->value.number) + (is_match ? 0 : 1) == claim.number;
  // Both claims are about Raft, the only protocol that has a nextIndex.
  const Field* next = find_field(view, field_id::kNextIndex, follower);
  const Field* index = next != nullptr && is_match ? find_field(view, field_id::kMatchIndex, follower) : next;
  return index != nullptr && static_cast<uint64_t>(index->value.number) == claim.number;
}

bool has_entry_at(const World::Host& host, const StateClaim& claim) {
  ServerView view;
  host.storage().describe({claim.index, 1}, view);
  return !view.cells.empty() && view.cells.front().index == claim.index &&
         names_entry(claim.text, view.cells.front());
}

bool is_prepared(const World& world, const World::Host& host, const StateClaim& claim) {
  const ServerView view = view_of(host);
  const auto has_come_far = [&](const LogCell& cell) {
    return names_entry(claim.text, cell) && cell.phase >= AgreementPhase::prepared;
  };
  return std::any_of(view.cells.begin(), view.cells.end(), has_come_far) ||
         holds_certificate(claim, world, host);
}

/// Decides the claim as if it had no "not".
bool holds_as_stated(const StateClaim& claim, const World& world, const ChosenLog& chosen,
                     const Progress& progress) {
  const InstanceSet named{claim.servers, claim.twins};
  const auto each = [&](auto&& is) {
    for (const ServerId server : servers_in(claim.twins))
      if (world.host(twin_address(server)) == nullptr) return false;
    for (const World::Host& host : world.hosts())
      if (named.has(host.id) && !is(host)) return false;
    return true;
  };
  // Without a list, this asks the correct servers.
  const auto any = [&](auto&& is) {
    for (const World::Host& host : world.hosts())
      if ((named == InstanceSet{} ? !contains(world.marked(), host.id) : named.has(host.id)) && is(host))
        return true;
    return false;
  };
  switch (claim.kind) {
    case StateKind::none:
      return true;
    case StateKind::log:
      return each([&](const World::Host& host) { return log_of(host) == written_log(claim); });
    case StateKind::holds:
      return each([&](const World::Host& host) { return has(host, claim.text); });
    case StateKind::lacks:
      return each([&](const World::Host& host) { return !has(host, claim.text); });
    case StateKind::committed:
      return any([&](const World::Host& host) { return knows_committed(host, claim.text); });
    case StateKind::nowhere:
      return !any([&](const World::Host& host) { return has(host, claim.text); });
    case StateKind::chosen:
      return is_chosen(world, chosen, claim.text);
    case StateKind::ballot:
      return each([&](const World::Host& host) { return is_ballot(view_of(host).epoch, claim); });
    case StateKind::accepted:
      return each([&](const World::Host& host) { return accepted_in(host, claim); });
    case StateKind::term:
      return each([&](const World::Host& host) { return view_of(host).epoch.number == claim.number; });
    case StateKind::role:
      return each([&](const World::Host& host) { return has_role(host, claim.text); });
    case StateKind::in_flight:
      return in_flight(world, claim);
    case StateKind::promised: {
      const World::Host* host = world.host(claim.from);
      return host != nullptr && view_of(*host).epoch.owner == claim.to;
    }
    case StateKind::refused:
      return refuses(world, claim);
    case StateKind::can_lead:
      return electable(world) == claim.servers;
    case StateKind::can_choose:
      return choosable(world, chosen) == values_of(claim.text);
    case StateKind::no_leader:
      return term_without_leader(world, progress, claim.number);
    case StateKind::cut:
      return are_cut(world, *parse_action("cut " + claim.text));
    case StateKind::shadow:
    case StateKind::cleaned:
    case StateKind::elected:
      return each([&](const World::Host& host) { return holds_at_server(claim, view_of(host)); });
    case StateKind::heard:
    case StateKind::fetched:
      return world.host(claim.from) != nullptr && holds_at_server(claim, view_of(*world.host(claim.from)));
    case StateKind::life:
      return life_matches(claim, world.lives());
    case StateKind::returned:
      return has_returned(world.history(), claim);
    case StateKind::next_index:
    case StateKind::match_index:
      return each([&](const World::Host& host) { return leader_has_index(world, host.id, claim); });
    case StateKind::answer:
      return answer_claim_holds(claim.written, world, chosen);
    case StateKind::entry:
      return each([&](const World::Host& host) { return has_entry_at(host, claim); });
    case StateKind::executed:
      return each([&](const World::Host& host) { return view_of(host).decided_index == claim.number; });
    case StateKind::byzantine:
      return world.marked() == claim.servers;
    case StateKind::held:
      return waits_in_tray(claim, world);
    case StateKind::pre_prepared:
      return each([&](const World::Host& host) { return has(host, claim.text); });
    case StateKind::prepared:
      return each([&](const World::Host& host) { return is_prepared(world, host, claim); });
    case StateKind::stable:
      return each([&](const World::Host& host) { return view_of(host).low_watermark == claim.number; });
    case StateKind::votes:
      return each([&](const World::Host& host) { return counts_votes(claim, view_of(host)); });
    case StateKind::replies:
    case StateKind::result:
      return holds_at_client(claim, world);
    case StateKind::happened_before:
    case StateKind::concurrent:
    case StateKind::lamport:
    case StateKind::vector:
    case StateKind::suspects:
    case StateKind::trusts:
    case StateKind::detected:
    case StateKind::false_suspicions:
      break;  // One state cannot decide these; holds_on_timeline() does.
  }
  return false;
}

}  // namespace

bool holds(const StateClaim& claim, const World& world, const ChosenLog& chosen, const Progress& progress) {
  return holds_as_stated(claim, world, chosen, progress) != claim.negated;
}

std::string log_text(const World& world, ServerId server) {
  const World::Host* host = world.host(server);
  return host == nullptr ? std::string() : log_of(*host);
}

}  // namespace paxoscope
