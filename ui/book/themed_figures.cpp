#include "ui/book/themed_figures.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "ui/kit/svg/svg.h"

namespace paxoscope::ui::book {
namespace {

std::string svg_in_theme(ThemeName theme, const Frame& frame, const Figure& figure,
                         const std::string& id_suffix, SvgColourHook hook) {
  const ThemeName before = ink.name;
  use_theme(theme);
  ink.bg0 = ink.bg1;  // The page's own background.
  std::string svg =
      figure_svg(frame, figure,
                 {.title = false, .legend = false, .id_suffix = id_suffix, .colour_hook = std::move(hook)});
  use_theme(before);
  return svg;
}

}  // namespace

std::string ThemedFigures::svg(const Frame& frame, const Figure& figure, const std::string& id_suffix) {
  std::vector<std::pair<std::string, ImU32>> dark;
  svg_in_theme(ThemeName::dark, frame, figure, id_suffix, [&](std::string_view property, ImU32 colour) {
    dark.emplace_back(property, colour);
    return std::string();
  });
  size_t next = 0;
  std::string svg = svg_in_theme(
      ThemeName::light, frame, figure, id_suffix, [&](std::string_view property, ImU32 /*colour*/) {
        consistent_ = consistent_ && next < dark.size() && dark[next].first == property;
        if (!consistent_) return std::string();
        const std::string colour = svg_colour(dark[next++].second),
                          shape_class = concat(property, "-", colour.substr(1));
        rules_.insert(concat(".", shape_class, "{", property, ":", colour, "}\n"));
        return concat(" class=\"", shape_class, "\"");
      });
  consistent_ = consistent_ && next == dark.size();
  return svg;
}

std::string ThemedFigures::style_sheet() const {
  std::string sheet = "@media screen and (prefers-color-scheme: dark) {\n";
  for (const std::string& rule : rules_) sheet += rule;
  return sheet + "}\n";
}

}  // namespace paxoscope::ui::book
