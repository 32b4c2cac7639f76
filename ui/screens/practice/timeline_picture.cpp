#include "ui/screens/practice/timeline_picture.h"

#include <algorithm>
#include <cmath>

#include "ui/views/subjects/election/suspicion_view.h"
#include "ui/views/timeline/clocks/clock_picture.h"

namespace paxoscope::ui {

void draw_timeline_picture(Context& context, const Rect& area, const LessonLook& look,
                           const exam::Question& question) {
  const Frame frame = frame_of(context, look);
  Context of_look = context.with(frame);
  const bool roomy = area.width() >= px(540) && area.height() >= px(300);
  const float zoom = roomy ? 7.0f / 6 : 1;
  const auto centred = [&](float height) {
    const float spare = std::floor(std::max(0.0f, area.height() - height) / 2);
    return Rect{{area.min.x + px(roomy ? 40 : 12), area.min.y + spare},
                {area.max.x - px(12), area.max.y - spare}};
  };
  if (question.kind == exam::kLogicalClocksKind) {
    const StepFocus focus{.view = look.hides ? StepView::events : exam::explaining_view(question)};
    return draw_clock_picture(of_look, centred(clock_picture_height(look.seen, zoom)), focus, zoom,
                              !look.hides);
  }
  // The measurements are of the strong properties, so they would mislead in a question on the weak ones.
  const SuspicionStyle style{.zoom = zoom, .measures = false};
  draw_suspicion_view(of_look, centred(suspicion_view_height(look.seen, style)), style);
}

}  // namespace paxoscope::ui
