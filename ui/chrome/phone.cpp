#include "ui/chrome/phone.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

constexpr float kFinger = 44;

/// Back, play and forward around this middle.
void draw_buttons(Context& context, ImVec2 middle) {
  const bool playing = context.frame.playing;
  const auto place = [&](float left, float width) {
    return Rect{{middle.x + px(left), middle.y - px(kFinger / 2)}, {middle.x + px(left + width), middle.y + px(kFinger / 2)}};
  };
  if (button(context, "step back", place(-80, kFinger), ButtonStyle::outline, "Step back", "", icon::step_back))
    ask(context, cmd::StepBack{});
  if (button(context, "play", place(-28, 56), ButtonStyle::primary, playing ? "Pause" : "Play", "",
             playing ? icon::pause : icon::play))
    ask(context, play_or_pause(playing));
  if (button(context, "step", place(36, kFinger), ButtonStyle::outline, "Step forward", "", icon::step_forward))
    ask(context, cmd::Step{});
}

/// "128 / 342", smaller or without the total where there is less room.
void draw_event(Context& context, ImVec2 at, float room) {
  const std::string number = std::to_string(context.frame.observation.event.number);
  const std::string total = concat(" / ", context.frame.timeline.last_event);
  const bool wide = text_width(Font::mono, 14, number + total) <= room;
  const float size = wide ? 14 : 12;
  float x = at.x + text(at, Font::mono, size, ink.text, number);
  if (text_width(Font::mono, size, number + total) <= room)
    x += text({x, at.y}, Font::mono, size, ink.text2, total);
  context.semantics.add("event number", SemanticRole::text, "Event", number + total, {at.x, at.y - px(22)}, {x, at.y + px(22)});
}

void draw_time(Context& context, ImVec2 at) {
  const std::string time = time_label(context.frame.shown_us);
  const float width = text(canvas(), at, Align::right, Font::mono, 14, ink.text, time);
  context.semantics.add("time", SemanticRole::text, "Time", time, {at.x - width, at.y - px(22)}, {at.x, at.y + px(22)});
}

}  // namespace

void draw_phone_transport(Context& context, const Rect& area) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const bool one_row = area.height() < px(80);
  const float left = area.min.x + px(16), right = area.max.x - px(16);
  const float middle = one_row ? area.middle().y : area.max.y - px(34);
  const float buttons = one_row ? left + px(184) : std::round((left + right) / 2);
  draw_event(context, {left, middle}, buttons - px(88) - left);
  draw_buttons(context, {buttons, middle});
  draw_time(context, {right, middle});
  Rect strip{{left, area.min.y + px(15)}, {right, area.min.y + px(31)}};
  if (one_row) strip = {{buttons + px(104), middle - px(8)}, {right - px(96), middle + px(8)}};
  const float centre = strip.middle().y - (one_row ? 0 : px(1));
  if (strip.width() > px(40))
    draw_overview(context, strip, {{strip.min.x, centre - px(kFinger / 2)}, {strip.max.x, centre + px(kFinger / 2)}}, true);
}

void draw_phone_pages(Context& context, const Rect& area, PhoneView& view) {
  static constexpr const char* kShapes[] = {icon::sitemap, icon::columns, icon::hourglass, icon::lightbulb, icon::book, icon::pencil};
  const Observation& observation = context.frame.observation;
  const bool column = area.height() > area.width();
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  if (column)
    hairline(canvas(), {area.max.x - px(1), area.min.y}, {area.max.x - px(1), area.max.y}, ink.line);
  else
    hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  std::vector<PhonePage> pages = {PhonePage::stage, PhonePage::logs, PhonePage::futures, PhonePage::why};
  for (const PhonePage page : {PhonePage::algorithm, PhonePage::setup})
    if (first_panel(context.frame, page) != nullptr) pages.push_back(page);
  const float pitch = std::floor((column ? area.height() : area.width()) / static_cast<float>(pages.size()));
  for (const PhonePage& page : pages) {
    const auto i = static_cast<size_t>(page);
    const Panel* first = first_panel(context.frame, page);
    std::string name = first != nullptr ? name_of(*first, observation) : page == PhonePage::why ? "Why" : "Cluster";
    // In a simulation this page also holds Metrics, which nobody would look for under "Futures".
    if (page == PhonePage::futures && context.frame.run != nullptr) name = "Analysis";
    const float from = pitch * static_cast<float>(&page - pages.data());
    const Rect spot = column ? Rect{{area.min.x, area.min.y + from}, {area.max.x, area.min.y + from + pitch}}
                             : Rect{{area.min.x + from, area.min.y}, {area.min.x + from + pitch, area.max.y}};
    const bool selected = view.page == page;
    const ImVec2 middle{std::round(spot.middle().x), std::round(spot.middle().y)};
    text(canvas(), {middle.x, middle.y - px(11)}, Align::centre, Font::icon, 16, selected ? ink.accent : ink.text2, kShapes[i]);
    text(canvas(), {middle.x, middle.y + px(14)}, Align::centre, selected ? Font::semibold : Font::regular, 12,
         selected ? ink.text : ink.text2, name);
    const std::string count = first != nullptr && first->waiting != nullptr ? first->waiting(observation) : "";
    if (!count.empty()) {
      const float half = std::max(text_width(Font::regular, 11, count) / 2 + px(5), px(8));
      const ImVec2 badge{middle.x + px(8) + half, middle.y - px(18)};
      canvas().AddRectFilled({badge.x - half, badge.y - px(8)}, {badge.x + half, badge.y + px(8)}, ink.bg3, px(8));
      text(canvas(), badge, Align::centre, Font::regular, 11, ink.text, count);
    }
    if (selected && column) canvas().AddRectFilled(spot.min, {spot.min.x + px(3), spot.max.y}, ink.accent);
    if (selected && !column) canvas().AddRectFilled({middle.x - px(28), spot.min.y}, {middle.x + px(28), spot.min.y + px(3)}, ink.accent);
    if (!hot_area(context, concat("page ", name), spot, name,
                  count.empty() ? "" : count + " pending", SemanticRole::tab, selected))
      continue;
    view.page = page;
    context.animating = true;
    if (first == nullptr) continue;
    const bool seen = panels()[view.panels[i]].page == page && applies(panels()[view.panels[i]], context.frame);
    ask(context, cmd::ShowPanel{seen ? view.panels[i] : position_of(*first)});
  }
}

}  // namespace paxoscope::ui
