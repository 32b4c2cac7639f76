#include "ui/chrome/layout.h"

#include <algorithm>
#include <cmath>

namespace paxoscope::ui {
namespace {

constexpr float kNarrowBelow = 1200;
constexpr float kPhoneBelow = 768, kLowBelow = 480;
constexpr float kTightBelow = 760;
constexpr float kTallSideWidth = 400, kTallSideHeight = 840;
constexpr float kStrip = 64, kLessonStrip = 72, kRail = 40;

/// The size of a part in device pixels: as asked for where that is sensible, else as designed (all CSS pixels).
float choose(Layout& layout, const Arrangement& arrangement, Part part, float designed, float least, float most) {
  const int asked = arrangement.sizes[static_cast<size_t>(part)];
  Boundary& boundary = layout.boundaries[static_cast<size_t>(part)];
  boundary.least = static_cast<int>(std::ceil(std::min(least, designed)));
  boundary.most = std::min(std::max(static_cast<int>(std::max(most, designed)), boundary.least), kMostPart);
  if (asked <= 0) return boundary.size = static_cast<int>(designed), px(designed);
  boundary.size = std::clamp(asked, boundary.least, boundary.most);
  return px(static_cast<float>(boundary.size));
}

void set_line(Layout& layout, Part part, ImVec2 from, ImVec2 to, float far_edge) {
  Boundary& boundary = layout.boundaries[static_cast<size_t>(part)];
  boundary.from = from;
  boundary.to = to;
  boundary.far_edge = far_edge;
}

constexpr float kSide = 336, kSideLeast = 240, kSideMost = 640;
constexpr float kStageLeast = 160;  ///< what dividers leave of its height
constexpr float kTabsLeast = 120, kTabsUsual = 264, kWideTabsLeast = 400, kWideTabsMost = 480;
constexpr float kLeftColumn = 288, kClusterWidth = 560, kClusterLeastHeight = 240;

constexpr float kPhoneBar = 56, kPhoneTransport = 100, kPages = 68;

/// Where there is width but no height: pages at the left, stage and sheet side by side over one row of transport.
void lay_out_low_phone(Layout& layout, const Arrangement& arrangement) {
  const float width = layout.view.max.x, height = layout.view.max.y, top = px(48);
  layout.top_bar = {{0, 0}, {width, top}};
  layout.pages = {{0, top}, {px(kPages), height}};
  layout.transport = {{layout.pages.max.x, height - px(kPhoneBar)}, {width, height}};
  const Rect content{{layout.pages.max.x, top}, {width, layout.transport.min.y}};
  switch (arrangement.page) {
    case PhonePage::stage: {
      const float split = content.max.x - std::round(content.width() * 0.38f);
      layout.stage = {content.min, {split, content.max.y}};
      layout.sheet = {{split, top}, content.max};
      break;
    }
    case PhonePage::logs:
    case PhonePage::futures:
    case PhonePage::algorithm:
    case PhonePage::setup:
      layout.logs = {{content.min.x, top + px(4)}, content.max};
      break;
    case PhonePage::why:
      layout.inspector = content;
      break;
  }
}

void lay_out_phone(Layout& layout, const Arrangement& arrangement) {
  const float width = layout.view.max.x, height = layout.view.max.y, top = px(kPhoneBar);
  layout.top_bar = {{0, 0}, {width, top}};
  layout.pages = {{0, height - px(kPages)}, {width, height}};
  const float bottom = layout.pages.min.y, transport = px(kPhoneTransport);
  if (arrangement.page == PhonePage::stage) {
    // 330 of 620; a low phone keeps the servers apart rather than the sheet long.
    const float room = bottom - top - transport;
    const float stage = std::round(std::clamp(room * 330 / 620, std::min(px(240), room - px(120)), px(480)));
    layout.transport = {{0, top + stage}, {width, top + stage + transport}};
    if (arrangement.sheet < 1) layout.stage = {{0, top}, {width, top + stage}};
    const float down = layout.transport.max.y, up = top + px(8);
    layout.sheet = {{0, std::round(down + (up - down) * arrangement.sheet)}, {width, bottom}};
    if (arrangement.sheet >= 1) layout.transport = {};
    return;
  }
  layout.transport = {{0, bottom - transport}, {width, bottom}};
  const Rect content{{0, top}, {width, layout.transport.min.y}};
  if (arrangement.page == PhonePage::why) {
    layout.inspector = content;
    return;
  }
  // What is pressed in the row of views reaches four above it.
  layout.logs = {{0, top + px(4)}, content.max};
}

bool is_collapsed(Fold fold, bool lacks_room) { return fold == Fold::automatic ? lacks_room : fold == Fold::collapsed; }

/// Places the transport bar and the timeline at the foot. `tabs`: the height that the panel wants.
void place_timeline(Layout& layout, const Arrangement& arrangement, float rows, float tabs) {
  const float width = layout.view.max.x, height = layout.view.max.y;
  // Seven lanes and more move closer together, and all where the height is wanted above; the axis keeps its 24.
  const float roomy = rows <= 4 ? 28 : rows <= 6 ? 24 : std::max(14.0f, 144 / rows);
  const float lane = height < px(kTightBelow) ? std::min(roomy, 20.0f) : roomy;
  const float designed = 24 + lane * rows + 12, room = height / scale() - 48 - 48 - (layout.narrow ? kLessonStrip : 0);
  const bool resized = arrangement.sizes[static_cast<size_t>(Part::timeline)] > 0;
  // Pseudo-code needs the height of a low window more than the timeline does.
  const bool tall_side_panel = !layout.narrow && arrangement.side_width >= kTallSideWidth && height < px(kTallSideHeight);
  const bool lacks_room = arrangement.wide_panel || (tall_side_panel && !resized) || (!resized && room - designed - std::min(tabs, kTabsUsual) < kClusterHeight);
  float top = height;
  if (!is_collapsed(arrangement.folds.timeline, lacks_room)) {
    top -= choose(layout, arrangement, Part::timeline, designed, 24 + 12 * rows + 12, room - kStageLeast - kTabsLeast);
    layout.timeline = {{0, top}, {width, height}};
    set_line(layout, Part::timeline, {0, top - px(48)}, {width, top - px(48)}, height - px(48));
  }
  layout.transport = {{0, top - px(48)}, {width, top}};
}

/// Places the narration and the drawer of a narrow view, and returns what is left of `area`.
Rect place_strip_and_drawer(Layout& layout, const Arrangement& arrangement, Rect area) {
  const float width = area.max.x;
  layout.lesson = {area.min, {width, area.min.y + px(kLessonStrip)}};
  area.min.y = layout.lesson.max.y;
  if (!arrangement.drawer_open) return area;
  const float side = choose(layout, arrangement, Part::side, kSide, kSideLeast, std::min(width / scale() - 400, kSideMost));
  layout.inspector = layout.drawer = {{width - side, area.min.y}, area.max};
  set_line(layout, Part::side, layout.drawer.min, {layout.drawer.min.x, area.max.y}, width);
  // Where there is room the views beside it shrink instead of hiding below it.
  if (layout.drawer.min.x >= px(600)) area.max.x = layout.drawer.min.x;
  return area;
}

/// Places both columns, or their rails, and returns what is left of `area`.
Rect place_columns(Layout& layout, const Arrangement& arrangement, Rect area) {
  const float width = area.max.x, css_width = width / scale();
  const bool left_collapsed = is_collapsed(arrangement.folds.side, arrangement.wide_panel && css_width < 1400);
  const float left = left_collapsed ? kRail : std::max(arrangement.side_width, kLeftColumn);
  (left_collapsed ? layout.side_rail : layout.lesson) = {area.min, {px(left), area.max.y}};
  area.min.x = px(left);
  if (is_collapsed(arrangement.folds.inspector, css_width - left - kSide < kClusterWidth)) {
    layout.inspector_rail = {{width - px(kRail), area.min.y}, area.max};
    area.max.x = layout.inspector_rail.min.x;
    return area;
  }
  const float side = choose(layout, arrangement, Part::side, kSide, kSideLeast, std::min(css_width - left - 400, kSideMost));
  layout.inspector = {{width - side, area.min.y}, area.max};
  set_line(layout, Part::side, layout.inspector.min, {layout.inspector.min.x, area.max.y}, width);
  area.max.x = layout.inspector.min.x;
  return area;
}

/// Divides `area` between the cluster and the panel, which wants the height `wish`.
void place_cluster_and_panel(Layout& layout, const Arrangement& arrangement, const Rect& area, float wish) {
  const float room = area.height() / scale(), spare = room - kClusterHeight;
  const float designed = arrangement.wide_panel ? std::clamp(spare, std::min(kWideTabsLeast, room - kClusterLeastHeight), kWideTabsMost) : std::min(wish, spare);
  const float split = std::round(area.max.y - choose(layout, arrangement, Part::tabs, std::max(designed, kTabsLeast), kTabsLeast, room - kStageLeast));
  layout.stage = {area.min, {area.max.x, split}};
  layout.logs = {{area.min.x, split}, area.max};
  if (arrangement.wide_panel && !layout.narrow) {
    layout.logs.max.x = layout.view.max.x;
    Rect& column = layout.inspector.width() > 0 ? layout.inspector : layout.inspector_rail;
    column.max.y = layout.boundaries[static_cast<size_t>(Part::side)].to.y = split;
  }
  set_line(layout, Part::tabs, layout.logs.min, {layout.logs.max.x, split}, area.max.y);
  if (!arrangement.below_log || layout.stage.height() < px(kClusterHeight + kStrip)) return;
  layout.stage.max.y -= px(kStrip);
  layout.log_strip = {{area.min.x, layout.stage.max.y}, {area.max.x, split}};
}

}  // namespace

Layout lay_out(float width, float height, int servers, const Arrangement& arrangement) {
  Layout layout;
  layout.view = {{0, 0}, {width, height}};
  layout.narrow = width < px(kNarrowBelow);
  const bool low = height < px(kLowBelow) && width < px(1024);
  layout.phone = width < px(kPhoneBelow) || low;
  if (layout.phone) {
    low && width >= px(560) ? lay_out_low_phone(layout, arrangement) : lay_out_phone(layout, arrangement);
    return layout;
  }
  layout.lesson_strip = layout.narrow;
  layout.top_bar = {{0, 0}, {width, px(48)}};
  // Tabs 40, index row 28, a row of 32 per server, legend 36. The timeline must not come and go with the panel.
  const float rows = static_cast<float>(std::max(servers, 3));
  const auto tabs_height = [](float log_rows) { return 40 + 28 + 32 * log_rows + 36; };
  place_timeline(layout, arrangement, rows, tabs_height(rows));
  const Rect body{{0, layout.top_bar.max.y}, {width, layout.transport.min.y}};
  const Rect middle = layout.narrow ? place_strip_and_drawer(layout, arrangement, body) : place_columns(layout, arrangement, body);
  place_cluster_and_panel(layout, arrangement, middle, tabs_height(arrangement.below_log ? std::max(rows, 5.0f) : rows));
  return layout;
}

Layout lay_out_presenter(float width, float height, bool narration, bool panel) {
  Layout layout;
  layout.view = {{0, 0}, {width, height}};
  layout.narrow = layout.lesson_strip = true;
  layout.top_bar = {{0, 0}, {width, px(40)}};
  layout.transport = {{0, height - px(48)}, {width, height}};
  float top = layout.top_bar.max.y;
  if (narration) layout.lesson = {{0, top}, {width, top + px(kLessonStrip)}}, top = layout.lesson.max.y;
  const float split = panel ? std::round(width * 0.58f) : width;
  layout.stage = {{0, top}, {split, layout.transport.min.y}};
  if (panel) layout.logs = {{split, top}, {width, layout.transport.min.y}};
  return layout;
}

}  // namespace paxoscope::ui
