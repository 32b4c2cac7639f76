#include "ui/app/slides/cluster_slide.h"

#include <algorithm>
#include <cmath>

namespace paxoscope::ui {

void draw_cluster_beside_logs(Context& context, const Rect& area, LessonLook& look) {
  const float split = std::round(area.min.x + area.width() * 0.58f);
  Frame frame = frame_of(context, look);
  frame.hidden = context.frame.hidden;
  Context of_look = context.with(frame);
  look.drawn = draw_cluster(of_look, {area.min, {split, area.max.y}}, cluster_style_of(look)).symbols;

  const LessonSizes& sizes = look.sizes;
  const float row = one_value(look.seen) ? 56 : sizes.pitch.y;
  const float height = std::min(
      px(sizes.header + row * static_cast<float>(look.seen.servers.size()) + sizes.count), area.height());
  const float top = std::round(area.middle().y - height / 2);
  draw_lesson_logs(context, {{split + px(8), top}, {area.max.x, top + height}}, look);
}

}  // namespace paxoscope::ui
