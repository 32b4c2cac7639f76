#include "scenarios/file/state_claim.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "scenarios/file/omnipaxos_claim.h"
#include "scenarios/run/analysis/outlook.h"
#include "scenarios/run/run_state.h"

namespace paxoscope {

namespace {

constexpr uint32_t kMostCells = 64;       ///< of a log that a claim can speak of
constexpr char kGap = '.';                ///< an empty place in a log

struct Verb {
  std::string_view words;
  StateKind kind;
};
constexpr Verb kVerbs[] = {
    {"log", StateKind::log},           {"holds", StateKind::holds},       {"lacks", StateKind::lacks},
    {"committed", StateKind::committed}, {"nowhere", StateKind::nowhere},   {"term", StateKind::term},
    {"chosen", StateKind::chosen},     {"ballot", StateKind::ballot},     {"accepted", StateKind::accepted},
    {"role", StateKind::role},         {"in flight", StateKind::in_flight}, {"promised", StateKind::promised},
    {"refused", StateKind::refused},   {"can lead", StateKind::can_lead}, {"can choose", StateKind::can_choose},
    {"no leader in term", StateKind::no_leader},
    {"cut", StateKind::cut},           {"shadow", StateKind::shadow},     {"cleaned", StateKind::cleaned},
    {"life", StateKind::life},         {"heard", StateKind::heard},       {"elected", StateKind::elected},
    {"fetched", StateKind::fetched},
};

const Verb* take_verb(WordReader& words) {
  const auto* verb = std::find_if(std::begin(kVerbs), std::end(kVerbs), [&](const Verb& each) { return words.take(each.words); });
  return verb == std::end(kVerbs) ? nullptr : verb;
}

/// "A,B"
Result<ServerSet> read_servers(std::string_view text) {
  ServerSet set = 0;
  while (true) {
    const size_t comma = std::min(text.find(','), text.size());
    const auto server = parse_server(text.substr(0, comma));
    if (!server) return tl::unexpected<Error>(server.error());
    set |= server_bit(*server);
    if (comma == text.size()) return set;
    text.remove_prefix(comma + 1);
  }
}

/// "112|2": a digit for each entry, a point for an empty place, and a bar behind the last one that is committed.
Result<void> read_log(std::string_view text, StateClaim& claim) {
  const size_t bar = text.find('|');
  if (bar == std::string_view::npos)
    return fail(quote(text) + " needs a '|' after the committed entries, as in 112|2 (three of four committed)");
  claim.committed = bar;
  for (size_t i = 0; i < text.size(); ++i) {
    if (i == bar) continue;
    if ((text[i] < '1' || text[i] > '9') && text[i] != kGap)
      return fail(quote(text) + " is not a valid log; write each entry's term (1 to 9) and one '|', as in 112|2");
    claim.terms.push_back(text[i] == kGap ? 0 : static_cast<uint64_t>(text[i] - '0'));
  }
  if (claim.terms.size() > kMostCells) return fail(concat("a log in a condition can have at most ", kMostCells, " entries"));
  return {};
}

/// "B to A"
Result<void> read_pair(WordReader& words, StateClaim& claim) {
  if (words.peek(2).empty() || words.peek(1) != "to") return fail("expected two servers, as in 'B to A'");
  const auto from = put(parse_server(words.take()), claim.from);
  words.take("to");
  return from ? put(parse_server(words.take()), claim.to) : from;
}

/// "AppendEntries reply B>A", "nothing"
Result<void> read_flight(WordReader& words, StateClaim& claim) {
  size_t arrow = std::string_view::npos;
  while (!words.done() && arrow == std::string_view::npos) {
    const std::string_view word = words.take();
    arrow = word.find('>');
    if (arrow == std::string_view::npos) {
      claim.text.append(claim.text.empty() ? "" : " ").append(word);
      continue;
    }
    auto done = put(parse_server(word.substr(0, arrow)), claim.from);
    if (done) done = put(parse_server(word.substr(arrow + 1)), claim.to);
    if (!done) return done;
  }
  if (claim.text.empty()) return fail("expected a message name or 'nothing' after 'in flight'");
  if (claim.text == "nothing") claim.text.clear();
  return {};
}

/// "A-B,C>D"
Result<void> read_links(std::string_view text, StateClaim& claim) {
  const auto cut = parse_action(concat("cut ", text));
  if (!cut) return tl::unexpected<Error>(cut.error());
  claim.text = text;
  claim.servers = server_bit(cut->a) | server_bit(cut->b);
  for (const LinkEnds& link : cut->more) claim.servers |= server_bit(link.a) | server_bit(link.b);
  return {};
}

constexpr std::string_view kRoles[] = {"follower", "leader", "candidate", "down", "paused"};

Result<void> read_number_of(std::string_view word, uint64_t max, StateClaim& claim) {
  const auto number = read_number(word, max);
  if (!number || *number == 0) return fail(quote(word) + " is not a term; use a positive integer");
  claim.number = *number;
  return {};
}

constexpr std::string_view kDot = "·";

/// "2·A"
Result<void> read_ballot(std::string_view text, StateClaim& claim) {
  const size_t dot = std::min(text.find(kDot), text.size());
  const auto number = read_number(text.substr(0, dot), 1'000'000);
  const auto owner = parse_server(text.substr(std::min(dot + kDot.size(), text.size())));
  if (!number || !owner) return fail(quote(text) + " is not a ballot; write one like 2·A");
  claim.number = *number;
  claim.to = *owner;
  return {};
}

Result<void> read_rest(WordReader& words, StateClaim& claim) {
  const auto servers = [&] { return put(read_servers(words.take()), claim.servers); };
  const auto value = [&]() -> Result<void> {
    claim.text = words.take();
    return claim.text.empty() ? Result<void>(fail("expected an entry, such as x=1")) : Result<void>();
  };
  Result<void> done;
  switch (claim.kind) {
    case StateKind::log:
      done = servers();
      return done ? read_log(words.take(), claim) : done;
    case StateKind::holds:
    case StateKind::lacks:
      done = servers();
      return done ? value() : done;
    case StateKind::committed:
      done = value();
      return done && words.take("at") ? servers() : done;
    case StateKind::nowhere:
    case StateKind::chosen:
    case StateKind::can_choose: return value();
    case StateKind::ballot:
    case StateKind::accepted: {
      done = servers();
      const std::string_view what = words.take();
      if (!done || claim.kind == StateKind::ballot || what.find(kDot) != std::string_view::npos)
        return done ? read_ballot(what, claim) : done;
      claim.kind = StateKind::holds;  // "accepted B tea"
      claim.text = what;
      return what.empty() ? Result<void>(fail("expected a value or a ballot, such as tea or 2·A")) : Result<void>();
    }
    case StateKind::term:
      done = servers();
      return done ? read_number_of(words.take(), 1'000'000, claim) : done;
    case StateKind::role:
      done = servers();
      claim.text = words.take();
      if (done && std::find(std::begin(kRoles), std::end(kRoles), claim.text) == std::end(kRoles))
        return fail(quote(claim.text) + " is not a role; use follower, leader, candidate, down or paused");
      return done;
    case StateKind::in_flight: return read_flight(words, claim);
    case StateKind::promised:
    case StateKind::refused: return read_pair(words, claim);
    case StateKind::can_lead: return servers();
    case StateKind::no_leader: return read_number_of(words.take(), kMaxSpokenTerm, claim);
    case StateKind::cut: return read_links(words.take(), claim);
    case StateKind::shadow:
    case StateKind::cleaned:
      done = read_shadow_name(words.take(), claim);
      if (done && !words.take("at")) return fail("expected 'at' and servers after the shadow entry, as in 'B#2 at A,C'");
      return done ? servers() : done;
    case StateKind::life: return read_life(words, claim);
    case StateKind::heard:
      done = put(parse_server(words.take()), claim.from);
      return done ? servers() : done;
    case StateKind::elected:
      done = servers();
      return done ? read_ballot(words.take(), claim) : done;
    case StateKind::fetched: return read_fetched(words, claim);
    case StateKind::none: break;
  }
  return {};
}

// --- looking

ServerView view_of(const World::Host& host) {
  ServerView view;
  const LogWindow whole{1, kMostCells};
  if (host.server) host.server->describe(whole, view);
  else host.storage().describe(whole, view);
  return view;
}

/// Whether `name`, as written in a scenario file, refers to this entry. A no-op may also be written "empty".
bool names_entry(const std::string& name, const LogCell& cell) {
  return cell.label == name || (name == "empty" && cell.label == kEmptyEntry);
}

const LogCell* entry_of(const ServerView& view, const std::string& label) {
  for (const LogCell& cell : view.cells)
    if (names_entry(label, cell)) return &cell;
  return nullptr;
}

/// Without a log its registers are looked at.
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
      if (entry != nullptr && entry->label() == label && host.storage().identity(index) == chosen.at(index).identity)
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
      if (next < cell.index) text += kGap;
      else text += cell.epoch.number < 10 ? std::to_string(cell.epoch.number) : "?";
    }
  return view.decided_index + 1 >= next ? text + "|" : text;
}

std::string written_log(const StateClaim& claim) {
  std::string text;
  for (size_t i = 0; i < claim.terms.size(); ++i) {
    if (i == claim.committed) text += '|';
    text += claim.terms[i] == 0 ? std::string(1, kGap) : std::to_string(claim.terms[i]);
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

bool is_ballot(const Epoch& epoch, const StateClaim& claim) { return epoch.number == claim.number && epoch.owner == claim.to; }

bool accepted_in(const World::Host& host, const StateClaim& claim) {
  const ServerView view = view_of(host);
  return !view.cells.empty() && is_ballot(view.cells.back().epoch, claim);
}

bool in_flight(const World& world, const StateClaim& claim) {
  bool found = false;
  for (const World::Flight* flight : world.flights()) {
    const MessageLabel label = world.protocol().label(flight->message);
    if (claim.text.empty()) found = found || label.family != MessageFamily::heartbeat;
    else
      found = found ||
              (claim.text == label.name && (claim.from == 0 || (claim.from == flight->info.from && claim.to == flight->info.to)));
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

/// "tea,milk"
std::set<std::string> values_of(std::string_view text) {
  std::set<std::string> values;
  while (true) {
    const size_t comma = std::min(text.find(','), text.size());
    values.emplace(text.substr(0, comma));
    if (comma == text.size()) return values;
    text.remove_prefix(comma + 1);
  }
}

}  // namespace

bool begins_state_claim(WordReader words) { return take_verb(words) != nullptr; }

Result<StateClaim> parse_state_claim(WordReader& words) {
  StateClaim claim;
  claim.written = words.rest();
  const Verb* verb = take_verb(words);
  if (verb == nullptr) return fail("expected a condition on the state, such as 'holds A x=1' or 'role A leader'");
  claim.kind = verb->kind;
  if (const auto done = read_rest(words, claim); !done) return tl::unexpected<Error>(done.error());
  if (!words.done()) return fail(concat("unexpected text after ", quote(words.last())));
  return claim;
}

ServerSet named_servers(const StateClaim& claim) { return claim.servers | server_bit(claim.from) | server_bit(claim.to); }

bool holds(const StateClaim& claim, const RunState& state) { return holds(claim, state.world, state.chosen, state.progress); }

bool holds(const StateClaim& claim, const World& world, const ChosenLog& chosen, const Progress& progress) {
  const auto each = [&](auto&& is) {
    for (const World::Host& host : world.hosts())
      if (contains(claim.servers, host.id) && !is(host)) return false;
    return true;
  };
  const auto any = [&](auto&& is) {
    for (const World::Host& host : world.hosts())
      if ((claim.servers == 0 || contains(claim.servers, host.id)) && is(host)) return true;
    return false;
  };
  switch (claim.kind) {
    case StateKind::none: return true;
    case StateKind::log: return each([&](const World::Host& host) { return log_of(host) == written_log(claim); });
    case StateKind::holds: return each([&](const World::Host& host) { return has(host, claim.text); });
    case StateKind::lacks: return each([&](const World::Host& host) { return !has(host, claim.text); });
    case StateKind::committed: return any([&](const World::Host& host) { return knows_committed(host, claim.text); });
    case StateKind::nowhere: return !any([&](const World::Host& host) { return has(host, claim.text); });
    case StateKind::chosen: return is_chosen(world, chosen, claim.text);
    case StateKind::ballot: return each([&](const World::Host& host) { return is_ballot(view_of(host).epoch, claim); });
    case StateKind::accepted: return each([&](const World::Host& host) { return accepted_in(host, claim); });
    case StateKind::term: return each([&](const World::Host& host) { return view_of(host).epoch.number == claim.number; });
    case StateKind::role: return each([&](const World::Host& host) { return has_role(host, claim.text); });
    case StateKind::in_flight: return in_flight(world, claim);
    case StateKind::promised: {
      const World::Host* host = world.host(claim.from);
      return host != nullptr && view_of(*host).epoch.owner == claim.to;
    }
    case StateKind::refused: return refuses(world, claim);
    case StateKind::can_lead: return electable(world) == claim.servers;
    case StateKind::can_choose: return choosable(world, chosen) == values_of(claim.text);
    case StateKind::no_leader: return term_without_leader(world, progress, claim.number);
    case StateKind::cut: return are_cut(world, *parse_action("cut " + claim.text));
    case StateKind::shadow:
    case StateKind::cleaned:
    case StateKind::elected: return each([&](const World::Host& host) { return holds_at_server(claim, view_of(host)); });
    case StateKind::heard:
    case StateKind::fetched: return world.host(claim.from) != nullptr && holds_at_server(claim, view_of(*world.host(claim.from)));
    case StateKind::life: return life_matches(claim, world.lives());
  }
  return false;
}

std::string log_text(const RunState& state, ServerId server) {
  const World::Host* host = state.world.host(server);
  return host == nullptr ? std::string() : log_of(*host);
}

}  // namespace paxoscope
