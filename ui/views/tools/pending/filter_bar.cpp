#include "ui/views/tools/pending/filter_bar.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMaxFilterLetters = 7;

/// Draws a button that opens a menu of `entries`. Returns the position of the entry that the user has chosen.
std::optional<size_t> filter_menu(Context& context, const char* key, const Rect& rect, const BarButton& look,
                                  const std::vector<MenuEntry>& entries) {
  bool& open = context.memory.of<bool>(key);
  if (bar_button(context, key, rect, look)) open = !open;
  if (!open) return std::nullopt;
  const int chosen = popup_menu(context, key, {rect.min.x, rect.max.y + px(4)},
                                {{0, 0}, ImGui::GetIO().DisplaySize}, "", entries, 180);
  if (chosen == kMenuOpen) return std::nullopt;
  open = false;
  context.animating = true;
  return chosen == kMenuClosed ? std::nullopt : std::optional(static_cast<size_t>(chosen));
}

std::string server_filter_label(const Observation& seen, ServerId id) {
  return id == 0 ? "Messages of all servers" : concat("Messages from or to ", server_name(seen, id));
}

void draw_server_letters(Context& context, const Rect& area, const std::vector<ServerId>& ids,
                         PendingFilter& filter) {
  const float first_width = px(38),
              width = std::min(px(30), (area.width() - first_width) / static_cast<float>(ids.size() - 1));
  rounded_rect(canvas(), area.min,
               {area.min.x + first_width + width * static_cast<float>(ids.size() - 1), area.max.y}, px(6), 0,
               ink.line2, px(1));
  float x = area.min.x;
  for (const ServerId id : ids) {
    const Rect segment{{x, area.min.y}, {x + (id == 0 ? first_width : width), area.max.y}};
    x = segment.max.x;
    const bool current = filter.server == id;
    if (current) rounded_rect(canvas(), grown(segment, -px(2)), px(4), ink.bg3, 0, 0);
    const std::string name = id == 0 ? "All" : server_name(context.frame.observation, id);
    text(canvas(), segment.middle(), Align::centre, current ? Font::semibold : Font::regular,
         fitting_size(Font::semibold, 14, 11, name, segment.width() - px(4)),
         current || hovered(segment) ? ink.text : ink.text2, name);
    if (!hot_area(context, concat("pending server ", id), segment,
                  server_filter_label(context.frame.observation, id), "", SemanticRole::toggle,
                  current ? 1 : 0))
      continue;
    filter.server = id;
    context.animating = true;
  }
}

void draw_server_filter(Context& context, const Rect& area, PendingFilter& filter) {
  std::vector<ServerId> ids = {0};
  for (const ServerView& server : context.frame.observation.servers) ids.push_back(server.id);
  if (!phone() && ids.size() > 1 && ids.size() - 1 <= kMaxFilterLetters)
    return draw_server_letters(context, area, ids, filter);
  std::vector<MenuEntry> entries;
  entries.reserve(ids.size());
  for (const ServerId id : ids)
    entries.push_back(
        {.label = server_filter_label(context.frame.observation, id), .checked = filter.server == id});
  const std::string word = filter.server == 0
                               ? "All servers"
                               : concat("Server ", server_name(context.frame.observation, filter.server));
  const BarButton look{.word = word, .label = "Filter by server", .value = word, .opens_menu = true};
  if (const auto chosen = filter_menu(context, "pending servers",
                                      {area.min, {area.min.x + px(116), area.max.y}}, look, entries))
    filter.server = ids[*chosen];
}

void draw_kind_filter(Context& context, const Rect& rect, PendingFilter& filter) {
  std::vector<std::string> kinds = {""};
  std::vector<MenuEntry> entries = {{.label = "Every kind", .checked = filter.kind.empty()}};
  for (const MessageView& message : context.frame.observation.messages) {
    if (std::find(kinds.begin(), kinds.end(), type_of(message)) != kinds.end()) continue;
    kinds.emplace_back(type_of(message));
    entries.push_back({.label = concat("Only ", message.name), .checked = filter.kind == type_of(message)});
  }
  const std::string word = filter.kind.empty() ? "Every kind" : "One kind";
  const BarButton look{.word = word,
                       .label = "Filter by kind",
                       .value = word,
                       .opens_menu = true,
                       .selected = !filter.kind.empty()};
  if (const auto chosen = filter_menu(context, "pending kinds", rect, look, entries))
    filter.kind = kinds[*chosen];
}

}  // namespace

void draw_pending_filter(Context& context, const Rect& area, PendingFilter& filter) {
  const float half = px(phone() ? 22 : 15), top = area.middle().y - half, bottom = area.middle().y + half;
  const Rect kinds{{area.max.x - px(16 + 112), top}, {area.max.x - px(16), bottom}};
  text({area.min.x + px(16), area.middle().y}, Font::regular, 13, ink.text2, "Filter");
  draw_server_filter(context, {{area.min.x + px(56), top}, {kinds.min.x - px(8), bottom}}, filter);
  draw_kind_filter(context, kinds, filter);
  hairline(canvas(), {area.min.x, area.max.y}, area.max, ink.line);
}

}  // namespace paxoscope::ui
