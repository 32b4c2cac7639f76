#include "ui/screens/assignment/goal_bar.h"

#include <cmath>
#include <string>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/bar_button.h"

namespace paxoscope::ui {
namespace {

// Each function that takes `free` draws at one of its ends, and removes the space that it has used.

void draw_goal_bar_exit(Context& context, Rect& free, bool returns_to_teacher) {
  if (returns_to_teacher) {
    const BarButton look{
        .word = phone() ? "" : "Teachers' page", .icon = icon::reply, .label = "Back to the teachers' page"};
    const Rect rect{free.min, {free.min.x + (phone() ? px(44) : bar_button_width(look)), free.max.y}};
    if (bar_button(context, "leave assignment", rect, look)) ask(context, cmd::LeaveScreen{});
    free.min.x = rect.max.x + px(phone() ? 6 : 12);
    return;
  }
  const Rect logo{free.min, {free.min.x + px(44), free.max.y}};
  draw_logo(logo.middle());
  if (!in_lms_package() && hot_area(context, "home", logo, "Home", "")) navigate(context, Section::home);
  free.min.x = logo.max.x + px(2);
}

void draw_goal_divider(float x, const Rect& row) {
  hairline(canvas(), {x, row.min.y + px(4)}, {x, row.max.y - px(4)}, ink.line2);
}

void draw_goal_status(Context& context, Rect& free, const StudentAttempt& attempt) {
  const assignment::GoalStatus& status = attempt.status();
  const char* verdict = status.reached ? "Goal reached" : "Not reached yet";
  const std::string limit = quantity(attempt.variant().assignment.max_moves, "move");
  const std::string moves = concat(status.used.moves, " of ", limit);
  const float middle = free.middle().y, right = free.max.x;
  ImVec2 mark{right - px(29), middle - px(9)};
  if (phone()) {
    text(canvas(), {mark.x, middle + px(11)}, Align::centre, Font::regular, 12, ink.text,
         quantity(status.used.moves, "move"));
    free.max.x -= px(62);
  } else {
    float x = right - px(14);
    x -= std::ceil(text(canvas(), {right, middle}, Align::right, Font::semibold, 14, ink.text, moves));
    draw_goal_divider(x, free);
    x -= px(14);
    x -= std::ceil(text(canvas(), {x, middle}, Align::right, status.reached ? Font::semibold : Font::regular,
                        14, status.reached ? ink.ok : ink.body, verdict));
    mark = {x - px(14), middle};
    free.max.x = mark.x - px(24);
  }
  if (status.reached)
    quorum_mark(canvas(), mark, 8, true);
  else
    canvas().AddCircle(mark, px(7), ink.text2, 0, line_width(1.5f));
  const Rect place{{free.max.x, free.min.y}, {right, free.max.y}};
  context.semantics.add("goal status", SemanticRole::text, "Status", concat(verdict, ", ", moves), place);
}

/// Draws the title and, if it fits, the goal or what has been achieved. The Task tool always has both.
void draw_goal_wording(Context& context, const Rect& box, const StudentAttempt& attempt) {
  const assignment::Variant& variant = attempt.variant();
  const std::string& sentence = attempt.status().reached ? attempt.status().sentence : variant.goal_text;
  if (hot_area(context, "goal", box, "Show the task", concat(variant.title, ". ", sentence)))
    ask(context, cmd::ShowPanel{PanelId::task});
  if (phone()) return draw_bar_title(box, variant.title, "", 0);
  const float middle = box.middle().y;
  text({box.min.x, middle}, Font::icon, 14, ink.accent, icon::flag);
  float left = box.min.x + px(24);
  left +=
      std::ceil(elided_text({left, middle}, Font::semibold, 16, ink.text, variant.title, box.max.x - left)) +
      px(16);
  const TextStyle style{Font::regular, 13, 17, ink.body};
  const float width = box.max.x - left;
  if (width < px(120)) return;
  if (const float height = wrapped_text(nullptr, {}, width, style, sentence); height <= px(36))
    wrapped_text(&canvas(), {left, std::round(middle - height / 2)}, width, style, sentence);
}

}  // namespace

bool draw_goal_bar(Context& context, const Rect& area, const GoalBar& bar) {
  canvas().AddRectFilled(area.min, area.max, mix(ink.bg1, ink.accent, 0.14f));
  hairline(canvas(), {area.min.x, area.max.y - px(1)}, {area.max.x, area.max.y - px(1)}, ink.line2);
  const float middle = std::round(area.middle().y), half = px(phone() ? 22 : 16);
  Rect free{{area.min.x + px(6), middle - half}, {area.max.x - px(phone() ? 6 : 16), middle + half}};
  draw_goal_bar_exit(context, free, bar.returns_to_teacher);
  if (bar.attempt == nullptr || area.width() >= px(1100)) {
    const ImVec2 corner = free.min;
    free.min.x +=
        std::ceil(elided_text({corner.x, middle}, Font::regular, 14, ink.text2, bar.caption, px(180)));
    context.semantics.add("goal caption", SemanticRole::heading, bar.caption, "",
                          Rect{corner, {free.min.x, free.max.y}});
    if (bar.attempt == nullptr) return false;
    draw_goal_divider(free.min.x + px(16), free);
    free.min.x += px(32);
  }
  const Rect hand_in{{free.max.x - px(phone() ? 72 : 96), free.min.y}, free.max};
  if (bar.offers_hand_in) free.max.x = hand_in.min.x - px(phone() ? 6 : 16);
  draw_goal_status(context, free, *bar.attempt);
  draw_goal_wording(context, free, *bar.attempt);
  return bar.offers_hand_in && bar_button(context, "hand in", hand_in,
                                          {.word = "Hand in", .style = ButtonStyle::primary, .bold = true});
}

}  // namespace paxoscope::ui
