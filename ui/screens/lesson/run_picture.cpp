#include "ui/screens/lesson/run_picture.h"

#include "scenarios/builtin.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/shop_layout.h"
#include "ui/screens/lesson/state_picture.h"
#include "ui/screens/player/scene_painter.h"
#include "ui/views/cluster/shop_view.h"

namespace paxoscope::ui {

RunPicture::Kind RunPicture::kind(const Observation& seen) const {
  if (!scene.empty()) return Kind::story;
  if (!sides.looks.empty()) return Kind::comparison;
  if (fits_shop && uses_shop_view(scenario, seen)) return Kind::shop;
  return has_focus_view(seen, focus.focus) ? Kind::focus : Kind::logs;
}

Rect wide_picture_area(const Rect& view, float head, const LessonLayout& layout, LessonForm form,
                       bool is_story) {
  const float above = is_story ? 4 : form == LessonForm::lecture ? 0 : form == LessonForm::phone ? 6 : 8;
  const float below = is_story ? 6 : is_compact(form) ? 4 : 0;
  return {{view.min.x, head + px(above)}, {view.max.x, layout.foot.min.y - px(below)}};
}

float lecture_option_row(bool is_story) {
  return px(is_story ? 60 : 54);
}

Rect draw_run_picture(Context& context, const Rect& view, float head, const LessonLayout& layout,
                      RunPicture& picture, LessonLook& look, const PictureCompanion& companion) {
  switch (picture.kind(look.seen)) {
    case RunPicture::Kind::story:
      look.picked = draw_scene(context, layout.stage, picture.scene, {.aim = look.aim, .tells_sides = false});
      look.scrolling = layout.stage;
      break;
    case RunPicture::Kind::comparison:
      draw_lesson_sides(context, layout.stage, picture.sides, look, true, companion.reserve);
      break;
    case RunPicture::Kind::shop:
      return draw_shop_lesson(context, view, head, {companion.height, companion.is_task, companion.is_hook},
                              look);
    case RunPicture::Kind::focus:
      return draw_focused_picture(context, {{view.min.x, head + px(8)}, {view.max.x, layout.legend.min.y}},
                                  look.form == LessonForm::phone ? layout.side.height() : companion.height,
                                  picture.focus, look);
    case RunPicture::Kind::logs:
      if (layout.stage.width() > 0) draw_lesson_stage(context, layout.stage, look);
      if (companion.shows_disks)
        draw_memory_and_disk(context, layout.logs, look);
      else if (layout.logs.width() > 0)
        (find_builtin(picture.scenario.id) != nullptr ? draw_lesson_logs : draw_lesson_state)(
            context, layout.logs, look);
      break;
  }
  return layout.side;
}

}  // namespace paxoscope::ui
