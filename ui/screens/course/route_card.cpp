#include "ui/screens/course/route_card.h"

#include <string>
#include <vector>

#include "base/quantity.h"
#include "base/text.h"
#include "scenarios/builtin.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/screens/course/topic_cards.h"

namespace paxoscope::ui {
namespace {

/// One numbered line of a route: a lesson, or the practice that ends it.
struct RouteStop {
  std::string title;
  Command command;
  unsigned minutes = 0;
  bool completed = false;
  Rect rect = {};
};

std::vector<RouteStop> stops_of_route(const RevisionRoute& route, const Progress& progress, double now_s) {
  std::vector<RouteStop> stops;
  for (const std::string_view id : route.lessons) {
    const BuiltinScenario* lesson = find_builtin(id);
    PAXO_ASSERT(lesson != nullptr);
    stops.push_back(
        {lesson->title, continue_lesson(lesson->id, progress), lesson->minutes, progress.has(id)});
  }
  stops.push_back({"Practice questions", practise_lessons(route.lessons, now_s)});
  return stops;
}

/// Draws a stop's title in a row that starts at `at`, and returns the row's height. If `list` is null, it
/// only measures.
float route_stop_title(Canvas* list, ImVec2 at, float width, const RouteStop& stop) {
  const float padding = control_height() - px(18);
  return padding + wrapped_text(list, {at.x + px(28), at.y + padding / 2}, width - px(56),
                                {Font::regular, 13, 18, ink.text}, stop.title);
}

void draw_route_stop(Context& context, PageScroll& scroll, const RouteStop& stop, size_t number) {
  const Rect& rect = stop.rect;
  const float first_line = rect.min.y + control_height() / 2;
  if (hovered(rect)) canvas().AddRectFilled(rect.min, rect.max, ink.bg3, px(6));
  text({rect.min.x + px(8), first_line}, Font::semibold, 13, ink.accent, concat(number));
  route_stop_title(&canvas(), rect.min, rect.width(), stop);
  if (stop.completed)
    text(canvas(), {rect.max.x - px(14), first_line}, Align::centre, Font::icon, 12, ink.ok, icon::check);
  const std::string key = concat("route stop ", number);
  if (hot_area(context, key, rect, concat(number, ". ", stop.title), stop.completed ? "completed" : ""))
    context.commands.push_back(stop.command);
  scroll.follow_focus(context, key, rect);
}

}  // namespace

float draw_route_card(Context& context, PageScroll& scroll, ImVec2 at, float width, const Progress& progress,
                      const RevisionRoute*& selected) {
  constexpr std::string_view kTitle = "Revision routes";
  std::vector<RouteStop> stops;
  std::string description = "The key lessons on one protocol.";
  if (selected != nullptr) {
    stops = stops_of_route(*selected, progress, context.frame.now_s);
    unsigned minutes = 0;
    for (const RouteStop& stop : stops) minutes += stop.minutes;
    description =
        concat(quantity(selected->lessons.size(), "lesson"), ", about ", quantity(minutes, "minute"), ".");
  }

  // Everything is placed first, because the card's background lies under it.
  const std::span<const RevisionRoute> routes = revision_routes();
  const float left = at.x + px(16), description_bottom = at.y + px(56);
  FlowLayout flow({left, description_bottom + px(10)}, width - px(32), control_height());
  std::vector<Rect> chips;
  chips.reserve(routes.size());
  for (const RevisionRoute& route : routes) chips.push_back(flow.place(route.protocol, phone() ? 28 : 18));
  float y = flow.bottom() + px(8);
  for (RouteStop& stop : stops) {
    stop.rect = {{at.x + px(8), y},
                 {at.x + width - px(8), y + route_stop_title(nullptr, {}, width - px(16), stop)}};
    y = stop.rect.max.y;
  }
  const Rect card{at, {at.x + width, y + px(8)}};

  rounded_rect(canvas(), card, px(8), ink.bg1, ink.line, px(1));
  text({left, at.y + px(23)}, Font::semibold, 16, ink.text, kTitle);
  text({left, at.y + px(47)}, Font::regular, 12, ink.text2, description);
  context.semantics.add("card routes", SemanticRole::heading, kTitle, description, at,
                        {card.max.x, description_bottom});
  for (size_t i = 0; i < routes.size(); ++i) {
    const RevisionRoute* route = &routes[i];
    const std::string key = concat("route ", i);
    if (button(context, key, chips[i], ButtonStyle::outline, concat("Revise ", route->protocol),
               route->protocol, nullptr, true, route == selected))
      selected = route == selected ? nullptr : route;
    scroll.follow_focus(context, key, chips[i]);
  }
  for (size_t i = 0; i < stops.size(); ++i) draw_route_stop(context, scroll, stops[i], i + 1);
  return card.max.y;
}

}  // namespace paxoscope::ui
