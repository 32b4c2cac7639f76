#include "ui/views/tools/setup/presets.h"

#include <cmath>
#include <vector>

namespace paxoscope::ui {
namespace {

struct PresetCard {
  NetworkPreset preset;
  const char* name;
  float share;  ///< Of the row's width.
};
constexpr PresetCard kPresetCards[] = {{NetworkPreset::lan, "LAN", 0.21f},
                                       {NetworkPreset::three_regions, "Three regions", 0.37f},
                                       {NetworkPreset::chain, "Chain", 0.21f},
                                       {NetworkPreset::star, "Star", 0.21f}};

/// Returns the servers of a preset's picture, in CSS pixels from its centre.
std::vector<ImVec2> preset_points(NetworkPreset preset) {
  if (preset == NetworkPreset::lan) return {{0, -13}, {13, -4}, {8, 11}, {-8, 11}, {-13, -4}};
  if (preset == NetworkPreset::three_regions) return {{-17, -7}, {17, -7}, {0, 8}};
  if (preset == NetworkPreset::chain) return {{-20, -5}, {-10, 6}, {0, -5}, {10, 6}, {20, -5}};
  return {{0, 0}, {-13, -9}, {13, -9}, {13, 9}, {-13, 9}};
}

void draw_preset_picture(NetworkPreset preset, ImVec2 centre, ImU32 colour) {
  std::vector<ImVec2> points = preset_points(preset);
  for (ImVec2& point : points) point = along(centre, point, scale());
  for (size_t i = 0; i < points.size(); ++i) {
    for (size_t j = i + 1; j < points.size(); ++j) {
      const bool missing =
          (preset == NetworkPreset::chain && j != i + 1) || (preset == NetworkPreset::star && i != 0);
      if (!missing) canvas().AddLine(points[i], points[j], with_alpha(colour, 0.6f), px(1));
    }
  }
  const bool hollow = preset == NetworkPreset::three_regions;
  const float radius = px(hollow ? 6 : 3);
  for (const ImVec2 point : points)
    rounded_rect(canvas(), around(point, radius, radius), radius, hollow ? ink.bg0 : colour, colour, px(1));
}

}  // namespace

std::optional<NetworkPreset> choose_preset(Fields& fields, NetworkPreset current) {
  const Rect row = fields.row(px(62));
  const float gap = px(6), width = row.width() - 3 * gap;
  std::optional<NetworkPreset> chosen;
  float left = row.min.x;
  for (const PresetCard& card : kPresetCards) {
    const Rect rect{{std::round(left), row.min.y}, {std::round(left + width * card.share), row.max.y}};
    const bool selected = card.preset == current;
    const ImU32 fill = selected ? mix(ink.bg1, ink.accent, 0.2f) : hovered(rect) ? ink.bg2 : ink.bg0;
    rounded_rect(canvas(), rect, px(6), fill, selected ? ink.accent : ink.line2, px(selected ? 2 : 1));
    draw_preset_picture(card.preset, {rect.middle().x, rect.min.y + px(23)},
                        selected ? ink.accent : ink.text2);
    text(canvas(), {rect.middle().x, rect.max.y - px(13)}, Align::centre,
         selected ? Font::semibold : Font::regular, 12, selected ? ink.text : ink.text2, card.name);
    if (fields.press(card.name, rect, "", SemanticRole::toggle, selected) && !selected) chosen = card.preset;
    left += width * card.share + gap;
  }
  return chosen;
}

bool choose_role_preset(Fields& fields) {
  constexpr char kLabel[] = "Use 2 proposers and 3 acceptors";
  const Rect rect = fields.row(px(phone() ? 44 : 28));
  rounded_rect(canvas(), rect, px(6), hovered(rect) ? ink.bg2 : ink.bg0, ink.line2, px(1));
  text(canvas(), rect.middle(), Align::centre, Font::semibold, 13, ink.text, kLabel);
  return fields.press(kLabel, rect);
}

}  // namespace paxoscope::ui
