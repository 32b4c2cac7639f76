#include "ui/screens/lesson/traitor_tools.h"

#include <algorithm>
#include <cmath>

#include "base/address.h"
#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "ui/views/tools/traitor/tray_view.h"

namespace paxoscope::ui {
namespace {

uint32_t uses_left(const ToolBox& box, ToolKind kind) {
  const auto tool = std::find_if(box.tools.begin(), box.tools.end(),
                                 [&](const LessonPlay::ToolLeft& one) { return one.kind == kind; });
  return tool == box.tools.end() ? 0 : tool->left;
}

/// Draws the number of lies that are left and, while the student may recruit a server, a button for each.
void draw_lie_budget(Context& context, const Rect& row, const LessonLook& look, const ToolBox& box,
                     std::vector<Action>& actions) {
  const std::string budget = quantity(uses_left(box, ToolKind::lie), "lie left", "lies left");
  const float width = text({row.min.x, row.middle().y}, Font::semibold, 14, ink.text, budget);
  context.semantics.add("lies left", SemanticRole::text, budget, "", row.min, {row.min.x + width, row.max.y});
  if (uses_left(box, ToolKind::recruit) == 0) return;

  std::vector<ServerId> correct;
  for (const ServerView& server : look.seen.servers)
    if (!is_twin(server.id) && !contains(look.seen.byzantine.played, server.id)) correct.push_back(server.id);
  const float pitch = row.height() + px(6);
  float x = row.max.x + px(6) - pitch * static_cast<float>(correct.size());
  text(canvas(), {x - px(10), row.middle().y}, Align::right, Font::regular, 14, ink.text2, "Recruit");
  for (const ServerId id : correct) {
    const std::string name = server_name(look.seen, id);
    const std::string key = concat("recruit ", server_label(id));
    const std::string label = concat("Recruit ", name);
    if (big_button(context, {{x, row.min.y}, {x + row.height(), row.max.y}},
                   {.key = key, .word = name, .css_size = name.size() > 2 ? 11.0f : 14.0f, .label = label}))
      actions.push_back({.kind = ActionKind::play_as, .a = id, .amount = 1});
    x += pitch;
  }
}

}  // namespace

bool uses_tray(const ToolBox& box) {
  return std::find_if(box.tools.begin(), box.tools.end(), [&](const LessonPlay::ToolLeft& one) {
           return one.kind == ToolKind::lie;
         }) != box.tools.end();
}

std::string tray_instruction(const Observation& seen) {
  std::string waiting;
  std::string note;
  size_t groups = 0;
  for (const TrayGroup& group : group_tray(seen.byzantine)) {
    if (group.count(TrayState::waiting) == 0) continue;
    // A list of two is enough to make the student look further down in the tray.
    if (++groups <= 2)
      append_item(waiting, " and ", server_name(seen, group.first().from), "'s ", group.first().name);
    for (const TrayEntry* entry : group.rows) {
      if (entry->state != TrayState::waiting) continue;
      if (is_client(entry->to))
        note = concat(" ", server_name(seen, entry->to), " is a client.");
      else if (note.empty() && contains(seen.byzantine.played, entry->to))
        note = concat(" **", server_name(seen, entry->to),
                      "** is yours, but it still needs messages to move on.");
    }
  }
  if (groups == 0) return "Now let it run. It pauses whenever you have a new message to send.";
  return concat("Waiting for your choice: ", waiting, groups > 2 ? ", among others" : "", ".", note);
}

const char* retry_advice(const Observation& seen) {
  for (const TrayEntry& entry : seen.byzantine.tray)
    if (entry.state == TrayState::withheld) return "Send what you withheld, undo a move or start over.";
  return "Undo a move or start over.";
}

std::string traitor_tally(const std::vector<JournalEntry>& journal) {
  size_t lies = 0;
  size_t recruits = 0;
  for (const JournalEntry& entry : journal) {
    lies += tool_of(entry.action) == ToolKind::lie ? 1 : 0;
    recruits += tool_of(entry.action) == ToolKind::recruit ? 1 : 0;
  }
  return concat(quantity(lies, "lie"), recruits > 0 ? " and " + quantity(recruits, "accomplice") : "");
}

void show_as_scripted(Observation& seen) {
  seen.byzantine.played = 0;
  withhold_waiting_messages(seen);
}

void withhold_waiting_messages(Observation& seen) {
  for (TrayEntry& entry : seen.byzantine.tray)
    if (entry.state == TrayState::waiting) entry.state = TrayState::withheld;
  for (MessageView& message : seen.messages)
    if (message.tray == TrayState::waiting) message.tray = TrayState::withheld;
}

TraitorLayout lay_out_traitor_task(LessonForm form, const Rect& body) {
  if (form == LessonForm::phone) {
    // The certificates need this much height, and the tray takes the rest.
    const float split = body.min.y + std::min(px(140), std::round(body.height() * 0.3f));
    return {{body.min, {body.max.x, split - px(4)}}, {{body.min.x, split}, body.max}};
  }
  const float right = body.max.x - px(form == LessonForm::small ? 12 : 32);
  const float left = right - std::clamp(std::round(body.width() * 0.36f), px(340), px(480));
  return {{body.min, {left - px(8), body.max.y}}, {{left, body.min.y}, {right, body.max.y}}};
}

TraitorMoves draw_traitor_tools(Context& context, const Rect& area, const LessonLook& look,
                                const ToolBox& box) {
  const bool on_phone = look.form == LessonForm::phone;
  const float margin = px(on_phone ? 16 : 12);
  const float row = px(on_phone ? 44 : 36);
  const float gap = px(on_phone ? 4 : 10);
  if (!on_phone) rounded_rect(canvas(), area, px(12), ink.bg1, ink.line, px(1));
  const Rect budget{{area.min.x + margin, area.min.y + gap}, {area.max.x - margin, area.min.y + gap + row}};
  const Rect buttons{{area.min.x + margin, area.max.y - gap - row}, {area.max.x - margin, area.max.y - gap}};

  TraitorMoves moves;
  draw_lie_budget(context, budget, look, box, moves.actions);
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const Rect tray{{area.min.x, budget.max.y + px(4)}, {area.max.x, buttons.min.y - px(4)}};
  const std::vector<Action> chosen =
      draw_tray(of_look, tray, {.heading = false, .twins = false, .stop_playing = false});
  moves.actions.insert(moves.actions.end(), chosen.begin(), chosen.end());
  moves.free_act = draw_free_acts(of_look, buttons, box, true);
  return moves;
}

}  // namespace paxoscope::ui
