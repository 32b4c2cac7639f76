#include "ui/views/menus/menu_choices.h"

#include <algorithm>

#include "base/address.h"
#include "base/text.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "ui/kit/names.h"
#include "ui/views/cluster/gestures.h"
#include "ui/views/cluster/links.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/menus/cluster_sizes.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

Action make(ActionKind kind, ServerId a = 0, ServerId b = 0, bool directed = false) {
  return {.kind = kind, .a = a, .b = b, .directed = directed};
}

Choice row(std::string label, Action action, const char* icon = nullptr, bool danger = false) {
  return {.entry = {.label = std::move(label), .icon = icon, .danger = danger}, .action = std::move(action)};
}

Choice page_row(std::string label, Page next, std::string hint = {}, const char* icon = nullptr) {
  return {.entry = {.label = std::move(label), .hint = std::move(hint), .icon = icon}, .next = next};
}

void separate(Choices& choices) { choices.back().entry.separator_above = true; }

Choice play_row(const Observation& observation, ServerId id) {
  return row("Play as " + server_name(observation, id), {.kind = ActionKind::play_as, .a = id, .amount = 1}, icon::user);
}

/// Offers to play, or only to mark, each server that is not played or marked yet.
Choices traitor_choices(const Observation& observation, bool plays) {
  Choices choices;
  for (const ServerView& server : observation.servers) {
    if (is_twin(server.id)) continue;
    choices.push_back(plays ? play_row(observation, server.id)
                            : row(concat("Mark ", server_name(observation, server.id), " as Byzantine"), make(ActionKind::mark_byzantine, server.id)));
    choices.back().entry.enabled = !contains(plays ? observation.byzantine.played : observation.byzantine.marked, server.id);
  }
  return choices;
}

Choices server_choices(const Observation& observation, const ServerView& server) {
  const bool compacts = kind_of(observation).elects_leaders && !manages_only_clients(observation);
  Choices choices;
  const ServerId id = server.id;
  if (server.status == ServerStatus::down) return {row("Restart", make(ActionKind::restart, id), icon::play)};
  choices.push_back(page_row("Propose\xe2\x80\xa6", Page::propose));
  const bool paused = server.status == ServerStatus::paused;
  choices.push_back(paused ? row("Resume", make(ActionKind::resume, id), icon::play) : row("Pause", make(ActionKind::pause, id), icon::pause));
  for (const TimerView& timer : server.timers)
    choices.push_back(row(concat("Time out (", timer.id, ")"), {.kind = ActionKind::fire, .a = id, .text = timer.id}, icon::clock));
  if (compacts) choices.push_back(row("Take a snapshot", make(ActionKind::snapshot, id))), separate(choices);
  choices.push_back(page_row("Disk\xe2\x80\xa6", Page::disk));
  choices.push_back(page_row("Clock\xe2\x80\xa6", Page::network));
  choices.push_back(page_row("Add a client\xe2\x80\xa6", Page::client_kind));
  choices.push_back(row(concat("Show ", server_name(observation, id), "'s point of view"), {}));
  choices.back().entry.hint = "Y";
  choices.back().eyes = id;
  separate(choices);
  choices.push_back(row("Isolate", make(ActionKind::isolate, id), icon::times, true));
  separate(choices);
  choices.push_back(row("Crash", make(ActionKind::crash, id), icon::bolt, true));
  if (!contains(observation.byzantine.played, id)) choices.push_back(play_row(observation, identity_of(id)));
  return choices;
}

/// Every server with a tick when it is chosen, who leads first, and what proposes it.
Choices member_choices(const Observation& observation, const MenuDraft& draft) {
  Choices choices;
  for (const ServerView& server : observation.servers) {
    if (is_twin(server.id)) continue;
    const std::string hint = server.configuration == 0 ? server.role_text : "";
    choices.push_back({.entry = {.label = "Member " + server_name(observation, server.id), .hint = hint, .checked = contains(draft.members, server.id)},
                       .toggles = server.id});
  }
  if (const ServerId spare = observation.servers[server_count(observation) - 1].id + 1; spare <= kMaxServers) {
    choices.push_back(row("Add a spare server", make(ActionKind::add_spare, spare), icon::plus));
    choices.back().stays_open = true;
  }
  const std::string lead = draft.lead == 0 ? "by election" : server_name(observation, draft.lead);
  choices.push_back({.entry = {.label = "First leader", .hint = lead, .separator_above = true}, .moves_lead = true});
  choices.push_back(row(concat("Propose {", joined_names(observation, draft.members, ","), "}"),
                        {.kind = ActionKind::reconfigure, .b = draft.lead, .groups = {draft.members}}, icon::check));
  choices.back().entry.enabled = draft.members != 0;
  return choices;
}

Choices snapshot_choices(const Observation& observation) {
  Choices choices;
  choices.push_back(row("Take a snapshot on every server", make(ActionKind::snapshot)));
  for (const ServerView& server : observation.servers) {
    choices.push_back(row("Take a snapshot on " + server_name(observation, server.id), make(ActionKind::snapshot, server.id)));
    choices.back().entry.enabled = server.status == ServerStatus::up;
  }
  choices.push_back(row("Trim all logs", make(ActionKind::trim)));
  separate(choices);
  return choices;
}

Choices disk_choices(ServerId id) {
  Choices choices;
  constexpr const char* kStates[][2] = {{"ok", "Disk is healthy"}, {"full", "Disk is full"}, {"lies", "Disk ignores fsync"}};
  for (const auto& [state, words] : kStates)
    choices.push_back(row(words, {.kind = ActionKind::set_disk, .a = id, .text = state}, nullptr, !choices.empty()));
  constexpr std::pair<TimeUs, const char*> kSlowWrites[] = {{50'000, "50 ms"}, {500'000, "500 ms"}, {5'000'000, "5 s"}};
  for (const auto& [write_us, time] : kSlowWrites)
    choices.push_back(row(concat("Disk is slow: ", time, " per write"),
                          {.kind = ActionKind::set_disk, .a = id, .amount = write_us, .text = kSlowDisk}, nullptr, true));
  choices.push_back(row("Crash and wipe the disk", make(ActionKind::wipe, id), icon::bolt, true));
  separate(choices);
  return choices;
}

Choice one_way_row(const Observation& observation, bool up, ServerId from, ServerId to) {
  return row(concat(up ? "Cut " : "Heal ", server_name(observation, from), " to ", server_name(observation, to)),
             make(up ? ActionKind::cut : ActionKind::heal, from, to, true), up ? icon::times : icon::check, up);
}

Choice flap_row(std::string label, const LinkPair& pair, TimeUs flap_us) {
  Choice choice = row(std::move(label), {.kind = ActionKind::flap, .a = pair.a, .b = pair.b, .amount = pair.flap_us > 0 ? 0 : flap_us});
  choice.entry.hint = "every " + duration_value(pair.flap_us > 0 ? pair.flap_us : flap_us).text;
  choice.entry.checked = pair.flap_us > 0;
  choice.entry.enabled = !pair.cut();
  return choice;
}

Choices flap_choices(const Observation& observation, ServerId end, TimeUs flap_us) {
  std::vector<LinkPair> pairs;
  merge_links(observation.links, pairs);
  Choices choices;
  for (const LinkPair& pair : pairs)
    if (pair.a == end || pair.b == end)
      choices.push_back(flap_row("Flap the link to " + server_name(observation, pair.a == end ? pair.b : pair.a), pair, flap_us));
  return choices;
}

Choices link_choices(const Observation& observation, const LinkPair& pair, TimeUs flap_us) {
  Choices choices;
  if (!pair.cut())
    choices.push_back(row("Cut both directions", make(ActionKind::cut, pair.a, pair.b), icon::times, true));
  if (pair.can_heal()) choices.push_back(row("Heal both directions", make(ActionKind::heal, pair.a, pair.b), icon::check));
  choices.push_back(one_way_row(observation, pair.up_ab, pair.a, pair.b));
  separate(choices);
  choices.push_back(one_way_row(observation, pair.up_ba, pair.b, pair.a));
  choices.push_back(flap_row("Flap", pair, flap_us));
  choices.push_back(page_row("Network\xe2\x80\xa6", Page::network, concat(pair.latency_us / 1000, " ms"), icon::clock));
  separate(choices);
  return choices;
}

Choices delay_choices(uint64_t message) {
  Choices choices;
  for (int ms : {5, 20, 50, 100, 200})
    choices.push_back(row(concat("By ", ms, " ms"), {.kind = ActionKind::delay, .message_id = message, .amount = ms * 1000}));
  return choices;
}

Choices message_choices(const MessageView& message) {
  Choices choices;
  const auto about = [&](ActionKind kind) { return Action{.kind = kind, .message_id = message.id}; };
  if (message.tray == TrayState::withheld) return {row("Send", about(ActionKind::send_held), icon::play)};
  if (message.tray == TrayState::waiting)
    return {row("Send", about(ActionKind::send_held), icon::play), row("Withhold", about(ActionKind::withhold), icon::times)};
  choices.push_back(row("Deliver now", about(ActionKind::deliver), icon::fast_forward));
  choices.push_back(page_row("Delay\xe2\x80\xa6", Page::delay, {}, icon::clock));
  choices.push_back(row("Duplicate", about(ActionKind::duplicate), icon::fork));
  choices.push_back(row("Drop", about(ActionKind::drop), icon::times, true));
  separate(choices);
  return choices;
}

Choices fault_choices(const Observation& observation) {
  Choices choices;
  for (const ServerView& server : observation.servers) {
    if (server.role != Role::leader || server.status == ServerStatus::down) continue;
    const std::string name = server_name(observation, server.id);
    choices.push_back(row(concat("Crash ", observation.words.leader, " ", name), make(ActionKind::crash, server.id), icon::bolt, true));
    choices.push_back(row(concat("Isolate ", observation.words.leader, " ", name), make(ActionKind::isolate, server.id), icon::times, true));
  }
  choices.push_back(page_row("Isolate a server\xe2\x80\xa6", Page::isolate));
  for (const ServerView& server : observation.servers)
    if (server.status == ServerStatus::down)
      choices.push_back(row("Restart " + server_name(observation, server.id), make(ActionKind::restart, server.id), icon::play));
  choices.push_back(page_row("Pause or resume a server…", Page::pause));
  choices.push_back(page_row("Disk faults…", Page::disk));
  choices.push_back(page_row("Clock offset and drift…", Page::clock));
  const size_t first_byzantine = choices.size();
  for (const ServerView& server : observation.servers)
    if (server.role == Role::leader && !is_twin(server.id) && !contains(observation.byzantine.played, server.id))
      choices.push_back(play_row(observation, server.id));
  choices.push_back(page_row("Play as a traitor…", Page::play_as));
  choices.push_back(page_row("Mark as Byzantine…", Page::byzantine));
  choices[first_byzantine].entry.separator_above = true;
  choices.push_back(page_row("Partition\xe2\x80\xa6", Page::sides));
  separate(choices);
  choices.push_back(page_row("Bridge, star and other shapes…", Page::shapes));
  choices.push_back(page_row("Cut a link in one direction…", Page::one_way));
  choices.push_back(page_row("Make a link flap…", Page::flap));
  choices.push_back(page_row("Latency, loss and duplication…", Page::network, "L"));
  choices.push_back(row("Heal all links", make(ActionKind::heal_all), icon::check));
  separate(choices);
  choices.back().entry.enabled = has_link_to_heal(observation);
  return choices;
}

Choices manage_choices(const Observation& observation, bool with_clients) {
  Choices choices;
  if (kind_of(observation).elects_leaders) choices.push_back(page_row("Change the members…", Page::members));
  if (with_clients) choices.push_back(page_row("Clients…", Page::clients));
  if (kind_of(observation).elects_leaders) choices.push_back(page_row("Snapshot or trim…", Page::snapshot));
  return choices;
}

struct ClientKind {
  const char* words;
  bool open_loop, reads;
};
constexpr ClientKind kClientKinds[] = {{"Writes, closed loop", false, false},
                                       {"Writes and reads, closed loop", false, true},
                                       {"Writes, open loop", true, false},
                                       {"Writes and reads, open loop", true, true}};

Action client_at(ServerId server, const ClientKind& kind) {
  return {.kind = ActionKind::add_client, .a = server, .amount = kind.open_loop ? 20'000 : 50'000, .open_loop = kind.open_loop,
          .mix = {1, static_cast<uint16_t>(kind.reads)}};
}

Choices client_kind_choices(ServerId server) {
  Choices choices;
  for (const ClientKind& kind : kClientKinds) {
    const Action action = client_at(server, kind);
    choices.push_back(row(kind.words, action));
    choices.back().entry.hint = concat("every ", action.amount / 1000, " ms");
  }
  return choices;
}

/// Those that are there, to remove, and a place for one more.
Choices client_choices(const Observation& observation) {
  Choices choices;
  for (const ClientView& client : observation.clients) {
    if (client.gone) continue;
    choices.push_back(row(concat("Remove client k", client.number), {.kind = ActionKind::remove_client, .amount = client.number}, icon::times, true));
    choices.back().entry.hint = concat("at ", server_name(observation, client.server));
  }
  const bool any = !choices.empty();
  for (const ServerView& server : observation.servers) {
    if (is_twin(server.id)) continue;
    choices.push_back(row("Add a client at " + server_name(observation, server.id), client_at(server.id, kClientKinds[1])));
    choices.back().entry.separator_above = any && &server == &observation.servers.front();
  }
  return choices;
}

/// Offers the next write at every server, a command of the user's own at `selected`, and automatic retry.
Choices proposer_choices(const Observation& observation, ServerId selected) {
  Choices choices;
  const std::string write = next_write(observation);
  for (const ServerView& server : observation.servers) {
    choices.push_back(row("At server " + server_name(observation, server.id), {.kind = ActionKind::propose, .a = server.id, .text = write}));
    choices.back().entry.hint = server.status == ServerStatus::paused ? "Paused" : server.role_text;
    choices.back().entry.enabled = server.status == ServerStatus::up;
  }
  if (const ServerView* server = server_of(observation, selected)) {
    choices.push_back({.entry = {.label = concat("Type a command for ", server_name(observation, selected), "…"),
                                 .icon = icon::pencil,
                                 .enabled = server->status == ServerStatus::up,
                                 .separator_above = true},
                       .next = Page::propose,
                       .about = selected});
  }
  if (observation.has_shadow_log) {
    choices.push_back({.entry = {.label = "Retry automatically", .checked = observation.retries, .separator_above = true},
                       .action = {.kind = ActionKind::set_retry, .amount = observation.retries ? 0 : 1},
                       .stays_open = true});
  }
  return choices;
}

Choices each_server(const Observation& observation, ActionKind kind) {
  Choices choices;
  for (const ServerView& server : observation.servers) {
    choices.push_back(row("Server " + server_name(observation, server.id), make(kind, server.id), nullptr, true));
    choices.back().entry.enabled = server.status != ServerStatus::down;
  }
  return choices;
}

Choices pause_choices(const Observation& observation) {
  Choices choices;
  for (const ServerView& server : observation.servers) {
    const bool paused = server.status == ServerStatus::paused;
    choices.push_back(row(concat(paused ? "Resume " : "Pause ", server_name(observation, server.id)),
                          make(paused ? ActionKind::resume : ActionKind::pause, server.id), paused ? icon::play : icon::pause));
    choices.back().entry.enabled = server.status != ServerStatus::down;
  }
  return choices;
}

/// Leads to the page `next` of the server that the user picks.
Choices pick_server(const Observation& observation, const char* prefix, Page next) {
  Choices choices;
  for (const ServerView& server : observation.servers)
    choices.push_back({.entry = {.label = concat(prefix, server_name(observation, server.id), "…")}, .next = next, .about = server.id});
  return choices;
}

Choices one_way_choices(const Observation& observation, ServerId from) {
  Choices choices;
  for (const LinkView& link : observation.links)
    if (link.from == from) choices.push_back(one_way_row(observation, link.up, from, link.to));
  return choices;
}

/// A shape only cuts links, so the user may want to heal the network first.
Choices shape_choices(const Observation& observation) {
  Choices choices{page_row("Two sides…", Page::sides), page_row("Bridge…", Page::bridge), page_row("Star…", Page::star),
                  page_row("Chain…", Page::chain), page_row("A server that cannot receive…", Page::send_only)};
  for (size_t i = 1; i <= 3; ++i) choices[i].entry.enabled = server_count(observation) >= 3;
  if (!has_link_to_heal(observation)) return choices;
  choices.push_back(row("Heal all links first", make(ActionKind::heal_all), icon::link));
  choices.back().stays_open = true;
  separate(choices);
  return choices;
}

/// Returns the row that makes `shape` around the first of `ring`, which lists all servers in the ring's order. A twin shares its server's place.
Choice shape_row(const Observation& observation, Page shape, const std::vector<ServerId>& ring) {
  const size_t half = (ring.size() + 1) / 2;
  const auto place = [&](ServerId id) -> size_t { return std::find(ring.begin(), ring.end(), identity_of(id)) - ring.begin(); };
  std::vector<LinkEnds> cut;
  for (const LinkView& link : observation.links) {
    const size_t from = place(link.from), to = place(link.to), first = std::min(from, to), last = std::max(from, to);
    const bool directed = shape == Page::send_only;
    if (!joins_servers(link) || (!directed && link.from > link.to)) continue;
    const bool is_cut = directed               ? to == 0
                        : shape == Page::chain ? last > first + 1
                                               : first > 0 && (shape == Page::star || (first < half && last >= half));
    if (is_cut) cut.push_back({link.from, link.to, directed});
  }
  std::string label = (shape == Page::star ? "Hub " : shape == Page::chain ? "" : "Server ") + server_name(observation, ring[0]);
  if (shape == Page::send_only) label += " cannot receive";
  for (size_t i = 1; i < ring.size() && (shape == Page::chain || shape == Page::bridge); ++i)
    label += (shape == Page::chain ? "–" : i == 1 ? " joins " : i == half ? " to " : ", ") + server_name(observation, ring[i]);
  Choice choice = row(std::move(label), action_of(StrokeMeaning{.kind = StrokeMeaning::Kind::cut, .links = cut}), nullptr, true);
  choice.entry.enabled = !cut.empty();
  return choice;
}

/// Offers `shape` around each server.
Choices shape_rows(const Observation& observation, Page shape) {
  std::vector<ServerId> ring;
  for (const ServerView& server : observation.servers)
    if (!is_twin(server.id)) ring.push_back(server.id);
  Choices choices;
  for (size_t i = 0; i < ring.size(); ++i) {
    choices.push_back(shape_row(observation, shape, ring));
    std::rotate(ring.begin(), ring.begin() + 1, ring.end());
  }
  return choices;
}

/// Returns a page of the menus that concern the whole cluster.
Choices cluster_choices(const Observation& observation, const Item& item, Page page, const MenuDraft& draft, std::string& title) {
  const auto titled = [&](const char* words, Choices choices) { return title = words, choices; };
  switch (page == Page::main && item == kShapesMenu ? Page::shapes : page) {
    case Page::shapes: return titled("Shape of the network", shape_choices(observation));
    case Page::bridge: return titled("Bridge", shape_rows(observation, page));
    case Page::star: return titled("Star", shape_rows(observation, page));
    case Page::chain: return titled("Chain", shape_rows(observation, page));
    case Page::send_only: return titled("Can send but not receive", shape_rows(observation, page));
    case Page::members: return titled("Next configuration", member_choices(observation, draft));
    case Page::clients: return titled("Clients", client_choices(observation));
    case Page::snapshot: return titled("Snapshot or trim", snapshot_choices(observation));
    case Page::isolate: return titled("Isolate", each_server(observation, ActionKind::isolate));
    case Page::pause: return titled("Pause or resume", pause_choices(observation));
    case Page::play_as: return titled("Play as a traitor", traitor_choices(observation, true));
    case Page::byzantine: return titled("Mark as Byzantine", traitor_choices(observation, false));
    case Page::disk: return titled("Disk faults", pick_server(observation, "Server ", Page::disk));
    case Page::clock: return titled("Clock offset and drift", pick_server(observation, "Server ", Page::network));
    case Page::one_way: return titled("Cut a link in one direction", pick_server(observation, "From ", Page::one_way));
    case Page::flap: return titled("Make a link flap", pick_server(observation, "From ", Page::flap));
    default:
      if (item == kClientsMenu) return titled("Clients", client_choices(observation));
      if (item == kReconfigureMenu) return titled("Reconfigure", manage_choices(observation, false));
      return item == kManageMenu ? titled("Manage", manage_choices(observation, true)) : titled("More faults", fault_choices(observation));
  }
}

}  // namespace

bool manages_only_clients(const Observation& observation) {
  const auto* protocol = find_protocol(observation.protocol);
  return protocol != nullptr && !protocol->info().traits.reconfigures && !protocol->info().traits.compacts;
}

ServerId next_lead(ServerSet members, ServerId lead) {
  return first_of(members & ~(server_bit(lead + 1) - 1));
}

Choices choices_of(const Observation& observation, const Item& item, Page page, const MenuDraft& draft,
                   std::string& title) {
  if (page == Page::proposers) {
    title = "Propose " + next_write(observation);
    return proposer_choices(observation, draft.proposer);
  }
  if (item.kind == Item::Kind::server && item.a == 0) return cluster_choices(observation, item, page, draft, title);
  if (item.kind == Item::Kind::server) {
    const ServerView* server = server_of(observation, item.a);
    title = "Server " + server_name(observation, item.a);
    if (page == Page::disk) return disk_choices(item.a);
    if (page == Page::one_way) return one_way_choices(observation, item.a);
    if (page == Page::flap) return flap_choices(observation, item.a, draft.flap_us);
    if (page == Page::client_kind) return client_kind_choices(item.a);
    return server != nullptr ? server_choices(observation, *server) : Choices{};
  }
  if (item.kind == Item::Kind::link) {
    std::vector<LinkPair> pairs;
    merge_links(observation.links, pairs);
    for (const LinkPair& pair : pairs) {
      if (pair.a != item.a || pair.b != item.b) continue;
      title = link_name(observation, item.a, item.b);
      return link_choices(observation, pair, draft.flap_us);
    }
    return {};
  }
  const MessageView* message = message_of(observation, item.number);
  if (message == nullptr) return {};
  title = page == Page::delay ? "Delay" : message_name(observation, *message);
  return page == Page::delay ? delay_choices(item.number) : message_choices(*message);
}

}  // namespace paxoscope::ui
