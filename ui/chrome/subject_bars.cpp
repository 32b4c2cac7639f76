#include "ui/chrome/subject_bars.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/text.h"
#include "ui/kit/bar_button.h"

namespace paxoscope::ui {
namespace {

constexpr char kSubjectMenu[] = "subject menu";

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

}  // namespace

void draw_subject_tabs(Context& context, const Rect& row, const SubjectCatalogue& catalogue,
                       std::optional<Subject> open) {
  const std::vector<SubjectTab> tabs = subject_tabs(catalogue);
  const auto width_of = [](const SubjectTab& tab) {
    return std::ceil(text_width(Font::semibold, 16, tab.name)) + px(24);
  };
  float x = row.min.x + px(10), total = px(10);
  for (const SubjectTab& tab : tabs) total += width_of(tab);
  for (const SubjectTab& tab : tabs) {
    const bool is_open = tab.subject == open;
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
}

void draw_subject_menu(Context& context, const Rect& view, const SubjectCatalogue& catalogue,
                       std::optional<Subject> open) {
  auto& place = context.memory.of<std::optional<ImVec2>>(kSubjectMenu);
  if (!place) return;
  const std::vector<SubjectTab> tabs = subject_tabs(catalogue);
  std::vector<MenuEntry> entries;
  entries.reserve(tabs.size());
  for (const SubjectTab& tab : tabs) entries.push_back({.label = tab.name, .checked = tab.subject == open});
  const int chosen = popup_menu(context, kSubjectMenu, *place, view, "", entries, 208);
  if (chosen != kMenuOpen) place.reset();
  if (chosen >= 0) ask(context, cmd::ShowSubject{tabs[static_cast<size_t>(chosen)].subject});
}

void draw_stage_strip(Context& context, const Rect& row, std::span<const StripItem> strip) {
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  if (strip.empty()) return;
  const float margin = px(phone() ? 12 : 22), gap = px(6), top = row.min.y + px(phone() ? 8 : 12);
  const float pitch = std::floor((row.width() - 2 * margin + gap) / static_cast<float>(strip.size()));
  for (size_t i = 0; i < strip.size(); ++i) {
    const StripItem& item = strip[i];
    const bool is_passed = item.event != 0,
               is_latest = is_passed && (i + 1 == strip.size() || strip[i + 1].event == 0);
    const float x = row.min.x + margin + pitch * static_cast<float>(i);
    const Rect spot{{x, row.min.y}, {x + pitch - gap, row.max.y}};
    canvas().AddRectFilled({x, top}, {spot.max.x, top + px(4)},
                           is_latest   ? ink.accent
                           : is_passed ? mix(ink.bg0, ink.accent, 0.55f)
                                       : ink.line2);
    const Font face = is_latest ? Font::semibold : Font::regular;
    const float room = phone() ? row.width() - 2 * margin : spot.width() - px(4);
    if (is_latest || !phone())
      elided_text({phone() ? row.min.x + margin : x + px(2), top + px(20)}, face,
                  fitting_size(face, 15, 12, item.label, room),
                  is_latest   ? ink.text
                  : is_passed ? ink.body
                              : ink.text2,
                  item.label, room);
    const std::string key = concat("stage ", i), label = concat("Stage ", i + 1, ": ", item.label);
    if (!is_passed)
      context.semantics.add(key, SemanticRole::text, label, "still to come", spot);
    else if (hot_area(context, key, spot, label, is_latest ? "latest" : "passed"))
      ask(context, cmd::SeekEvent{item.event});
  }
}

}  // namespace paxoscope::ui
