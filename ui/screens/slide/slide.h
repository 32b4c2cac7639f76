// A 16:9 picture with a title, a caption and a legend, drawn as SVG.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "ui/kit/view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

struct SlideStyle {
  bool captions = true;  ///< Shows the title and the caption.
  ThemeName theme = ThemeName::light;
  std::optional<std::string> title = {};  ///< Replaces the figure's own title.
};

/// Replaces the screen's theme, form factor and pointer for as long as it exists.
class SlideEnvironment {
 public:
  explicit SlideEnvironment(ThemeName theme);
  SlideEnvironment(const SlideEnvironment&) = delete;
  SlideEnvironment& operator=(const SlideEnvironment&) = delete;
  ~SlideEnvironment();

 private:
  ThemeName theme_;
  bool phone_;
  ImVec2 pointer_;
};

struct Slide {
  /// The width of the layout in CSS pixels. A narrower layout makes the views' text larger on the slide.
  float width = 800;
  std::string title;
  std::string caption;    ///< May contain **bold** and `code`.
  int caption_lines = 1;  ///< The room reserved for it, so that the picture stays in place in an animation.
  std::string footnote;   ///< Stands at the right end of the legend's row.
  /// Draws the picture into an area, and returns the symbols that the legend should explain.
  std::function<SymbolSet(Context&, const Rect&)> draw;
};

/// Returns "Raft", or "Raft without" and the disabled rule, so that a figure does not blame the protocol.
std::string protocol_on_slide(const Frame& frame);

/// Returns the slide as an SVG document. It depends on neither the pointer nor the screen's theme.
std::string slide_svg(const Frame& frame, const Slide& slide, const SlideStyle& style);

}  // namespace paxoscope::ui
