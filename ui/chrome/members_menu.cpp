#include "ui/chrome/members_menu.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "view/lookup.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

constexpr char kMembersMenu[] = "members menu";

struct MembersMenu {
  enum class Page : uint8_t { closed, kinds, replace, remove };
  Page page = Page::closed;
  ImVec2 at;
};

/// Returns `count` servers that could join: the running spares, and then new ones. Returns none if there are
/// fewer.
ServerSet newcomers(const Observation& seen, ServerSet members, uint32_t count) {
  ServerSet found = 0;
  for (ServerId id = 1; id <= kMaxServers && count_of(found) < count; ++id) {
    const ServerView* server = server_of(seen, id);
    if (server == nullptr || (server->role_id == RoleId::spare && !contains(members, id)))
      found |= server_bit(id);
  }
  return count_of(found) == count ? found : 0;
}

void reconfigure_to(Context& context, ServerSet members) {
  std::vector<Action> actions;
  for (const ServerId id : servers_in(members))
    if (server_of(context.frame.observation, id) == nullptr)
      actions.push_back({.kind = ActionKind::add_spare, .a = id});
  actions.push_back({.kind = ActionKind::reconfigure, .groups = {members}});
  perform_together(context, std::move(actions));
}

}  // namespace

void open_members_menu(Context& context, ImVec2 at) {
  context.memory.of<MembersMenu>(kMembersMenu) = {MembersMenu::Page::kinds, at};
}

void draw_members_menu(Context& context, const Rect& view) {
  using Page = MembersMenu::Page;
  auto& menu = context.memory.of<MembersMenu>(kMembersMenu);
  const Observation& seen = context.frame.observation;
  if (menu.page == Page::closed || seen.configurations.empty()) return;
  const std::vector<ServerId>& listed = seen.configurations.back().members;
  const ServerSet members = set_of(listed), one = newcomers(seen, members, 1),
                  two = newcomers(seen, members, 2);
  const bool has_leader = std::any_of(seen.servers.begin(), seen.servers.end(), [](const ServerView& server) {
    return server.status == ServerStatus::up &&
           (server.role == Role::leader || server.role == Role::old_leader);
  });

  std::vector<MenuEntry> entries;
  if (menu.page == Page::kinds) {
    entries = {{.label = "Add a server", .enabled = has_leader && one != 0},
               {.label = "Add two servers", .enabled = has_leader && two != 0},
               {.label = "Replace a member…", .enabled = has_leader && one != 0},
               {.label = "Remove a member…", .enabled = has_leader && listed.size() > 1}};
  } else {
    for (const ServerId id : listed)
      entries.push_back(
          {.label = concat(menu.page == Page::replace ? "Replace " : "Remove ", server_name(seen, id))});
  }
  const int chosen =
      popup_menu(context, kMembersMenu, menu.at, view,
                 has_leader ? "" : "Only a leader can change the members", entries, has_leader ? 190 : 280);
  if (chosen == kMenuOpen) return;
  const Page page = std::exchange(menu.page, Page::closed);
  context.animating = true;
  if (chosen < 0) return;
  if (page != Page::kinds)
    reconfigure_to(context, (members & ~server_bit(listed[static_cast<size_t>(chosen)])) |
                                (page == Page::replace ? one : 0));
  else if (chosen < 2)
    reconfigure_to(context, members | (chosen == 0 ? one : two));
  else
    menu.page = chosen == 2 ? Page::replace : Page::remove;
}

}  // namespace paxoscope::ui
