// Figures that follow the reader's theme without a script or an inline style.
#pragma once

#include <set>
#include <string>

#include "ui/views/figures/figure.h"

namespace paxoscope::ui::book {

/// Draws each figure in the light theme, and gives every shape a class that names its colour in the dark one.
class ThemedFigures {
 public:
  /// Returns an `<svg>` element. `id_suffix` must be unique in its page.
  std::string svg(const Frame& frame, const Figure& figure, const std::string& id_suffix);
  /// Returns false if a figure so far had other shapes in one theme than in the other, so that its colours
  /// are wrong.
  [[nodiscard]] bool are_consistent() const { return consistent_; }
  /// Returns the style sheet for all the figures so far.
  [[nodiscard]] std::string style_sheet() const;

 private:
  std::set<std::string> rules_;
  bool consistent_ = true;
};

}  // namespace paxoscope::ui::book
