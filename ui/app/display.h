// The theme and the scale in which the App draws.
#pragma once

#include <optional>

#include "ui/kit/geometry.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

class Display {
 public:
  /// Returns the device pixels per CSS pixel for `view`, outside presentations. The projector theme enlarges
  /// everything as far as there is room.
  [[nodiscard]] float scale_for(const Rect& view) const;
  /// Switches to the next theme. Presentations have their own, which is not remembered.
  void cycle_theme(bool presenting);
  /// Makes the theme current for this frame, for our own drawing and for ImGui's text fields.
  void apply_theme(bool presenting);

  float device_scale = 1;
  ThemeName theme = ThemeName::dark;
  std::optional<ThemeName> chosen_theme;  ///< Set once the user has overridden the system's theme.

 private:
  /// A projector washes out what a monitor can show, so presentations start with more contrast.
  ThemeName presentation_theme_ = ThemeName::projector;
  ThemeName styled_theme_ = ThemeName::dark;
  float styled_scale_ = 0;
};

}  // namespace paxoscope::ui
