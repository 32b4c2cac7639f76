#include "ui/chrome/layout.h"

#include <doctest/doctest.h>

#include <initializer_list>

namespace paxoscope::ui {
namespace {

void check_rect(const Rect& rect, float left, float top, float right, float bottom) {
  CHECK(rect.min.x == left);
  CHECK(rect.min.y == top);
  CHECK(rect.max.x == right);
  CHECK(rect.max.y == bottom);
}

TEST_CASE("1440 x 900 is the picture of the design") {
  set_scale(1);
  const Layout layout = lay_out(1440, 900, 5);
  check_rect(layout.top_bar, 0, 0, 1440, 48);
  check_rect(layout.lesson, 0, 48, 288, 696);
  check_rect(layout.stage, 288, 48, 1104, 432);
  check_rect(layout.logs, 288, 432, 1104, 696);
  check_rect(layout.inspector, 1104, 48, 1440, 696);
  check_rect(layout.transport, 0, 696, 1440, 744);
  check_rect(layout.timeline, 0, 744, 1440, 900);
}

TEST_CASE("twice the pixels, the same places") {
  set_scale(2);
  const Layout layout = lay_out(2880, 1800, 5);
  check_rect(layout.stage, 576, 96, 2208, 864);
  check_rect(layout.timeline, 0, 1488, 2880, 1800);
  set_scale(1);
}

TEST_CASE("extra width and height go to the stage") {
  set_scale(1);
  const Layout small = lay_out(1440, 900, 5), large = lay_out(2560, 1440, 5);
  CHECK(large.logs.height() == small.logs.height());
  CHECK(large.stage.height() == small.stage.height() + 540);
  CHECK(large.stage.width() == small.stage.width() + 1120);
}

TEST_CASE("parts tile the view without gaps or overlaps") {
  set_scale(1);
  for (float width : {1024.0f, 1199.0f, 1200.0f, 1440.0f, 1920.0f, 2560.0f}) {
    for (float height : {640.0f, 768.0f, 900.0f, 1440.0f}) {
      for (int servers : {3, 5, 7, 9}) {
        CAPTURE(width);
        CAPTURE(height);
        CAPTURE(servers);
        const Layout layout = lay_out(width, height, servers);
        CHECK(layout.stage.max.y == layout.logs.min.y);
        CHECK(layout.logs.max.y == layout.transport.min.y);
        CHECK(layout.transport.max.y == height - layout.timeline.height());
        if (layout.timeline.height() > 0) CHECK(layout.timeline.max.y == height);
        CHECK(layout.stage.height() >= kClusterHeight);
        CHECK(layout.stage.width() >= 560);
        if (layout.narrow) {
          CHECK(layout.lesson.max.y == layout.stage.min.y);
          CHECK(layout.inspector.width() == 0);
        } else {
          CHECK(layout.lesson.max.x == layout.stage.min.x);
          CHECK(layout.stage.max.x == layout.inspector.min.x);
          CHECK(layout.inspector.max.y == layout.transport.min.y);
        }
      }
    }
  }
}

TEST_CASE("on a low screen the timeline collapses first, and opening it shrinks the panel, not the cluster") {
  set_scale(1);
  const Layout automatic = lay_out(1366, 768, 5);
  CHECK(automatic.timeline.height() == 0);
  CHECK(automatic.logs.height() == 264);
  CHECK(lay_out(1366, 768, 3).timeline.height() > 0);
  const Layout opened = lay_out(1366, 768, 5, {.folds = {.timeline = Fold::open}});
  CHECK(opened.timeline.height() > 0);
  CHECK(opened.stage.height() == kClusterHeight);
}

TEST_CASE("collapsed parts give their space to the cluster") {
  set_scale(1);
  const Layout layout = lay_out(1440, 900, 5, {.folds = {Fold::collapsed, Fold::collapsed, Fold::collapsed}});
  check_rect(layout.side_rail, 0, 48, 40, 852);
  check_rect(layout.stage, 40, 48, 1400, 588);
  check_rect(layout.inspector_rail, 1400, 48, 1440, 852);
}

TEST_CASE("a wide panel spans the inspector's column and collapses the timeline") {
  set_scale(1);
  const Layout layout = lay_out(1440, 900, 5, {.wide_panel = true});
  CHECK(layout.logs.max.x == 1440);
  CHECK(layout.inspector.max.y == layout.logs.min.y);
  CHECK(layout.timeline.height() == 0);
  const Layout laptop = lay_out(1366, 768, 5, {.wide_panel = true});
  CHECK(laptop.lesson.width() == 0);
  CHECK(laptop.stage.height() >= 240);
}

TEST_CASE("a side panel widens the left column, and the inspector gives way before the cluster does") {
  set_scale(1);
  CHECK(lay_out(1366, 768, 5, {.side_width = 448}).lesson.width() == 448);
  CHECK(lay_out(1366, 768, 5, {.side_width = 448}).inspector.width() == 336);
  CHECK(lay_out(1200, 768, 5, {.side_width = 448}).stage.width() >= 560);
}

TEST_CASE("the drawer shows the inspector on narrow screens only when it is open") {
  set_scale(1);
  CHECK(lay_out(1024, 768, 5).drawer.width() == 0);
  const Layout open = lay_out(1024, 768, 5, {.drawer_open = true});
  CHECK(open.drawer.width() == 336);
  CHECK(open.inspector.width() == 336);
  CHECK(open.stage.max.x == open.drawer.min.x);
  CHECK(lay_out(1440, 900, 5, {.drawer_open = true}).drawer.width() == 0);
}

}  // namespace
}  // namespace paxoscope::ui
