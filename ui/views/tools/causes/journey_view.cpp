#include "ui/views/tools/causes/journey_view.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/tools/causes/cause_cache.h"
#include "ui/views/tools/watch/watch_bar.h"
#include "view/difference.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

void draw_journey_step(Context& context, ScrollColumn& column, const JourneyStep& step, size_t number) {
  const std::string words = describe_journey_step(context.frame.causes->simulation(), step);
  const std::string when =
      concat("Event ", step.event, ", at ", time_label(context.frame.timeline.event_times_us[step.event]));
  const float left = column.left() + px(40), width = column.right() - px(12) - left;
  const Rect card = column.row(paragraph(nullptr, {}, width, 14, 20, 0, words) + px(30));
  column.space(6);
  const std::string key = concat("Journey step ", number);
  if (column.card(key, card, key, concat(words, ". ", when))) ask(context, cmd::SeekEvent{step.event});
  text(canvas(), {card.min.x + px(20), card.middle().y}, Align::centre, Font::semibold, 14, ink.text2,
       concat(number));
  paragraph(&canvas(), {left, card.min.y + px(5)}, width, 14, 20, ink.text, words);
  text({left, card.max.y - px(14)}, Font::regular, 12, ink.text2, when);
}

}  // namespace

void draw_journey(Context& context, const Rect& area) {
  const Observation& seen = context.frame.observation;
  Selection& selection = context.selection;
  if (server_of(seen, selection.entry_server) == nullptr) {
    const ServerView* selected = server_of(seen, selection.server);
    selection.entry_server = (selected != nullptr ? *selected : seen.servers.front()).id;
    selection.entry_index = std::max<LogIndex>(server_of(seen, selection.entry_server)->log_length, 1);
  }
  const ServerView& server = *server_of(seen, selection.entry_server);
  const LogIndex index = selection.entry_index;
  const LogCell* cell = cell_at(server, index);
  const std::string name = server_name(seen, server.id);
  const std::string title =
      concat(cell != nullptr ? cell->label + " at index " : "Index ", index, " of ", name, "'s log");

  const float size = px(phone() ? 44 : 28);
  Rect button{{area.max.x - px(12) - size, area.min.y + px(8)},
              {area.max.x - px(12), area.min.y + px(8) + size}};
  const auto press = [&](const char* label, const char* shape, bool enabled) {
    const bool pressed =
        bar_button(context, label, button, {.icon = shape, .label = label, .enabled = enabled});
    button = {{button.min.x - size - px(4), button.min.y}, {button.min.x - px(4), button.max.y}};
    context.animating |= pressed;
    return pressed;
  };
  if (press("Next server's log", icon::chevron_down, seen.servers.size() > 1))
    selection.entry_server = (&server == &seen.servers.back() ? seen.servers.front() : *(&server + 1)).id;
  if (press("Next entry", icon::angle_right, index < server.log_length)) ++selection.entry_index;
  if (press("Previous entry", icon::angle_left, index > 1)) --selection.entry_index;
  if (press("Watch this entry", icon::flag, can_watch(context.frame)))
    watch_value(context, server.id, concat("entry ", index));
  const Rect heading{{area.min.x + px(16), button.min.y}, button.max};
  elided_text({heading.min.x, heading.middle().y}, Font::semibold, 14, ink.text, title, heading.width());
  context.semantics.add("journey", SemanticRole::heading, "Selected entry", title, heading);

  const Rect body{{area.min.x, heading.max.y + px(8)}, area.max};
  const std::vector<JourneyStep>& steps = context.frame.causes->journey(server.id, index);
  if (steps.empty())
    return draw_nothing_yet(
        context, body, "No entry here",
        concat("Server ", name,
               " has no entry at this index now. Click an entry in a log, or step forward."));
  ScrollColumn column(context, "journey", body, {.left = 12, .right = 12, .bottom = 0});
  for (size_t i = 0; i < steps.size(); ++i) draw_journey_step(context, column, steps[i], i + 1);
}

float draw_journey_link(Context& context, const Rect& area, uint64_t attempt_id) {
  const ServerView* server = server_of(context.frame.observation, context.selection.entry_server);
  const LogCell* cell = server != nullptr ? cell_at(*server, context.selection.entry_index) : nullptr;
  if (context.frame.causes == nullptr || cell == nullptr || cell->attempt_id != attempt_id) return 0;
  const std::vector<JourneyStep>& steps = context.frame.causes->journey(server->id, cell->index);
  const auto arrival = std::find_if(steps.rbegin(), steps.rend(), [](const JourneyStep& step) {
    return step.kind != JourneyStep::Kind::decided;
  });
  if (arrival == steps.rend()) return 0;
  const std::string words = describe_journey_step(context.frame.causes->simulation(), *arrival) + ".";
  const std::string shown = words + " **Show its journey**";
  const float width = area.width() - px(32);
  const float height =
      std::max(paragraph(nullptr, {}, width, 13, 18, 0, shown) + px(12), px(phone() ? 44 : 0));
  const Rect row{{area.min.x, area.max.y - height}, area.max};
  canvas().AddRectFilled(row.min, row.max, hovered(row) ? ink.bg3 : ink.bg2);
  paragraph(&canvas(), {row.min.x + px(16), row.min.y + px(6)}, width, 13, 18, ink.body, shown);
  if (hot_area(context, "show journey", row, "Show the entry's journey", words))
    ask(context, cmd::ShowPanel{PanelId::journey});
  return height;
}

}  // namespace paxoscope::ui
