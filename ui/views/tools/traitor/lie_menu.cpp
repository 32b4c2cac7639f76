#include "ui/views/tools/traitor/lie_menu.h"

#include <algorithm>
#include <utility>

#include "base/address.h"
#include "base/text.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "view/describe_text.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxListedGroups = 6, kMaxListedRequests = 3;
constexpr char kUnsignedRequest[] = "evil=1";

LieRow lie_heading(std::string label) {
  return {.entry = {.label = std::move(label), .heading = true}};
}

LieRow acting_row(std::string label, Action action) {
  return {.entry = {.label = std::move(label)}, .actions = {std::move(action)}};
}

bool can_be_altered(const TrayGroup& group) {
  return !group.first().lies.empty() && std::any_of(group.rows.begin(), group.rows.end(),
                                                    [](const TrayEntry* row) { return is_held(row->state); });
}

std::string group_title(const Observation& seen, const TrayGroup& group) {
  const std::string position = tray_position(seen, group.first());
  return concat(server_name(seen, group.first().from), "'s ", group.first().name,
                position.empty() ? "" : ", ", position);
}

void add_alterable_groups(const Observation& seen, const std::vector<TrayGroup>& groups, LieMenu& menu) {
  menu.rows.push_back(lie_heading("Alter a held message"));
  for (auto group = groups.rbegin(); group != groups.rend() && menu.rows.size() <= kMaxListedGroups;
       ++group) {
    const std::string label = group_title(seen, *group) + "…";
    const auto is_listed = [&](const LieRow& row) { return row.entry.label == label; };
    if (can_be_altered(*group) && std::none_of(menu.rows.begin(), menu.rows.end(), is_listed))
      menu.rows.push_back({{.label = label}, LiePage{.kind = LiePage::Kind::lies, .group = group->id()}});
  }
  if (menu.rows.size() == 1)
    menu.rows.push_back({{.label = "No held message can be altered", .enabled = false}});
}

LieMenu main_lie_page(const Observation& seen, const std::vector<TrayGroup>& groups, bool twins, bool roles) {
  const ByzantineView& byzantine = seen.byzantine;
  LieMenu menu;
  if (byzantine.is_signed) add_alterable_groups(seen, groups, menu);
  menu.rows.push_back(lie_heading("From now on"));
  LieRow silence{{.label = "Fall silent", .hint = "withhold everything"}};
  for (const ServerView& server : seen.servers) {
    if (contains(byzantine.played, server.id))
      silence.actions.push_back(
          {.kind = ActionKind::withhold, .a = server.id, .directed = true, .standing = true});
  }
  if (!silence.actions.empty()) menu.rows.push_back(std::move(silence));
  for (const ServerView& server : seen.servers) {
    if (contains(byzantine.marked, server.id))
      menu.rows.push_back({{.label = concat("Standing lies for ", server_name(seen, server.id), "…")},
                           LiePage{.kind = LiePage::Kind::standing, .server = server.id}});
  }
  for (const ServerId id : servers_in(twins ? byzantine.marked : 0)) {
    if (server_of(seen, twin_address(id)) != nullptr) continue;
    const std::string twin = server_name(seen, twin_address(id));
    menu.rows.push_back(acting_row(concat("Start ", twin, " as a copy of ", server_name(seen, id)),
                                   {.kind = ActionKind::add_twin, .a = id}));
    menu.rows.push_back(acting_row(concat("Start ", twin, " with an empty disk"),
                                   {.kind = ActionKind::add_twin, .a = id, .amount = 1}));
  }
  const size_t first_role = menu.rows.size();
  for (const ServerView& server : seen.servers) {
    if (!roles || is_twin(server.id) || contains(byzantine.played, server.id)) continue;
    menu.rows.push_back(
        acting_row(concat(byzantine.played != 0 ? "Also play as " : "Play as ", server_name(seen, server.id)),
                   {.kind = ActionKind::play_as, .a = server.id, .amount = 1}));
    menu.rows.back().entry.separator_above = menu.rows.size() == first_role + 1;
  }
  return menu;
}

/// Returns the lies of one kind that differ in their request or in whose name they use.
std::vector<Lie> lie_variants(const Observation& seen, const TrayEntry& entry, LieKind kind) {
  std::vector<Lie> lies;
  if (kind == LieKind::other_request || kind == LieKind::invent_certificate) {
    const std::vector<SignedRequestView>& requests = seen.byzantine.requests;
    for (auto one = requests.rbegin(); one != requests.rend() && lies.size() < kMaxListedRequests; ++one) {
      const Lie lie{.kind = kind, .request = ShortText(one->command)};
      if (one->request != entry.slot.request && std::find(lies.begin(), lies.end(), lie) == lies.end())
        lies.push_back(lie);
    }
    lies.push_back({.kind = kind, .request = ShortText(kUnsignedRequest)});
  } else if (kind == LieKind::forge) {
    for (const ServerView& server : seen.servers)
      if (!contains(seen.byzantine.marked, server.id))
        lies.push_back({.kind = kind, .in_name_of = server.id});
  } else {
    lies.push_back({.kind = kind});
  }
  return lies;
}

LieMenu lies_page(const Observation& seen, const TrayGroup& group) {
  LieMenu menu{group_title(seen, group), {}};
  for (const LieKind kind : group.first().lies) {
    for (const Lie& lie : lie_variants(seen, group.first(), kind))
      menu.rows.push_back({{.label = capital(lie_phrase(lie, seen)) + "…",
                            .hint = lie.request.view() == kUnsignedRequest ? "unsigned" : ""},
                           LiePage{.kind = LiePage::Kind::receivers, .group = group.id(), .lie = lie}});
  }
  return menu;
}

LieMenu receivers_page(const Observation& seen, const TrayGroup& group, const Lie& lie) {
  const TrayEntry& first = group.first();
  LieMenu menu{concat(first.name, ": ", lie_phrase(lie, seen)), {}};
  LieRow everyone{{.label = "To all of these"}};
  for (const TrayEntry* row : group.rows) {
    if (!is_held(row->state)) continue;
    const Action action{.kind = ActionKind::lie, .message_id = row->message_id, .lie = lie};
    menu.rows.push_back(acting_row("To " + server_name(seen, row->to), action));
    everyone.actions.push_back(action);
  }
  if (everyone.actions.size() > 1) menu.rows.push_back(std::move(everyone));
  menu.rows.push_back(acting_row(concat("In every later ", first.name), {.kind = ActionKind::lie,
                                                                         .a = first.from,
                                                                         .directed = true,
                                                                         .text = std::string(type_of(first)),
                                                                         .lie = lie,
                                                                         .standing = true}));
  menu.rows.back().entry.separator_above = true;
  return menu;
}

LieMenu standing_page(const Observation& seen, ServerId id) {
  LieMenu menu{concat("From now on, ", server_name(seen, id), " will"), {}};
  const auto withhold = [&](const std::string& label, ServerId to, std::string_view type) {
    menu.rows.push_back(acting_row(label, {.kind = ActionKind::withhold,
                                           .a = id,
                                           .b = to,
                                           .directed = true,
                                           .text = std::string(type),
                                           .standing = true}));
  };
  withhold("Send nothing at all", 0, {});
  for (const ServerView& server : seen.servers)
    if (!is_twin(server.id) && server.id != identity_of(id))
      withhold("Send nothing to " + server_name(seen, server.id), server.id, {});
  if (seen.byzantine.is_signed) {
    withhold("Send nothing to clients", kClientAddressBase, {});
    menu.rows.push_back(acting_row("Give clients false results", {.kind = ActionKind::lie,
                                                                  .a = id,
                                                                  .b = kClientAddressBase,
                                                                  .directed = true,
                                                                  .lie = {.kind = LieKind::wrong_reply},
                                                                  .standing = true}));
  }
  std::vector<std::string_view> types;
  for (const TrayEntry& entry : seen.byzantine.tray) {
    if (entry.from != id || std::find(types.begin(), types.end(), type_of(entry)) != types.end()) continue;
    types.push_back(type_of(entry));
    withhold("Withhold every " + entry.name, 0, types.back());
  }
  return menu;
}

}  // namespace

LieMenu lie_menu(const Observation& seen, const LiePage& page, bool twins, bool roles) {
  const std::vector<TrayGroup> groups = group_tray(seen.byzantine);
  if (page.kind == LiePage::Kind::main) return main_lie_page(seen, groups, twins, roles);
  if (page.kind == LiePage::Kind::standing) return standing_page(seen, page.server);
  const auto group = std::find_if(groups.begin(), groups.end(),
                                  [&](const TrayGroup& one) { return one.id() == page.group; });
  if (group == groups.end() || !can_be_altered(*group)) return {};
  return page.kind == LiePage::Kind::lies ? lies_page(seen, *group) : receivers_page(seen, *group, page.lie);
}

}  // namespace paxoscope::ui
