#include "ui/chrome/layout.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/theme.h"

namespace paxoscope::ui {
namespace {

// Sizes are in CSS pixels.
constexpr float kPhoneBelow = 768, kNarrowBelow = 1200, kLowBelow = 600, kFoldedBelow = 868;
constexpr float kTopBarHeight = 48, kStepHeight = 88, kTabsHeight = 44, kControlsHeight = 52,
                kScrubberHeight = 52;
constexpr float kStageHeight = 480, kMaxStageHeight = 800, kComparedCluster = 320;
constexpr float kPhoneTopBar = 56, kPhoneStep = 104, kPhoneControls = 60, kPhoneScrubber = 44;
constexpr float kSheetHeight = 164, kMinRunLogsHeight = 96, kPhoneComparedStep = 64;
constexpr float kSideToolsWidth = 456;

/// Cuts parts off the edges of a rectangle.
class Slicer {
 public:
  explicit Slicer(const Rect& area) : rest_(area) {}

  Rect top(float css) {
    const Rect part{rest_.min, {rest_.max.x, std::min(rest_.min.y + px(css), rest_.max.y)}};
    rest_.min.y = part.max.y;
    return part;
  }
  Rect bottom(float css) {
    const Rect part{{rest_.min.x, std::max(rest_.max.y - px(css), rest_.min.y)}, rest_.max};
    rest_.max.y = part.min.y;
    return part;
  }
  Rect left(float css) {
    const Rect part{rest_.min, {std::min(rest_.min.x + px(css), rest_.max.x), rest_.max.y}};
    rest_.min.x = part.max.x;
    return part;
  }
  Rect right(float css) {
    const Rect part{{std::max(rest_.max.x - px(css), rest_.min.x), rest_.min.y}, rest_.max};
    rest_.max.x = part.min.x;
    return part;
  }

  [[nodiscard]] const Rect& rest() const { return rest_; }
  [[nodiscard]] float width() const { return rest_.width() / scale(); }
  [[nodiscard]] float height() const { return rest_.height() / scale(); }

 private:
  Rect rest_;
};

/// Returns the value at `x` of the broken line through `points`, which is level beyond both ends.
float interpolate(float x, std::initializer_list<ImVec2> points) {
  ImVec2 previous = *points.begin();
  for (const ImVec2 point : points) {
    if (x <= previous.x) break;
    if (x < point.x) return std::round(lerp(previous, point, (x - previous.x) / (point.x - previous.x)).y);
    previous = point;
  }
  return previous.y;
}

bool is_side_by_side(const Slicer& scene) {
  constexpr float kMinWidth = 560;
  return scene.width() >= kMinWidth && scene.width() > scene.height();
}

void place_tool(Layout& layout, const Rect& area) {
  Slicer column(area);
  layout.tabs = column.top(kTabsHeight);
  layout.tool = column.rest();
}

/// Places the step above the cluster and the logs, which stand side by side.
RunLayout run_in_columns(const Rect& area, float cluster_width) {
  Slicer parts(area);
  const Rect step = parts.top(kStepHeight), cluster = parts.left(cluster_width);
  return {step, cluster, parts.rest()};
}

/// Places the step, the cluster and the logs below each other. Logs that would be too low are left out.
RunLayout run_in_rows(const Rect& area, float step_height, float cluster_height) {
  Slicer parts(area);
  const Rect step = parts.top(step_height);
  if (parts.height() < cluster_height + kMinRunLogsHeight) return {step, parts.rest(), {}};
  const Rect cluster = parts.top(cluster_height);
  return {step, cluster, parts.rest()};
}

/// Places both runs of a comparison. `cluster_width` and the heights are in CSS pixels.
void place_runs(Layout& layout, const Rect& area, bool is_stacked, float step, float logs = 0,
                float cluster_width = 0) {
  const SideShape side{px(step), logs < kMinRunLogsHeight ? 0 : px(logs)};
  const auto& [left, right] = layout.sides =
      lay_out_sides(area, {.is_stacked = is_stacked, .cluster_width = px(cluster_width), .sides = {side, side}});
  layout.run = {left.head, left.cluster, left.table};
  layout.right_run = {right.head, right.cluster, right.table};
}

void lay_out_three_columns(Layout& layout, Slicer body) {
  const float width = body.width(), height = layout.view.height() / scale();
  if (height < kFoldedBelow) {
    layout.scrubber = body.bottom(kScrubberHeight);
  } else {
    // In a large window the stage takes two thirds of the extra height.
    const float stage =
        std::clamp(std::min(kStageHeight + (height - 900) * 2 / 3, width / 3), kStageHeight, kMaxStageHeight);
    // The tabs take their room from the stage, which can spare it better than the timeline's lanes.
    const float tabs = layout.subject_tabs.height() / scale();
    layout.timeline = body.bottom(body.height() + tabs - kStepHeight - std::round(stage) - kControlsHeight);
  }
  layout.controls = body.bottom(kControlsHeight);
  place_tool(layout, body.right(interpolate(width, {{1280, 400}, {1366, 416}, {1440, 456}, {1920, 520}})));
  const float cluster = interpolate(width, {{1200, 416}, {1280, 456}, {1366, 480}, {1440, 480}, {2400, 800}});
  layout.run = run_in_columns(body.rest(), std::min(cluster, std::max(body.height() - kStepHeight, 480.0f)));
}

/// Places the controls, the tool and the scrubber in `body`, from the top.
void place_tool_under_controls(Layout& layout, Slicer body) {
  constexpr float kSharedRowFrom = 1100, kTabsWidth = 456;
  layout.controls = body.top(kControlsHeight);
  if (body.width() < kSharedRowFrom) {
    layout.scrubber = body.bottom(kTabsHeight);
    return place_tool(layout, body.rest());
  }
  Slicer row(body.top(kTabsHeight));
  layout.tabs = row.left(kTabsWidth);
  layout.scrubber = row.rest();
  layout.tool = body.rest();
}

void lay_out_narrow(Layout& layout, Slicer body) {
  const float room = body.height() - kStepHeight - kControlsHeight - kTabsHeight;
  const float stage = std::round(std::clamp(room * 0.56f, 240.0f, kStageHeight));
  layout.run = run_in_columns(body.top(kStepHeight + stage), std::min(std::round(body.width() / 2), 480.0f));
  place_tool_under_controls(layout, body);
}

void lay_out_comparison(Layout& layout, Slicer body) {
  constexpr float kMinWidthForColumns = 560, kMinToolHeight = 200;
  const float half = std::round(body.width() / 2);
  const bool columns = half >= kMinWidthForColumns;
  const float room = body.height() - kStepHeight - kControlsHeight - kMinToolHeight;
  const float square = std::clamp(std::min(half / 2, room * 0.7f), kComparedCluster, kStageHeight);
  const float stage = std::round(std::clamp(room, 240.0f, columns ? square : 520.0f));
  place_runs(layout, body.top(kStepHeight + stage), false, kStepHeight, columns ? stage : stage - 280,
             columns ? std::round(std::min(square, half / 2)) : 0);
  place_tool_under_controls(layout, body);
}

/// The step keeps the whole width beside a tool, so that its text keeps its size.
void lay_out_presenter(Layout& layout, Slicer body, bool with_tool) {
  layout.scrubber = body.bottom(kTabsHeight);
  layout.controls = body.bottom(kControlsHeight);
  layout.is_lecture = true;
  const Rect step = body.top(kStepHeight + 8);
  if (with_tool) place_tool(layout, body.right(400));
  const Rect cluster = body.left(std::round(body.width() / 2));
  layout.run = {step, cluster, body.rest()};
}

void lay_out_upright_phone(Layout& layout, Slicer body, bool comparison) {
  layout.controls = body.bottom(kPhoneControls);
  const Rect above_controls = body.rest();
  layout.scrubber = body.bottom(kPhoneScrubber);
  if (comparison) {
    place_runs(layout, body.rest(), true, kPhoneComparedStep);
  } else {
    // The cluster is 330 high at 390x844. A lower phone keeps the servers apart rather than the logs tall.
    const float room = body.height() - kPhoneStep;
    const float cluster = std::clamp(room * 330 / 580, std::min(240.0f, room - 100), kStageHeight);
    layout.run = run_in_rows(body.rest(), kPhoneStep, std::round(cluster));
  }
  place_tool(layout, {{0, layout.run.cluster.max.y}, above_controls.max});
}

/// The cluster takes the left part, and the sheet covers the step and the logs at its right.
void lay_out_sideways_phone(Layout& layout, Slicer body, bool comparison) {
  Slicer foot(body.bottom(kControlsHeight));
  layout.controls = foot.left(std::min(400.0f, foot.width() - 200));
  layout.scrubber = foot.rest();
  const Rect runs = body.rest(), left = body.left(std::round(body.width() * (comparison ? 0.5f : 0.45f)));
  place_tool(layout, body.rest());
  if (comparison) return place_runs(layout, runs, false, kPhoneComparedStep);
  const Rect step = body.top(kStepHeight);
  layout.run = {step, left, body.rest()};
}

/// Gives `area` to one run's cluster or logs. The step stands beside a ring, which cannot use a wide area.
RunLayout maximized_run(const Rect& area, LabPart part, bool with_step) {
  Slicer parts(area);
  RunLayout run;
  if (with_step && part == LabPart::cluster && parts.width() > 1.5f * parts.height())
    run.step = parts.left(std::round(parts.width() * 0.3f));
  else if (with_step)
    run.step = parts.bottom(kStepHeight);
  (part == LabPart::cluster ? run.cluster : run.logs) = parts.rest();
  return run;
}

}  // namespace

Layout lay_out(float width, float height, LayoutMode mode, bool with_subject_tabs) {
  Layout layout;
  layout.view = {{0, 0}, {width, height}};
  layout.narrow = width < px(kNarrowBelow);
  const bool low = layout.narrow && height < px(kLowBelow), comparison = mode == LayoutMode::comparison;
  const bool sideways = low && width >= px(560);
  layout.phone = low || width < px(kPhoneBelow);
  Slicer body(layout.view);
  layout.top_bar = body.top(layout.phone && !sideways ? kPhoneTopBar : kTopBarHeight);
  const bool is_single = mode == LayoutMode::one_run || mode == LayoutMode::with_side_tools;
  // In a low window, the tabs would take the room of a script's caption.
  const float min_height_with_tabs = comparison ? 960 : 660;
  if (with_subject_tabs && (is_single || comparison) && !layout.phone && height >= px(min_height_with_tabs))
    layout.subject_tabs = body.top(kTabsHeight);
  layout.fits_side_tools =
      is_single && width >= px(kNarrowBelow + kSideToolsWidth) && height >= px(kFoldedBelow);
  if (layout.fits_side_tools && mode == LayoutMode::with_side_tools)
    layout.side_tools = body.right(kSideToolsWidth);
  if (sideways)
    lay_out_sideways_phone(layout, body, comparison);
  else if (layout.phone)
    lay_out_upright_phone(layout, body, comparison);
  else if (comparison)
    lay_out_comparison(layout, body);
  else if (!is_single)
    lay_out_presenter(layout, body, mode == LayoutMode::presenter_with_tool);
  else if (layout.narrow)
    lay_out_narrow(layout, body);
  else
    lay_out_three_columns(layout, body);
  return layout;
}

SceneLayout lay_out_scene(const Rect& area, bool is_phone) {
  Slicer body(area);
  const Rect cluster = is_side_by_side(body) ? body.left(std::round(body.width() * 0.38f))
                                             : body.top(std::round(body.height() * 0.52f));
  body.left(is_phone ? 6 : 8);
  body.right(is_phone ? 6 : 22);
  body.top(is_phone ? 0 : 6);
  body.bottom(is_phone ? 2 : 8);
  return {cluster, body.rest()};
}

Layout lay_out_subject(float width, float height, const SubjectLayoutOptions& options) {
  constexpr float kStripHeight = 52, kHeadlineHeight = 92, kLectureHeadlineHeight = 114;
  const Layout usual = lay_out(width, height);
  Layout layout;
  layout.view = usual.view;
  layout.top_bar = usual.top_bar;
  layout.phone = usual.phone;
  layout.narrow = usual.narrow;
  layout.is_lecture = options.is_lecture && !layout.phone;
  Slicer body({{0, layout.top_bar.max.y}, layout.view.max});
  if (!layout.is_lecture || !options.is_comparison) layout.subject_tabs = body.top(kTabsHeight);
  const bool is_low = body.height() < 400;
  layout.controls = body.bottom(layout.phone && !is_low ? kPhoneControls : kControlsHeight);
  const Rect above_controls = body.rest();
  if (!layout.phone)
    layout.zoom = std::clamp(std::floor(std::min(width / px(160), height / px(90))) / 8, 1.0f, 2.0f);
  if (!is_low)
    layout.scrubber = body.bottom(options.strip_height > 0 ? options.strip_height * layout.zoom
                                  : layout.phone           ? kPhoneScrubber
                                                           : kStripHeight);
  if (options.is_comparison) {
    if (options.with_actions)
      layout.actions = {body.bottom(std::round(body.height() * 0.48f)).min, above_controls.max};
    layout.stage = body.rest();
    return layout;
  }
  if (!is_side_by_side(body))
    layout.run.step = body.top(layout.phone ? kPhoneStep : kHeadlineHeight);
  else if (!is_low)
    layout.run.step = body.top((layout.is_lecture ? kLectureHeadlineHeight : kHeadlineHeight) * layout.zoom);
  const SceneLayout scene = lay_out_scene(body.rest(), layout.phone);
  layout.run.cluster = scene.cluster;
  layout.stage = scene.table;
  if (options.with_actions)
    layout.actions = {is_side_by_side(body) ? ImVec2{scene.cluster.max.x, scene.cluster.min.y}
                                            : ImVec2{scene.cluster.min.x, scene.cluster.max.y},
                      above_controls.max};
  return layout;
}

Layout maximize(const Layout& usual, LabPart part, float picker_height, bool with_actions) {
  constexpr float kMinTimelineWidth = 1000, kMinTimelineHeight = 400;
  const bool comparison = usual.right_run.cluster.width() > 0;
  Layout layout;
  layout.view = usual.view;
  layout.top_bar = usual.top_bar;
  layout.phone = usual.phone;
  layout.narrow = usual.narrow;
  Slicer body({{0, usual.top_bar.max.y}, usual.view.max});
  const bool upright = body.width() < body.height();
  layout.controls = body.bottom(usual.controls.height() / scale());
  if (picker_height > 0) layout.picker = body.bottom(picker_height / scale());
  if (with_actions)
    layout.actions = upright ? body.bottom(kSheetHeight) : body.right(std::round(body.width() / 2));
  layout.stage = body.rest();
  // The Timeline tool needs less room for its header, and can show two runs.
  const bool needs_tool =
      comparison || usual.phone || body.width() < kMinTimelineWidth || body.height() <= kMinTimelineHeight;
  layout.maximized = part == LabPart::timeline && needs_tool ? LabPart::tool : part;
  if (layout.maximized == LabPart::tool) {
    place_tool(layout, layout.stage);
  } else if (part == LabPart::timeline) {
    layout.timeline = layout.stage;
  } else if (comparison) {
    const auto& [left, right] = layout.sides = lay_out_sides(layout.stage, {.is_stacked = upright});
    layout.run = maximized_run(left.whole, part, !layout.phone);
    layout.right_run = maximized_run(right.whole, part, !layout.phone);
  } else {
    layout.run = maximized_run(layout.stage, part, !layout.phone);
  }
  return layout;
}

void extend_phone_sheet(Layout& layout) {
  if (layout.phone && layout.tool.min.x == 0)
    place_tool(layout, {{0, layout.top_bar.max.y}, layout.tool.max});
}

void lower_phone_sheet(Layout& layout) {
  constexpr float kMinClusterHeight = 240, kMinLogsHeight = 140, kLogsHeight = 190;
  if (!layout.phone || layout.tool.min.x != 0 || layout.run.logs.width() <= 0) return;
  Slicer body({layout.run.cluster.min, layout.tool.max});
  const Rect sheet = body.bottom(kSheetHeight);
  const float logs = std::min(body.height() - kMinClusterHeight, kLogsHeight);
  if (logs < kMinLogsHeight) return;
  place_tool(layout, sheet);
  layout.run.logs = body.bottom(logs);
  layout.run.cluster = body.rest();
}

}  // namespace paxoscope::ui
