#include "ui/screens/lab/server_picker.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/views/cluster/lab_picking.h"

namespace paxoscope::ui {
namespace {

constexpr float kPickerPromptWidth = 360, kPickerRow = 48, kPickerGap = 4;

/// Returns "A", "B (leader)" or "C (down)", because nothing else on the screen may say which is which.
std::string picker_word(const Observation& seen, const ServerView& server) {
  return concat(server_name(seen, server.id), server.status == ServerStatus::down ? " (down)"
                                              : server.role == Role::leader       ? " (leader)"
                                                                                  : "");
}

/// Places the buttons after the prompt, in as many rows as they need.
struct PickerRows {
  Rect area;
  ImVec2 next{area.min.x + px(16 + kPickerPromptWidth), area.min.y + px(kPickerGap)};

  Rect place(std::string_view word) {
    const float width = std::max(bar_button_width({.word = word}), px(44));
    if (next.x + width > area.max.x - px(8)) next = {area.min.x + px(16), next.y + px(kPickerRow)};
    const Rect rect{next, {next.x + width, next.y + px(kPickerRow - kPickerGap)}};
    next.x = rect.max.x + px(2 * kPickerGap);
    return rect;
  }
};

}  // namespace

float server_picker_height(const Context& context, float width) {
  if (!context.selection.picker.waits()) return 0;
  const Observation& seen = context.frame.observation;
  PickerRows rows{{{0, 0}, {width, 0}}};
  for (const ServerView& server : seen.servers) rows.place(picker_word(seen, server));
  return rows.next.y + px(kPickerRow);
}

void draw_server_picker(Context& context, const Rect& area) {
  const std::string prompt = context.selection.picker.prompt(context.frame.observation);
  if (prompt.empty()) return;
  canvas().AddRectFilled(area.min, area.max, mix(ink.bg1, ink.accent, 0.12f));
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.accent);
  const float width = std::min(px(kPickerPromptWidth - 8), area.width() - px(32));
  const float height = paragraph(nullptr, {}, width, 14, 16, 0, prompt);
  const ImVec2 corner{area.min.x + px(16), std::round(area.min.y + px(26) - height / 2)};
  paragraph(&canvas(), corner, width, 14, 16, ink.text, prompt);
  context.semantics.add("armed prompt", SemanticRole::text, prompt, "", corner,
                        {corner.x + width, corner.y + height});
  const Observation& seen = context.frame.observation;
  PickerRows rows{area};
  for (const ServerView& server : seen.servers) {
    const std::string word = picker_word(seen, server), label = "Server " + server_name(seen, server.id);
    if (bar_button(
            context, concat("pick ", server.id), rows.place(word),
            {.word = word,
             .label = label,
             .value = server.status == ServerStatus::down ? std::string_view("Down") : server.role_text,
             .style = ButtonStyle::filled,
             .selected = context.selection.picker.side().has(server.id),
             .toggles = context.selection.picker.action() == PickableAction::partition}))
      pick_server(context, server.id);
  }
}

}  // namespace paxoscope::ui
