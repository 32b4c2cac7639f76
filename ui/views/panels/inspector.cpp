#include "ui/views/panels/inspector.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/scroll.h"
#include "ui/kit/values.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/following/server_following.h"
#include "ui/views/menus/menus.h"
#include "ui/views/panels/field_row.h"
#include "ui/views/panels/state_groups.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

constexpr float kHeader = 57;
constexpr float kFingers = 52;  ///< the letters of a phone stand in a row of their own

/// The sections of the column, in the order of the shortcuts at its foot.
enum InspectorSection : size_t { kStateSection, kWhySection, kInvariantsSection, kSectionCount };

struct InspectorMemory {
  Scroll scroll;
  std::string focused_key;
  bool violated = false;  ///< In the last frame.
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

/// Letters of all servers at the right of the header; returns where they begin.
float draw_selector(Context& context, const Rect& area) {
  const std::vector<ServerView>& servers = context.frame.observation.servers;
  const bool wide = phone();
  const size_t per_row = servers.size() > 6 && !wide ? (servers.size() + 1) / 2 : std::max<size_t>(servers.size(), 1);
  const float room = area.width() / static_cast<float>(std::max<size_t>(servers.size(), 1));
  const float size = wide ? std::min(px(44), std::floor(room - px(2))) : servers.size() > 6 ? px(22) : px(24);
  const float left = wide ? area.min.x + std::min(px(16), (room - px(2) - size) / 2 + px(2)) :
      area.max.x - px(16) - size * static_cast<float>(per_row) - px(2) * static_cast<float>(per_row - 1);
  for (size_t i = 0; i < servers.size(); ++i) {
    const ServerView& server = servers[i];
    const ImVec2 min{
        left + (size + px(2)) * static_cast<float>(i % per_row),
        area.min.y + (wide ? px(kHeader + 4) : servers.size() > 6 ? px(5) : px(8)) + (size + px(2)) * static_cast<float>(i / per_row)};
    const Rect box{min, {min.x + size, min.y + size}};
    const bool selected =
        server.id == context.selection.server && context.selection.chosen.kind != Item::Kind::message;
    const bool lit = context.selection.hovered == Item{Item::Kind::server, server.id, 0, 0};
    rounded_rect(canvas(), box, px(4), selected ? ink.bg3 : lit    ? ink.bg2 : 0,
                 selected ? ink.accent : lit    ? ink.line2 : ink.line, px(1));
    text(canvas(), box.middle(), Align::centre, Font::semibold,
         12, selected || lit ? ink.text : ink.text2, server_label(server.id));
    const std::string key = concat("inspect ", server.id);
    if (hovered(box)) context.selection.hovering = {Item::Kind::server, server.id, 0, 0};
    if (hot_area(context, key, box, "Inspect " + server_label(server.id), "", SemanticRole::toggle, selected,
                 4)) {
      ask(context, cmd::SelectServer{server.id});
      context.selection.chosen = {};
    }
  }
  return wide ? area.max.x - px(16) : left;
}

void draw_heading(Context& context, const Rect& area, float right, std::string_view name,
                  std::string_view below) {
  const float x = area.min.x + px(64);
  const bool long_name = text_width(Font::semibold, 16, name) > right - x - px(8);
  text({x, area.min.y + px(20)}, Font::semibold, long_name ? 14 : 16, ink.text, name, right - x - px(8));
  float room = context.frame.observation.servers.size() > 6 && !phone() ? right - x - px(8) : area.max.x - x - px(16);
  if (phone()) room -= follow_checkbox_width();
  text({x, area.min.y + px(41)}, Font::regular, 12, ink.text2, below, room);
  context.semantics.add("inspector", SemanticRole::heading, name, below, {x, area.min.y},
                        {right, area.min.y + px(kHeader)});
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
  text(canvas(), c, Align::centre, Font::semibold, 16, down ? ink.text3 : ink.text, server_label(server.id));
  const float right = draw_selector(context, area);
  std::string_view below =
      server.activity.empty() ? std::string_view(server.role_text) : std::string_view(server.activity);
  if (down) below = server.state_lost ? "Down, disk wiped" : "Down";
  draw_heading(context, area, right, "Server " + server_label(server.id), below);
}

void draw_message(Context& context, const Rect& area, const MessageView& message) {
  const EpochColours colours = colours_of(message.epoch, context.frame.timeline);
  const ImVec2 c{area.min.x + px(34), area.min.y + px(28)};
  const bool outlined = message.family == MessageFamily::reply || message.family == MessageFamily::refusal;
  const Rect mark = around(c, px(18), px(11));
  rounded_rect(canvas(), mark, px(11), outlined ? ink.bg0 : colours.fill, colours.stroke, 1.5f * scale());
  arrow_head(canvas(), {c.x + px(6), c.y}, {1, 0}, px(11), ink.text);
  const float right = draw_selector(context, area);
  const std::string below = concat("From ", server_label(message.from), " to ", server_label(message.to), ", arrives at ", time_label(message.deliver_us));
  draw_heading(context, area, right, message.name, below);
}

/// Draws the header at the top of `area`. Returns the fields of what it names; null if nothing is selected.
const std::vector<Field>* draw_subject(Context& context, const Rect& area) {
  hairline(canvas(), {area.min.x, area.min.y + px(56)}, {area.max.x, area.min.y + px(56)}, ink.line);
  if (const MessageView* message = shown_message(context)) return draw_message(context, area, *message), &message->fields;
  if (const ServerView* server = server_of(context.frame.observation, context.selection.server)) return draw_server(context, area, *server), &server->fields;
  const float right = draw_selector(context, area);
  text({area.min.x + px(16), area.min.y + px(20)}, Font::semibold, 16, ink.text,
       "Inspector", right - area.min.x - px(24));
  text({area.min.x + px(16), area.min.y + px(41)}, Font::regular, 12, ink.text2,
       "Select a server or a message", area.width() - px(32));
  context.semantics.add("inspector", SemanticRole::heading, "Inspector", "Select a server or a message",
                        area.min, {right, area.min.y + px(56)});
  return nullptr;
}

/// Draws a shortcut to each section, which stays in view while the column scrolls. Returns the section that was chosen.
std::optional<size_t> draw_section_links(Context& context, const Rect& foot, bool violated) {
  static constexpr const char* kNames[kSectionCount] = {"State", "Why", "Invariants"};
  hairline(canvas(), foot.min, {foot.max.x, foot.min.y}, ink.line);
  std::optional<size_t> chosen;
  float x = foot.min.x + px(6);
  for (size_t i = 0; i < kSectionCount; ++i) {
    const float mark = i == kInvariantsSection ? px(20) : 0;
    const Rect link{{x, foot.min.y + px(4)}, {x + std::ceil(text_width(Font::regular, 13, kNames[i])) + px(18) + mark, foot.max.y - px(4)}};
    if (hovered(link)) canvas().AddRectFilled(link.min, link.max, ink.bg2, px(6));
    text({x + px(9), link.middle().y}, Font::regular, 13, mark > 0 && violated ? ink.danger : ink.text2, kNames[i]);
    if (mark > 0) quorum_mark(canvas(), {link.max.x - px(15), link.middle().y}, 7, !violated);
    if (hot_area(context, concat("scroll to ", kNames[i]), link, concat("Scroll to: ", kNames[i]), "")) chosen = i;
    x = link.max.x;
  }
  if (const float right = foot.max.x - px(38); x + follow_checkbox_width() <= right) draw_follow_checkbox(context, {right, foot.middle().y});
  return chosen;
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

void draw_inspector(Context& context, const Rect& area) {
  InspectorMemory& kept = context.memory.of<InspectorMemory>("inspector");
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  // On a phone everything scrolls, and Why comes first because the page is named after it.
  const std::vector<Field>* fields = phone() ? nullptr : draw_subject(context, area);
  const Rect column = phone() ? area : Rect{{area.min.x, area.min.y + px(kHeader)}, {area.max.x, area.max.y - px(kInspectorFoot)}};
  // A phone that is held sideways has the state beside the other sections.
  const bool beside = phone() && area.width() >= px(560);
  const float split = beside ? std::round(area.middle().x) : area.max.x;
  const auto from = [&](float top) { return Rect{{area.min.x, top}, {split, top + area.height()}}; };
  float tops[kSectionCount] = {};
  kept.scroll.begin(context, column);
  float y = kept.scroll.top();
  {
    const Within within(context, column);
    if (phone()) y = draw_why(context, from(tops[kWhySection] = y));
    Rect state = beside ? Rect{{split, kept.scroll.top()}, area.max} : from(y);
    tops[kStateSection] = state.min.y;
    if (phone()) {
      hairline(canvas(), state.min, beside ? ImVec2{split, area.max.y} : ImVec2{split, y}, ink.line);
      fields = draw_subject(context, state);
      draw_follow_checkbox(context, {state.max.x - px(12), state.min.y + px(30)});
      state.min.y += px(kHeader + kFingers);
    }
    const ServerView* server = shown_message(context) != nullptr ? nullptr : server_of(context.frame.observation, context.selection.server);
    const float state_end = server != nullptr   ? draw_state_groups(context, state, *server)
                            : fields != nullptr ? draw_fields(context, state, *fields)
                                                : state.min.y;
    if (!beside) y = state_end;
    if (!phone()) y = draw_why(context, from(tops[kWhySection] = y));
    y = std::max(draw_checks(context, from(tops[kInvariantsSection] = y)), state_end);
  }
  kept.scroll.end(y - kept.scroll.top());

  const std::vector<CheckView>& checks = context.frame.observation.checks;
  const bool violated = std::any_of(checks.begin(), checks.end(), [](const CheckView& check) { return !check.holds; });
  std::optional<size_t> target = phone() ? std::nullopt : draw_section_links(context, {{area.min.x, column.max.y}, area.max}, violated);
  if (!std::exchange(kept.violated, violated) && violated) target = kInvariantsSection;
  if (target) kept.scroll.reveal(context, tops[*target], tops[*target] + column.height());
}

}  // namespace paxoscope::ui
