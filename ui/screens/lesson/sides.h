// A lesson of two runs under one clock. Each side has its name, what its client was told, its cluster, and its
// logs where there is room.
#pragma once

#include <string>
#include <vector>

#include "ui/chrome/comparison_layout.h"
#include "ui/screens/lesson/look.h"
#include "ui/screens/player/side_names.h"

namespace paxoscope::ui {

/// Returns whether the clusters need all the space in this form. Each side's head then stands in its cluster's
/// corner, and there are no logs.
inline bool is_compact(LessonForm form) {
  return form == LessonForm::lecture || form == LessonForm::phone;
}
/// Returns the sizes of one side's parts.
const LessonSizes& side_sizes(LessonForm form);

struct LessonSides {
  LessonForm form = LessonForm::wide;
  SideNames names = {};
  std::vector<LessonLook> looks = {};  ///< Left and right; empty unless the lesson is a comparison.
  const Asked* question = nullptr;     ///< If one is open, compact sides hide whatever it is not about.
};

/// Draws both sides, and notes in `look` what was drawn and picked. A question may take `reserve` of the
/// height at another step.
void draw_lesson_sides(Context& context, const Rect& area, LessonSides& sides, LessonLook& look,
                       bool with_legends = true, float reserve = 0);
/// Draws one side's head and cluster, for a caller that has its own tables.
void draw_lesson_side(Context& context, const ComparisonLayout& layout, LessonSides& sides, size_t side);
/// Returns the one legend of a lecture's two sides, which have been drawn into `look`. It begins with the clock.
std::vector<LegendItem> lecture_legend(Context& context, const Rect& row, const LessonSides& sides,
                                       const LessonLook& look);

}  // namespace paxoscope::ui
