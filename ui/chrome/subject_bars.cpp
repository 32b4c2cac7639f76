#include "ui/chrome/subject_bars.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/kit/bar_button.h"

namespace paxoscope::ui {
namespace {

constexpr char kSubjectMenu[] = "subject menu", kFollowStory[] = "Follow the story";

struct SubjectTab {
  const char* name;
  std::optional<Subject> subject;
};

std::vector<SubjectTab> subject_tabs(const SubjectCatalogue& catalogue) {
  std::vector<SubjectTab> tabs;
  for (const SubjectInfo& info : catalogue.subjects) tabs.push_back({info.name, info.subject});
  tabs.push_back({"Everything", std::nullopt});
  return tabs;
}

float follow_box_width() {
  return std::ceil(text_width(Font::regular, 14, kFollowStory)) + px(48);
}

void draw_follow_box(Context& context, const Rect& spot, bool follows) {
  const Rect box = around({spot.min.x + px(22), std::round(spot.middle().y)}, px(8), px(8));
  rounded_rect(canvas(), box, px(4), follows ? ink.accent : 0, follows ? ink.accent : ink.text2, px(1));
  if (follows) text(canvas(), box.middle(), Align::centre, Font::icon, 11, ink.bg0, icon::check);
  text({box.max.x + px(8), spot.middle().y}, Font::regular, 14, hovered(spot) ? ink.text : ink.text2,
       kFollowStory);
  if (hovered(spot))
    tooltip("Next opens the view of each step. Without this, it stops only at the open view's steps.");
  if (hot_area(context, "follow story", spot, kFollowStory, "", SemanticRole::toggle, follows ? 1 : 0))
    ask(context, cmd::FollowStory{!follows});
}

}  // namespace

void draw_subject_tabs(Context& context, const Rect& row, const SubjectTabs& view) {
  const std::vector<SubjectTab> tabs = subject_tabs(view.catalogue);
  const auto width_of = [](const SubjectTab& tab) {
    return std::ceil(text_width(Font::semibold, 16, tab.name)) + px(24);
  };
  float x = row.min.x + px(10), total = px(10) + (view.open ? follow_box_width() : 0);
  for (const SubjectTab& tab : tabs) total += width_of(tab);
  for (const SubjectTab& tab : tabs) {
    const bool is_open = tab.subject == view.open;
    if (total > row.width()) {
      const BarButton look{.word = tab.name,
                           .label = "View",
                           .value = tab.name,
                           .style = ButtonStyle::plain,
                           .opens_menu = true,
                           .bold = true};
      if (is_open &&
          bar_button(context, kSubjectMenu, {{x, row.min.y}, {x + bar_button_width(look), row.max.y}}, look))
        context.memory.of<std::optional<ImVec2>>(kSubjectMenu) = ImVec2{x, row.max.y};
      continue;
    }
    const Rect spot{{x, row.min.y}, {x + width_of(tab), row.max.y}};
    text(canvas(), spot.middle(), Align::centre, is_open ? Font::semibold : Font::regular, 16,
         is_open || hovered(spot) ? ink.text : ink.text2, tab.name);
    if (is_open) canvas().AddRectFilled({spot.min.x, spot.max.y - px(3)}, spot.max, ink.accent);
    if (hot_area(context, concat("subject ", tab.name), spot, concat("View: ", tab.name), "",
                 SemanticRole::tab, is_open ? 1 : 0))
      ask(context, cmd::ShowSubject{tab.subject});
    x = spot.max.x;
  }
  if (view.open && total <= row.width())
    draw_follow_box(context, {{x, row.min.y}, {x + follow_box_width(), row.max.y}}, view.follows_story);
}

void draw_subject_menu(Context& context, const Rect& whole, const SubjectTabs& view) {
  auto& place = context.memory.of<std::optional<ImVec2>>(kSubjectMenu);
  if (!place) return;
  const std::vector<SubjectTab> tabs = subject_tabs(view.catalogue);
  std::vector<MenuEntry> entries;
  entries.reserve(tabs.size() + 1);
  for (const SubjectTab& tab : tabs)
    entries.push_back({.label = tab.name, .checked = tab.subject == view.open});
  if (view.open)
    entries.push_back({.label = kFollowStory, .checked = view.follows_story, .separator_above = true});
  const int chosen = popup_menu(context, kSubjectMenu, *place, whole, "", entries, 208);
  if (chosen != kMenuOpen) place.reset();
  if (chosen == std::ssize(tabs))
    ask(context, cmd::FollowStory{!view.follows_story});
  else if (chosen >= 0)
    ask(context, cmd::ShowSubject{tabs[static_cast<size_t>(chosen)].subject});
}

void draw_story_strip(Context& context, const Rect& row, const StoryStrip& strip) {
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const float margin = px(phone() ? 12 : 22), gap = px(6), top = row.min.y + px(phone() ? 8 : 7);
  const std::string ahead = strip.steps_ahead != 0 ? quantity(strip.steps_ahead, "more step") : "";
  const float ahead_width = ahead.empty() ? 0 : std::ceil(text_width(Font::regular, 14, ahead)) + px(16);
  // A short story does not stretch, so that a step keeps its place while the next ones appear.
  const size_t places = std::max(strip.passed.size(), StoryStrip::kMaxItems - 1);
  const float pitch = std::floor((row.width() - 2 * margin - ahead_width + (ahead.empty() ? gap : 0)) /
                                 static_cast<float>(places));
  const float label_y = top + px(phone() ? 20 : 33);
  for (size_t i = 0; i < strip.passed.size(); ++i) {
    const StoryStrip::Item& item = strip.passed[i];
    const bool is_latest = i + 1 == strip.passed.size();
    const float x = row.min.x + margin + pitch * static_cast<float>(i);
    const Rect spot{{x, row.min.y}, {x + pitch - gap, row.max.y}};
    canvas().AddRectFilled({x, top}, {spot.max.x, top + px(4)}, mix(ink.bg0, ink.accent, 0.55f));
    if (is_latest)
      canvas().AddRectFilled({x, top}, {x + spot.width() * strip.read_share, top + px(4)}, ink.accent);
    const Font face = is_latest ? Font::semibold : Font::regular;
    const float room = phone() ? row.width() - 2 * margin - ahead_width - gap : spot.width() - px(4);
    if (!phone())
      elided_text({x, top + px(15)}, Font::regular, 12, item.is_action ? ink.accent : ink.text2, item.caption,
                  room);
    if (is_latest || !phone())
      elided_text({phone() ? row.min.x + margin : x, label_y}, face,
                  fitting_size(face, 15, 12, item.label, room), is_latest ? ink.text : ink.body, item.label,
                  room);
    if (hot_area(context, concat("story step ", i), spot, "Step: " + item.label,
                 concat(item.caption, item.caption.empty() ? "" : ", ", is_latest ? "latest" : "passed"))) {
      ask(context, cmd::ShowStoryStep{item.event});
      if (item.is_editable) ask(context, cmd::ShowExperiment{true, item.event});
    }
  }
  if (ahead.empty()) return;
  const float x = row.min.x + margin + pitch * static_cast<float>(phone() ? places : strip.passed.size());
  const Rect spot{{x, row.min.y}, {row.max.x - margin, row.max.y}};
  canvas().AddRectFilled({x, top}, {spot.max.x, top + px(4)}, ink.line2);
  text({x, label_y}, Font::regular, 14, ink.text2, ahead);
  context.semantics.add("steps ahead", SemanticRole::text, ahead, "", spot);
}

}  // namespace paxoscope::ui
