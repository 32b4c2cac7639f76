#include "ui/views/tools/inspector.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/common/server_following.h"
#include "ui/views/menus/menus.h"
#include "ui/views/tools/field_row.h"
#include "ui/views/tools/state_groups.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kHeader = 57;

struct InspectorMemory {
  Scroll scroll;
  std::string focused_key;
  PanelId panel = PanelId::state;  ///< The tool that `scroll` was last used for.
};

/// The hovered message, else the chosen one; heartbeats only when chosen.
const MessageView* shown_message(const Context& context) {
  const MessageView* chosen = nullptr;
  for (const MessageView& message : context.frame.observation.messages) {
    const Item self{Item::Kind::message, 0, 0, message.id};
    if (context.selection.hovered == self && message.family != MessageFamily::heartbeat) return &message;
    if (context.selection.chosen == self) chosen = &message;
  }
  return chosen;
}

/// Returns the height of the rows of server letters.
float selector_height(const Context& context, const Rect& area) {
  const auto servers = static_cast<float>(std::max<size_t>(context.frame.observation.servers.size(), 1));
  const float pitch = px(phone() ? 46 : 28);
  return pitch * std::ceil(servers / std::floor((area.width() - px(30)) / pitch)) + px(8);
}

/// Draws a button for each server, in rows from the top of `area`.
void draw_selector(Context& context, const Rect& area) {
  const float size = px(phone() ? 44 : 26), pitch = size + px(2), left = area.min.x + px(16);
  ImVec2 corner{left, area.min.y};
  for (const ServerView& server : context.frame.observation.servers) {
    if (corner.x + size > area.max.x - px(16)) corner = {left, corner.y + pitch};
    const Rect box{corner, {corner.x + size, corner.y + size}};
    corner.x += pitch;
    const bool selected = server.id == context.selection.server && context.selection.chosen.kind != Item::Kind::message;
    const bool lit = context.selection.hovered == Item{Item::Kind::server, server.id, 0, 0};
    rounded_rect(canvas(), box, px(4), selected ? ink.bg3 : lit ? ink.bg2 : 0, selected ? ink.accent : lit ? ink.line2 : ink.line, px(1));
    text(canvas(), box.middle(), Align::centre, Font::semibold, 12, selected || lit ? ink.text : ink.text2, server_name(context.frame.observation, server.id));
    if (hovered(box)) context.selection.hovering = {Item::Kind::server, server.id, 0, 0};
    if (hot_area(context, concat("inspect ", server.id), box, "Inspect " + server_name(context.frame.observation, server.id), "", SemanticRole::toggle, selected, 4))
      ask(context, cmd::SelectServer{server.id});
  }
}

/// `left` is the margin that the subject's symbol takes, in CSS pixels.
void draw_heading(Context& context, const Rect& area, float left, std::string_view name, std::string_view below) {
  const float x = area.min.x + px(left), right = area.max.x - px(16) - follow_checkbox_width();
  text({x, area.min.y + px(20)}, Font::semibold, fitting_size(Font::semibold, 16, 12, name, right - x), ink.text, name, right - x);
  elided_text({x, area.min.y + px(41)}, Font::regular, 12, ink.text2, below, area.max.x - px(16) - x);
  context.semantics.add("inspector", SemanticRole::heading, name, below, {x, area.min.y}, {right, area.min.y + px(kHeader)});
}

/// Draws the rows from the top of `area`, and returns where they end.
float draw_fields(Context& context, const Rect& area, const std::vector<Field>& fields) {
  const Scroll& rows = inspector_scroll(context);
  float top = area.min.y + px(5);
  for (size_t i = 0; i < fields.size(); ++i) {
    const float height = px(field_row_height(context, area, fields[i]));
    const Rect row{{area.min.x + px(8), top}, {area.max.x - px(8), top + height - px(2)}};
    if (rows.visible(row.min.y, row.max.y)) draw_field_row(context, area, row, fields[i]);
    context.semantics.add(concat("field ", i), SemanticRole::text, fields[i].name, spoken_value(fields[i]), rows.clipped(row));
    top += height;
  }
  return top + px(3);
}

void draw_server(Context& context, const Rect& area, const ServerView& server) {
  const bool down = server.status == ServerStatus::down;
  const EpochColours colours = colours_of(server.epoch, context.frame.timeline);
  const ImVec2 c{area.min.x + px(34), area.min.y + px(28)};
  canvas().AddCircleFilled(c, px(18) - scale() / 2, down ? ink.bg0 : colours.fill);
  if (down)
    dashed_circle(canvas(), c, 17.25f * scale(), ink.line2, 1.5f * scale(), px(3), px(3));
  else
    canvas().AddCircle(c, 17.25f * scale(), colours.stroke, 0, 1.5f * scale());
  server_name_in_disc(canvas(), c, px(18), 16, down ? ink.text3 : ink.text, server_name(context.frame.observation, server.id));
  std::string_view below =
      server.activity.empty() ? std::string_view(server.role_text) : std::string_view(server.activity);
  if (down) below = server.state_lost ? "Down, disk wiped" : "Down";
  const bool marked = contains(context.frame.observation.byzantine.marked, server.id);
  draw_heading(context, area, 64, concat("Server ", server_name(context.frame.observation, server.id), marked ? " (Byzantine)" : ""), below);
}

void draw_message(Context& context, const Rect& area, const MessageView& message) {
  const EpochColours colours = colours_of(message.epoch, context.frame.timeline);
  const ImVec2 c{area.min.x + px(34), area.min.y + px(28)};
  const bool outlined = message.family == MessageFamily::reply || message.family == MessageFamily::refusal;
  const Rect mark = around(c, px(18), px(11));
  rounded_rect(canvas(), mark, px(11), outlined ? ink.bg0 : colours.fill, colours.stroke, 1.5f * scale());
  arrow_head(canvas(), {c.x + px(6), c.y}, {1, 0}, px(11), ink.text);
  const std::string below = concat("From ", server_name(context.frame.observation, message.from), " to ", server_name(context.frame.observation, message.to),
                                   is_held(message.tray) ? ", held in the tray" : ", arrives at " + time_label(message.deliver_us));
  draw_heading(context, area, 64, message.name, below);
}

/// Draws the header at the top of `area`. Returns the fields of what it names; null if nothing is selected.
const std::vector<Field>* draw_subject(Context& context, const Rect& area) {
  if (const MessageView* message = shown_message(context)) return draw_message(context, area, *message), &message->fields;
  if (const ServerView* server = server_of(context.frame.observation, context.selection.server)) return draw_server(context, area, *server), &server->fields;
  draw_heading(context, area, 16, "Nothing selected", "Click a server or a message");
  return nullptr;
}

/// Draws the subject's name and the server letters from the top of `area`, and returns where they end.
float draw_state_header(Context& context, const Rect& area, const std::vector<Field>*& fields) {
  fields = draw_subject(context, area);
  draw_follow_checkbox(context, {area.max.x - px(12), area.min.y + px(phone() ? 22 : 20)});
  const Rect letters{{area.min.x, area.min.y + px(kHeader)}, area.max};
  draw_selector(context, letters);
  const float bottom = letters.min.y + selector_height(context, letters);
  hairline(canvas(), {area.min.x, bottom - px(1)}, {area.max.x, bottom - px(1)}, ink.line);
  return bottom;
}

/// Draws `content` in a column that scrolls, and that starts at the top when it was last another tool's.
template <class Content>
void draw_scrolling(Context& context, const Rect& area, PanelId panel, Content content) {
  InspectorMemory& kept = context.memory.of<InspectorMemory>("inspector");
  if (std::exchange(kept.panel, panel) != panel) kept.scroll.to_top();
  kept.scroll.begin(context, area);
  const float top = kept.scroll.top();
  const Within within(context, area);
  kept.scroll.end(content(context, Rect{{area.min.x, top}, {area.max.x, top + area.height()}}) - top);
}

}  // namespace

Scroll& inspector_scroll(const Context& context) { return context.memory.of<InspectorMemory>("inspector").scroll; }

void reveal_when_focused(Context& context, std::string_view key, const Rect& rect) {
  InspectorMemory& kept = context.memory.of<InspectorMemory>("inspector");
  if (!context.semantics.focused(key)) {
    if (kept.focused_key == key) kept.focused_key.clear();
  } else if (kept.focused_key != key) {
    kept.focused_key = key;
    kept.scroll.reveal(context, rect.min.y - px(8), rect.max.y + px(8));
  }
}

void draw_state(Context& context, const Rect& area) {
  // In a low tool the header scrolls with the rest.
  const bool pinned = area.height() >= px(360);
  const std::vector<Field>* fields = nullptr;
  const float top = pinned ? draw_state_header(context, area, fields) : area.min.y;
  draw_scrolling(context, {{area.min.x, top}, area.max}, PanelId::state, [&](Context&, Rect rest) {
    if (!pinned) rest.min.y = draw_state_header(context, rest, fields);
    const ServerView* server = shown_message(context) != nullptr ? nullptr : server_of(context.frame.observation, context.selection.server);
    if (server != nullptr) return draw_state_groups(context, rest, *server);
    return fields != nullptr ? draw_fields(context, rest, *fields) : rest.min.y;
  });
}

void draw_why_panel(Context& context, const Rect& area) { draw_scrolling(context, area, PanelId::why, draw_why); }

void draw_invariants(Context& context, const Rect& area) { draw_scrolling(context, area, PanelId::invariants, draw_checks); }

}  // namespace paxoscope::ui
