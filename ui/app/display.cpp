#include "ui/app/display.h"

#include <algorithm>
#include <cmath>

namespace paxoscope::ui {

float Display::scale_for(const Rect& view) const {
  if (theme != ThemeName::projector) return device_scale;
  const float room = std::min(view.width() / 896, view.height() / 720) / device_scale;
  return std::min(device_scale * std::clamp(std::floor(room * 8) / 8, 1.0f, kProjectorScale), 4.0f);
}

void Display::cycle_theme(bool presenting) {
  if (presenting)
    presentation_theme_ = next_theme(presentation_theme_);
  else
    chosen_theme = theme = next_theme(theme);
}

void Display::apply_theme(bool presenting) {
  const ThemeName current = presenting ? presentation_theme_ : theme;
  use_theme(current);
  if (styled_scale_ == scale() && styled_theme_ == current) return;
  styled_scale_ = scale();
  styled_theme_ = current;
  ImGuiStyle& style = ImGui::GetStyle();
  style = ImGuiStyle();
  style.WindowRounding = style.PopupRounding = 8;
  style.FrameRounding = 6;
  style.FramePadding = {8, 7};
  style.WindowPadding = {12, 12};
  style.ScaleAllSizes(scale());
  style.WindowBorderSize = style.PopupBorderSize = style.FrameBorderSize = px(1);
  const auto set = [&](int which, ImU32 colour) {
    style.Colors[which] = ImGui::ColorConvertU32ToFloat4(colour);
  };
  set(ImGuiCol_Text, ink.text);
  set(ImGuiCol_TextDisabled, ink.text3);
  set(ImGuiCol_WindowBg, ink.bg2);
  set(ImGuiCol_PopupBg, ink.bg2);
  set(ImGuiCol_Border, ink.line2);
  for (int which : {ImGuiCol_FrameBg, ImGuiCol_FrameBgHovered, ImGuiCol_FrameBgActive}) set(which, ink.bg0);
  set(ImGuiCol_Button, ink.bg3);
  set(ImGuiCol_ButtonHovered, mix(ink.bg3, ink.text, 0.08f));
  set(ImGuiCol_ButtonActive, ink.line2);
  set(ImGuiCol_TextSelectedBg, with_alpha(ink.accent, 0.4f));
  set(ImGuiCol_NavHighlight, ink.accent);
  ImGui::GetIO().ConfigInputTextCursorBlink = false;
  ImGui::GetIO().MouseDoubleClickMaxDist = px(12);  // A finger is less exact than a mouse.
}

}  // namespace paxoscope::ui
