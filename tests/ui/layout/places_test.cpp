// The places of the lab's parts, as lay_out() computes them.
#include <doctest/doctest.h>

#include <vector>

#include "ui/chrome/layout.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui::places_test {

Rect rect(float left, float top, float right, float bottom) {
  return {{left, top}, {right, bottom}};
}

/// Returns the parts that are shown. A phone's tool is a sheet over other parts, so it is left out.
std::vector<Rect> parts_of(const Layout& layout) {
  std::vector<Rect> parts = {layout.top_bar, layout.controls, layout.timeline, layout.scrubber};
  for (const RunLayout& run : {layout.run, layout.right_run})
    parts.insert(parts.end(), {run.step, run.cluster, run.logs});
  if (!layout.phone) parts.insert(parts.end(), {layout.tabs, layout.tool});
  std::erase_if(parts, [](const Rect& part) { return part.width() <= 0; });
  return parts;
}

TEST_CASE("places: 1440 x 900 has three columns above the timeline, at any pixel density") {
  for (const float k : {2.0f, 1.0f}) {
    set_scale(k);
    const Layout layout = lay_out(1440 * k, 900 * k);
    CHECK(layout.run.step == rect(0, 48 * k, 984 * k, 136 * k));
    CHECK(layout.run.cluster == rect(0, 136 * k, 480 * k, 616 * k));
    CHECK(layout.run.logs == rect(480 * k, 136 * k, 984 * k, 616 * k));
    CHECK(layout.tool_column() == rect(984 * k, 48 * k, 1440 * k, 616 * k));
    CHECK(layout.controls == rect(0, 616 * k, 1440 * k, 668 * k));
    CHECK(layout.timeline == rect(0, 668 * k, 1440 * k, 900 * k));
  }
}

TEST_CASE("places: below 868 high the timeline folds into a scrubber") {
  set_scale(1);
  const Layout small = lay_out(1280, 720), laptop = lay_out(1366, 768);
  CHECK(small.run.cluster == rect(0, 136, 456, 616));
  CHECK(small.run.logs.width() == 424);
  CHECK(small.tool.width() == 400);
  CHECK(small.scrubber == rect(0, 668, 1280, 720));
  CHECK(laptop.run.cluster.width() == 480);
  CHECK(laptop.run.logs.width() == 470);
  CHECK(laptop.tool.width() == 416);
  CHECK(lay_out(1366, 640).run.cluster.height() == 400);
  CHECK(lay_out(1440, 867).timeline_folded());
  CHECK_FALSE(lay_out(1440, 868).timeline_folded());
}

TEST_CASE("places: a larger window enlarges the cluster and the logs") {
  set_scale(1);
  const Layout large = lay_out(2560, 1440);
  CHECK(large.run.cluster == rect(0, 136, 800, 936));
  CHECK(large.run.logs.width() > 1200);
}

TEST_CASE("places: below 1200 wide, and in a comparison, the tool is under the controls") {
  set_scale(1);
  const Layout narrow = lay_out(1199, 800), comparison = lay_out(1280, 720, LayoutMode::comparison);
  CHECK(narrow.tabs.min.y == narrow.controls.max.y);
  CHECK(narrow.tool.width() == 1199);
  CHECK(lay_out(1200, 800).tool.max.y == lay_out(1200, 800).controls.min.y);
  CHECK(comparison.run.cluster == rect(0, 136, 320, 456));
  CHECK(comparison.right_run.cluster == rect(640, 136, 960, 456));
  CHECK(comparison.right_run.logs == rect(960, 136, 1280, 456));
  CHECK(comparison.tabs.min.y == comparison.controls.max.y);
  CHECK(comparison.tool.width() == 1280);
}

TEST_CASE("places: a phone has the sentence, the cluster, the logs and the controls below each other") {
  set_scale(1);
  const Layout layout = lay_out(390, 844);
  CHECK(layout.phone);
  CHECK(layout.run.step.min.y == layout.top_bar.max.y);
  CHECK(layout.run.cluster.min.y == layout.run.step.max.y);
  CHECK(layout.run.cluster.height() == 330);
  CHECK(layout.run.logs.min.y == layout.run.cluster.max.y);
  CHECK(layout.controls.max.y == 844);
  CHECK_FALSE(lay_out(768, 1024).phone);
  CHECK_FALSE(lay_out(1440, 460).phone);
}

TEST_CASE("places: the parts tile every view, and a tool covers neither the cluster nor the controls") {
  set_scale(1);
  const ImVec2 sizes[] = {{320, 568},  {360, 640},  {390, 844},  {430, 932},   {767, 1024}, {568, 320},
                          {844, 390},  {932, 430},  {768, 1024}, {1000, 608},  {1024, 640}, {1024, 768},
                          {1199, 900}, {1200, 640}, {1280, 720}, {1920, 1080}, {2560, 1440}};
  for (const ImVec2 size : sizes) {
    for (const LayoutMode mode : {LayoutMode::one_run, LayoutMode::comparison, LayoutMode::presenter,
                                  LayoutMode::presenter_with_tool}) {
      if (mode == LayoutMode::presenter_with_tool && size.x < 1024) continue;  // Its scale rules that out.
      CAPTURE(size.x);
      CAPTURE(static_cast<int>(mode));
      const Layout layout = lay_out(size.x, size.y, mode);
      const std::vector<Rect> parts = parts_of(layout);
      float area = 0;
      for (size_t i = 0; i < parts.size(); ++i) {
        CHECK(inside(parts[i], layout.view));
        CHECK(parts[i].height() >= 44);
        area += parts[i].width() * parts[i].height();
        for (size_t j = i + 1; j < parts.size(); ++j) CHECK_FALSE(overlap(parts[i], parts[j]));
      }
      CHECK(area == size.x * size.y);
      CHECK(layout.run.cluster.height() >= (layout.phone ? 136 : 240));
      CHECK_FALSE(overlap(layout.tool_column(), layout.run.cluster));
      CHECK_FALSE(overlap(layout.tool_column(), layout.controls));
      if (mode == LayoutMode::comparison) CHECK(layout.right_run.cluster.width() >= 280);
    }
  }
}

}  // namespace paxoscope::ui::places_test
