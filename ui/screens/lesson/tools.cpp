// The tools of a task: what is left of each, and what costs nothing.
#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"
#include "ui/screens/lesson/traitor_tools.h"

namespace paxoscope::ui {
namespace {

struct ToolWords {
  const char *name, *shape;
};

const ToolWords& words_of(ToolKind kind) {
  static constexpr ToolWords kWords[] = {
      {"Cut a link", icon::scissors}, {"Isolate a server", icon::isolate}, {"Crash a server", icon::power}, {"Time out", icon::hourglass},
      {"Propose", icon::plus},        {"Drop a message", icon::bin},       {"Delay a message", icon::clock}, {"Fill a disk", icon::drive},
      {"Tell a lie", icon::pencil},   {"Recruit a server", icon::plus},
  };
  return kWords[static_cast<size_t>(kind)];
}

/// A token for each use: filled while it is left.
void draw_tokens(const Rect& row, const LessonPlay::ToolLeft& tool, const ToolWords& words) {
  const float radius = px(13);
  for (uint32_t i = 0; i < std::min<uint32_t>(tool.of, 5); ++i) {
    const ImVec2 centre{row.max.x - px(26) - px(34) * static_cast<float>(i), row.middle().y};
    if (i < tool.left) {
      canvas().AddCircleFilled(centre, radius, ink.accent, 32);
      text(canvas(), centre, Align::centre, Font::icon, 13, ink.on_accent, words.shape);
    } else {
      dashed_circle(canvas(), centre, radius, ink.line2, px(1.5f), px(4), px(4));
    }
  }
}

void draw_tool(Context& context, const Rect& row, const LessonPlay::ToolLeft& tool, const Observation& seen, ToolBox& box) {
  const ToolWords& words = words_of(tool.kind);
  const bool held = box.picker.waits() && box.picker.action() == action_of(tool.kind), left = tool.left > 0;
  const ImU32 ground = held ? mix(ink.bg2, ink.accent, 0.12f) : left && hovered(row) ? ink.bg3 : ink.bg2;
  rounded_rect(canvas(), row, px(10), ground, held ? ink.accent : 0, px(2));
  const float middle = row.middle().y;
  const bool hint = held && row.height() > px(42);
  text(canvas(), {row.min.x + px(30), middle}, Align::centre, Font::icon, 20, held ? ink.accent : left ? ink.text2 : ink.text3, words.shape);
  text({row.min.x + px(58), middle - px(hint ? 9 : 0)}, Font::semibold, 16, left ? ink.text : ink.text2, words.name);
  if (hint) {
    const std::string prompt = box.picker.prompt(seen);
    const float room = row.width() - px(58 + 12 + 34 * static_cast<float>(std::min<uint32_t>(tool.of, 5)));
    elided_text({row.min.x + px(58), middle + px(12)}, Font::regular, fitting_size(Font::regular, 14, 11, prompt, room), ink.text, prompt, room);
  }
  draw_tokens(row, tool, words);
  const std::string key = concat("tool ", static_cast<int>(tool.kind)), value = concat(tool.left, " of ", tool.of, " left");
  if (!left) {
    context.semantics.add(key, SemanticRole::text, words.name, value, row);
  } else if (hot_area(context, key, row, words.name, value, SemanticRole::toggle, held, 10)) {
    box.picker.toggle(action_of(tool.kind));
  }
}

}  // namespace

bool aim_at_servers(const ToolBox& box) {
  return std::all_of(box.tools.begin(), box.tools.end(), [](const LessonPlay::ToolLeft& tool) {
    const Aim aim = aim_of(action_of(tool.kind));
    return aim == Aim::server || aim == Aim::running_server;
  });
}

float tools_height(const LessonLook& look, const ToolBox& box) {
  const bool phone = look.form == LessonForm::phone;
  return px(phone ? 52 : 100) + px(look.sizes.option_pitch - (phone ? 0 : 8)) * static_cast<float>(box.tools.size());
}

FreeAct draw_tools(Context& context, const Rect& area, const LessonLook& look, ToolBox& box) {
  const bool phone = look.form == LessonForm::phone;
  const float pitch = px(look.sizes.option_pitch - (phone ? 0 : 8)), margin = px(phone ? 16 : 12);
  const float head = phone ? 0 : px(44);
  float y = area.min.y + head;
  if (!phone) {
    const Rect card{area.min, {area.max.x, y + pitch * static_cast<float>(box.tools.size()) + px(56)}};
    rounded_rect(canvas(), card, px(12), ink.bg1, ink.line, px(1));
    text({card.min.x + px(20), card.min.y + px(24)}, Font::semibold, 18, ink.text, "Your tools");
    uint32_t single = 0;
    for (const LessonPlay::ToolLeft& tool : box.tools) single += tool.left;
    if (single > box.budget)  // fewer uses than tokens
      text(canvas(), {card.max.x - px(20), card.min.y + px(24)}, Align::right, Font::regular, 14, ink.text2,
           quantity(box.budget, "move left", "moves left in total"));
  }
  for (const LessonPlay::ToolLeft& tool : box.tools) {
    draw_tool(context, {{area.min.x + margin, y}, {area.max.x - margin, y + pitch - px(8)}}, tool, look.seen, box);
    y += pitch;
  }
  return draw_free_acts(context, {{area.min.x + margin, y}, {area.max.x - margin, y + px(phone ? 44 : 36)}}, box, area.width() < px(420));
}

FreeAct draw_free_acts(Context& context, const Rect& row, const ToolBox& box, bool tight) {
  FreeAct act = FreeAct::none;
  float x = row.min.x;
  const auto offer = [&](const BigButton& what, FreeAct does) {
    // All of them side by side are wider than a phone. Wait stays, so that no other button moves under the pointer.
    if (tight && !what.enabled && does != FreeAct::wait) return;
    const float width = width_of(what, tight ? 11 : 14);
    if (big_button(context, {{x, row.min.y}, {x + width, row.max.y}}, what)) act = does;
    x += width + px(8);
  };
  offer({"join links", "Heal", nullptr, 14, false, box.links_cut, {}, "Heal all links"}, FreeAct::join_links);
  offer({"restart", box.picker.action() == PickableAction::restart ? "Which one?" : "Restart", nullptr, 14, false, box.has_down_server, {}, "Restart"}, FreeAct::restart);
  const bool stalled = uses_tray(box) && is_stalled_on_tray(context.frame.observation);
  offer({"wait", "Wait", nullptr, 14, false, !stalled, {}, "Wait for the next event"}, FreeAct::wait);
  if (box.hints_left > 0) offer({"hint", "Hint", nullptr, 14, false, true, {}, "Show a hint"}, FreeAct::hint);
  else offer({"one way", tight ? "Solution" : "Show a solution", nullptr, 14, false, true, {}, "Show a solution"}, FreeAct::show_one_way);
  offer({"leave task", "Leave", nullptr, 14, false, true, {}, "Leave the task"}, FreeAct::leave);
  return act;
}

}  // namespace paxoscope::ui
