// The picture of a run, which a lesson, its figure and What if… choose alike.
#pragma once

#include <vector>

#include "ui/screens/lesson/sides.h"
#include "ui/screens/player/story_view.h"
#include "ui/views/subjects/focus/focus_view.h"

namespace paxoscope::ui {

struct RunPicture {
  enum class Kind : uint8_t { story, comparison, shop, focus, logs };

  const Scenario& scenario;
  FocusStyle focus = {};
  LessonSides sides = {};
  std::vector<const StoryView::Side*> scene = {};  ///< Empty unless the lesson was made from a story.
  bool fits_shop = true;  ///< False where the shop's servers would be too small to act on.

  [[nodiscard]] Kind kind(const Observation& seen) const;
};

/// What a lesson shows with the picture.
struct PictureCompanion {
  float height = 0;   ///< Of the options or the tools; 0 if there are none.
  float reserve = 0;  ///< How much more a question would take at another step.
  bool is_task = false;
  bool is_hook = false;
  bool shows_disks = false;
};

/// Returns the area of a story or a comparison, which take the whole width. `head` is where the text ends.
Rect wide_picture_area(const Rect& view, float head, const LessonLayout& layout, LessonForm form,
                       bool is_story);
/// Returns the height of a lecture's row of options under such a picture.
float lecture_option_row(bool is_story);

/// Draws the picture without its legend, and returns the area for the options or the tools. A story or a
/// comparison fills the layout's stage.
Rect draw_run_picture(Context& context, const Rect& view, float head, const LessonLayout& layout,
                      RunPicture& picture, LessonLook& look, const PictureCompanion& companion = {});

}  // namespace paxoscope::ui
