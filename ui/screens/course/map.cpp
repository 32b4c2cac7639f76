#include "ui/screens/course/map.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/screens/course/route_card.h"
#include "ui/screens/course/topic_cards.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

constexpr float kCourseCardGap = 14;
constexpr size_t kNotCompleted = std::size(kFilters) - 1;

size_t column_count(float width, float css_min_column) {
  return std::clamp<size_t>(static_cast<size_t>((width + px(kCourseCardGap)) / px(css_min_column + kCourseCardGap)), 1,
                            3);
}

}  // namespace

void CourseMap::open(CoursePage page) {
  page_ = page;
  scroll_.to_top();
}

Section CourseMap::section() const {
  if (page_ == CoursePage::experiments) return Section::lab;
  return page_ == CoursePage::practice ? Section::practice : Section::course;
}

void CourseMap::apply(const Command& command) {
  if (const auto* share = std::get_if<cmd::Share>(&command); share != nullptr && share->kind == ShareKind::progress_link)
    return shell_.share({ShareKind::progress_link, progress_link(shell_.progress)});
  PageScreen::apply(command);
}

void CourseMap::draw_page(Context& context, const Rect& area) {
  Progress& progress = shell_.progress;
  const uint32_t today = shell_.today;
  const Within within(context, area);
  scroll_.begin(context, area);
  const float width = std::min(area.width() - px(phone() ? 32 : 48), px(1680));
  const float left = std::round(area.middle().x - width / 2), top = scroll_.top(), gap = px(kCourseCardGap);
  float y = top + px(16);
  if (page_ == CoursePage::lessons) y = draw_lessons(context, {left, y}, width, progress, today);
  if (page_ != CoursePage::practice) {
    const float height = empty_lab_.height(width);
    empty_lab_.draw(context, {{left, y}, {left + width, y + height}}, scroll_);
    y += height + gap;
  }
  if (const std::vector<uint32_t> due = progress.due(today);
      page_ == CoursePage::practice && !due.empty())
    y += draw_due(context, {left, y}, width, area, due) + gap;
  if (page_ != CoursePage::experiments) y += draw_exam_offers(context, {left, y}, width, area) + gap;
  if (page_ != CoursePage::practice) y = draw_experiments(context, {left, y}, width, progress);
  scroll_.end(y + px(8) - top);
  scroll_.handle_keys(context);
}

std::vector<const BuiltinScenario*> CourseMap::entries(bool lessons, const Progress& progress) const {
  const size_t filter = page_ == CoursePage::lessons ? filter_ : 0;
  std::vector<const BuiltinScenario*> found;
  for (const BuiltinScenario& entry : all_builtins()) {
    const std::string_view id = entry.id;
    if ((entry.minutes != 0) != lessons || id == kEmptyLab || id == kReleasedEmptyLab) continue;
    const bool passes = filter == kNotCompleted ? lessons && !progress.has(entry.id)
                                                : filter == 0 || protocol_family(entry) == kFilters[filter].family;
    if (passes) found.push_back(&entry);
  }
  return found;
}

float CourseMap::draw_lessons(Context& context, ImVec2 at, float width, Progress& progress, uint32_t today) {
  const bool has_side_column = width >= px(1152);
  const float gap = px(kCourseCardGap),
              side = has_side_column ? std::clamp(width - px(992), px(256), px(400)) : width;
  const float main = has_side_column ? width - side - gap : width;
  float y = draw_header(context, at, main, progress) + gap;
  const float filters_bottom = has_side_column ? draw_filters(context, {at.x + main + gap, at.y}, side)
                                               : draw_filters(context, {at.x, y}, main);
  if (!has_side_column) y = filters_bottom + gap;
  if (const std::vector<uint32_t> due = progress.due(today); !due.empty())
    y += draw_due(context, {at.x, y}, main, scroll_.area(), due) + gap;
  y = TopicCards(context, scroll_, progress, search_, toggled_topics_)
          .draw(entries(true, progress), {at.x, y}, main, column_count(main, 280));

  ImVec2 side_at = has_side_column ? ImVec2{at.x + main + gap, filters_bottom + gap} : ImVec2{at.x, y};
  side_at.y = draw_route_card(context, scroll_, side_at, side, progress, shell_.route) + gap;
  return std::max(y, side_cards_.draw(context, scroll_, side_at, side, progress));
}

float CourseMap::draw_header(Context& context, ImVec2 at, float width, const Progress& progress) {
  size_t lessons = 0, completed = 0;
  for (const BuiltinScenario& entry : all_builtins()) {
    lessons += entry.minutes != 0 ? 1 : 0;
    completed += entry.minutes != 0 && progress.has(entry.id) ? 1 : 0;
  }
  const std::string summary = concat(completed, " of ", lessons, " lessons completed");
  const float middle = at.y + px(16), bottom = at.y + px(32);
  float x = at.x + text({at.x, middle}, Font::semibold, 20, ink.text, "Course") + px(16);
  x += text({x, middle + px(2)}, Font::regular, 13, ink.text2, summary);
  context.semantics.add("course done", SemanticRole::heading, "Course", summary, at, {x, bottom});

  const BuiltinScenario* lesson = current_lesson(progress);
  if (lesson == nullptr) return bottom;
  const bool resumes = progress.left == lesson->id;
  const std::string label = concat(resumes ? "Continue: " : "Start: ", lesson->title);
  const TextStyle style{Font::semibold, 13, 18, ink.on_accent};
  const float padding = px(56),
              wanted = std::ceil(text_width(style.face, style.size, label)) + padding + px(2);
  const bool beside = x + px(16) + wanted <= at.x + width;
  const float button_width = beside ? wanted : width, top = beside ? at.y : bottom + px(8);
  const float label_height = wrapped_text(nullptr, {}, button_width - padding, style, label);
  const Rect rect{{at.x + width - button_width, top},
                  {at.x + width, top + label_height + control_height() - px(18)}};
  if (button(context, "onward", rect, ButtonStyle::primary, label, "", nullptr))
    context.commands.push_back(continue_lesson(lesson->id, progress));
  text(canvas(), {rect.min.x + px(22), rect.middle().y}, Align::centre, Font::icon, 12, ink.on_accent,
       icon::play);
  wrapped_text(&canvas(), {rect.min.x + px(38), rect.middle().y - label_height / 2}, button_width - padding,
               style, label);
  scroll_.follow_focus(context, "onward", rect);
  return rect.max.y;
}

float CourseMap::draw_filters(Context& context, ImVec2 at, float width) {
  FlowLayout flow(at, width, control_height());
  for (size_t i = 0; i < std::size(kFilters); ++i) {
    const std::string key = concat("filter ", kFilters[i].label);
    const Rect chip = flow.place(kFilters[i].label, phone() ? 28 : 24);
    if (button(context, key, chip, ButtonStyle::outline, concat("Show: ", kFilters[i].label), kFilters[i].label, nullptr,
               true, i == filter_))
      filter_ = i;
    scroll_.follow_focus(context, key, chip);
  }
  return flow.bottom();
}

float CourseMap::draw_experiments(Context& context, ImVec2 at, float width, const Progress& progress) {
  const std::vector<const BuiltinScenario*> experiments = entries(false, progress);
  if (experiments.empty()) return at.y;
  const std::string summary = concat(quantity(experiments.size(), "scenario"),
                                     " to explore in the lab");
  const float title = text({at.x, at.y + px(20)}, Font::semibold, 20, ink.text, "Experiments");
  const float summary_left = at.x + title + px(16);
  const float bottom = at.y + px(24) +
                       wrapped_text(&canvas(), {summary_left, at.y + px(12)}, at.x + width - summary_left,
                                    {Font::regular, 13, 20, ink.text2}, summary);
  context.semantics.add("experiments", SemanticRole::heading, "Experiments", summary, at,
                        {at.x + width, bottom});
  return TopicCards(context, scroll_, progress, search_, toggled_topics_)
      .draw(experiments, {at.x, bottom}, width, column_count(width, 340));
}

}  // namespace paxoscope::ui
