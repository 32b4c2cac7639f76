// The screen of a lesson that compares two runs, in a lecture or on a phone. The two clusters get their space
// first, and text, answers and buttons fit around them.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <string>

#include "ui/screens/lesson/parts.h"
#include "ui/screens/lesson/sides.h"

namespace paxoscope::ui {

struct BareComparison {
  std::string title;  ///< The open question, or else the step's title.
  std::string caption;
  std::array<SideName, 2> names;
  std::array<LessonLook*, 2> looks;
  FootLook foot;
  Asked* asked = nullptr;  ///< Null if no answers are shown.
  /// On a phone: draws how the student's answer was judged, given the middle of its left edge. May be empty.
  std::function<void(ImVec2)> verdict = {};
  std::string because = {};  ///< On a phone: why that answer was wrong.
};

struct BarePress {
  std::optional<size_t> option;
  FootPress foot = FootPress::none;
  Rect bar;  ///< On a phone: where the caller draws the lesson's bar.
};

/// Returns the sizes that the looks of a bare comparison must have.
const LessonSizes& bare_comparison_sizes(LessonForm form);
BarePress draw_bare_comparison(Context& context, const Rect& view, const BareComparison& shown, Terms& terms);

}  // namespace paxoscope::ui
