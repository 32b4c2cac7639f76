#include "ui/views/history/recorded_history_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/history/history_view.h"

namespace paxoscope::ui {
namespace {

using histories::HistoryViewport;
using histories::kHistoryBarHeight;
using histories::kHistoryBarTop;
using histories::kHistoryLanePitch;
using histories::PlacedBar;
using histories::PlacedFault;

constexpr double kMinVisiblePositions = 3;
constexpr size_t kMaxAccessibleBars = 200;

ImU32 nemesis_colour() {
  return ink.epochs[1].stroke;
}

/// Converts an offset of the layout, which is in CSS pixels.
float x_in(const Rect& field, float offset) {
  return std::round(field.min.x + offset * scale());
}

}  // namespace

void RecordedHistoryView::show_range(double from, double length) {
  length = std::min(std::max(length, kMinVisiblePositions), layout_.extent());
  viewport_.from = std::clamp(from, 0.0, layout_.extent() - length);
  viewport_.to = viewport_.from + length;
}

void RecordedHistoryView::zoom_around(double factor, double position) {
  const double length = viewport_.to - viewport_.from,
               zoomed = std::max(length / factor, kMinVisiblePositions);
  show_range(position - (position - viewport_.from) * zoomed / length, zoomed);
}

float RecordedHistoryView::bar_top(size_t lane) const {
  return scroll_.top() + px(kHistoryLanePitch) * static_cast<float>(lane) + px(kHistoryBarTop);
}

void RecordedHistoryView::draw(Context& context, const Rect& area) {
  const float left = area.min.x + px(phone() ? 52 : 96), right = area.max.x - px(16);
  const Rect overview{{left, area.min.y + px(6)}, {right, area.min.y + px(26)}};
  const Rect field{{left, area.min.y + px(72)}, {right, area.max.y}};
  if (field.width() <= 0 || field.height() <= 0) return;
  viewport_.width = field.width() / scale();
  if (!std::exchange(opened_, true)) viewport_ = layout_.opening_viewport(viewport_.width);
  const float height = px(kHistoryLanePitch) * static_cast<float>(layout_.lanes()) + px(kHistoryBarTop);
  handle_input(context, field, height <= field.height());
  draw_overview(context, overview);
  text(canvas(), {left - px(8), overview.max.y + px(16)}, Align::right, Font::regular, 11, ink.text2,
       "Event");
  text(canvas(), {left - px(8), overview.max.y + px(36)}, Align::right, Font::regular, 11, ink.text2,
       "Process");
  draw_axis_and_faults(context, {field.min, {field.max.x, std::min(field.max.y, field.min.y + height)}},
                       overview.max.y + px(8));
  scroll_.begin(context, {{area.min.x, field.min.y}, area.max}, height);
  draw_lanes(context, field);
  move_to_revealed(context);
  scroll_.end(height);
}

void RecordedHistoryView::move_to_revealed(Context& context) {
  const auto place = to_reveal_ ? layout_.locate(*to_reveal_) : std::nullopt;
  to_reveal_.reset();
  if (!place) return;
  const double readable = static_cast<double>(viewport_.width) / layout_.readable_scale();
  const bool in_view = place->first > viewport_.from && place->first < viewport_.to &&
                       viewport_.to - viewport_.from <= 3.01 * readable;
  if (!in_view) show_range(place->first - readable / 2, readable);
  scroll_.reveal(context, bar_top(place->second) - px(kHistoryBarTop),
                 bar_top(place->second) + px(kHistoryLanePitch - kHistoryBarTop));
}

void RecordedHistoryView::handle_input(Context& context, const Rect& field, bool wheel_zooms) {
  const ImGuiIO& io = ImGui::GetIO();
  const auto position_under = [&](float x) { return viewport_.position_at((x - field.min.x) / scale()); };
  float pan = 0;  // In device pixels; positive moves the picture to the right.
  if (hovered(field)) {
    if (wheel_zooms && io.MouseWheel != 0 && !io.KeyShift)
      zoom_around(std::pow(1.25, io.MouseWheel), position_under(io.MousePos.x));
    pan += (io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0)) * field.width() / 10;
  }
  if (pinched(context, field)) {
    const Pinch& pinch = context.selection.pinch;
    zoom_around(pinch.factor, position_under(pinch.at.x - pinch.by.x));
    pan += pinch.by.x;
  } else if (io.MouseDown[0] && !io.MouseClicked[0] && field.contains(io.MouseClickedPos[0])) {
    pan += io.MouseDelta.x;
  }
  if (key_pressed(ImGuiKey_LeftArrow, true)) pan += field.width() / 5;
  if (key_pressed(ImGuiKey_RightArrow, true)) pan -= field.width() / 5;
  const double length = viewport_.to - viewport_.from;
  if (pan != 0) show_range(viewport_.position_at(-pan / scale()), length);
  if (key_pressed(ImGuiKey_Home)) show_range(0, length);
  if (key_pressed(ImGuiKey_End)) show_range(layout_.extent(), length);
  scroll_.take_page_keys(context);
}

void RecordedHistoryView::draw_overview(Context& context, const Rect& strip) {
  const HistoryViewport whole{0, layout_.extent(), viewport_.width};
  const ImGuiIO& io = ImGui::GetIO();
  const double length = viewport_.to - viewport_.from;
  if (hovered(strip)) hand_cursor();
  if (io.MouseDown[0] && strip.contains(io.MouseClickedPos[0]))
    show_range(whole.position_at((io.MousePos.x - strip.min.x) / scale()) - length / 2, length);
  rounded_rect(canvas(), strip, px(4), ink.bg2, ink.line, px(1));
  const auto mark = [&](float from, float to, ImU32 colour) {
    canvas().AddRectFilled({x_in(strip, from), strip.min.y + px(3)}, {x_in(strip, to), strip.max.y - px(3)},
                           colour);
  };
  for (const PlacedFault& fault : layout_.place_faults(whole))
    mark(fault.left, fault.right, with_alpha(nemesis_colour(), 0.35f));
  for (const PlacedBar& bar : layout_.place_conflict(whole)) mark(bar.left, bar.right, ink.danger);
  const float from = x_in(strip, whole.x_of(viewport_.from)),
              to = std::max(x_in(strip, whole.x_of(viewport_.to)), from + px(4));
  rounded_rect(canvas(), {{from, strip.min.y}, {to, strip.max.y}}, px(4), with_alpha(ink.accent, 0.15f),
               ink.accent, px(1));
  context.semantics.add("history range", SemanticRole::text, "Visible part",
                        concat(std::lround(100 * viewport_.from / whole.to), "% to ",
                               std::lround(100 * viewport_.to / whole.to), "%"),
                        strip);
}

void RecordedHistoryView::draw_axis_and_faults(Context& context, const Rect& field, float top) const {
  std::string names;
  for (const PlacedFault& fault : layout_.place_faults(viewport_)) {
    const Rect shade{{x_in(field, fault.left), top + px(18)}, {x_in(field, fault.right), field.max.y}};
    canvas().AddRectFilled(shade.min, shade.max, with_alpha(nemesis_colour(), 0.1f));
    if (text_width(Font::regular, 12, fault.name) + px(12) <= shade.width())
      text({shade.min.x + px(6), shade.min.y + px(10)}, Font::regular, 12, nemesis_colour(), fault.name);
    if (names.size() < 200) append_item(names, "; ", fault.name);
  }
  if (!names.empty())
    context.semantics.add("history faults", SemanticRole::text, "Nemesis", names,
                          Rect{{field.min.x, top}, {field.max.x, field.min.y}});
  for (const histories::PlacedTick& tick : layout_.place_ticks(viewport_)) {
    const float x = x_in(field, tick.x);
    hairline(canvas(), {x, top}, {x, field.max.y}, with_alpha(ink.line, 0.7f));
    const std::string number = concat(tick.event);
    if (x + px(4) + text_width(Font::mono, 11, number) <= field.max.x)
      text({x + px(4), top + px(8)}, Font::mono, 11, ink.text2, number);
  }
}

void RecordedHistoryView::draw_lanes(Context& context, const Rect& field) {
  hovered_.reset();
  offered_bars_ = 0;
  const auto lane_at = [&](float y) {
    return static_cast<size_t>(std::max(y - scroll_.top(), 0.0f) / px(kHistoryLanePitch));
  };
  const size_t first = lane_at(field.min.y), last = std::min(lane_at(field.max.y) + 1, layout_.lanes());
  for (size_t lane = first; lane < last; ++lane)
    text(canvas(), {field.min.x - px(8), bar_top(lane) + px(kHistoryBarHeight / 2)}, Align::right, Font::mono,
         11, ink.text2, histories::abbreviated(layout_.lane_name(viewport_, lane), phone() ? 6 : 12));
  canvas().PushClipRect(field.min, field.max, true);
  for (size_t lane = first; lane < last; ++lane)
    for (const PlacedBar& bar : layout_.place_lane(viewport_, lane))
      if (bar.merged || !checked_.in_conflict(bar.operation)) draw_bar(context, field, bar);
  offered_bars_ = 0;  // The conflict is always accessible.
  for (const PlacedBar& bar : layout_.place_conflict(viewport_))
    if (bar.lane >= first && bar.lane < last) draw_bar(context, field, bar);
  draw_order(context, field);
  canvas().PopClipRect();
}

void RecordedHistoryView::draw_bar(Context& context, const Rect& field, const PlacedBar& bar) {
  const float top = bar_top(bar.lane);
  const Rect rect{{x_in(field, std::max(bar.left, -8.0f)), top},
                  {x_in(field, std::min(bar.right, viewport_.width + 8)), top + px(kHistoryBarHeight)}};
  if (bar.merged)
    return canvas().AddRectFilled(rect.min, rect.max, mix(ink.neutral.fill, ink.neutral.stroke, 0.3f));
  const Rect visible = scroll_.clipped(
      {{std::max(rect.min.x, field.min.x), top}, {std::min(rect.max.x, field.max.x), rect.max.y}});
  if (hovered(visible)) hovered_ = bar.operation;
  const bool pending = checked_.history.operations[bar.operation].pending();
  draw_operation_bar(rect, pending ? OperationEnd::unknown : OperationEnd::ok,
                     checked_.in_conflict(bar.operation), false, ink.neutral.fill);
  if (hovered_ == bar.operation || selected_ == bar.operation)
    canvas().AddRectOutline(grown(rect, px(3)), ink.text2, px(6), px(1));
  if (clicked(visible)) selected_ = bar.operation;
  const float room = visible.width() - px(8), character = text_width(Font::mono, 11, "0");
  if (room >= 3 * character) {
    const std::string label = checked_.label(bar.operation, !key(), static_cast<size_t>(room / character));
    text({visible.min.x + px(5), rect.middle().y}, Font::mono, 11, ink.text,
         shortened(Font::mono, 11, label, room + px(2)));
  }
  if (visible.height() <= 0 || ++offered_bars_ > kMaxAccessibleBars) return;
  if (hot_area(context, concat("recorded operation ", bar.operation), visible,
               checked_.description(bar.operation),
               checked_.in_conflict(bar.operation) ? "cannot be ordered" : ""))
    selected_ = bar.operation;
}

void RecordedHistoryView::draw_order(Context& context, const Rect& field) const {
  const auto order = layout_.place_order(viewport_);
  context.semantics.add("history order", SemanticRole::text, "Valid order",
                        !checked_.positions.empty() ? "numbered on the bars"
                        : !order                    ? "zoom in to see it"
                        : order->empty()            ? "none found"
                                                    : "drawn",
                        Rect{field.min, {field.max.x, field.min.y + px(4)}});
  if (!order) return;
  std::vector<ImVec2> line;
  for (const histories::PlacedPoint& point : *order) {
    const ImVec2 at = line.emplace_back(x_in(field, point.x), bar_top(point.lane));
    const float from = std::max(x_in(field, point.bar_right), field.min.x), to = std::min(at.x, field.max.x);
    if (from < to) dashed_line(canvas(), {from, at.y}, {to, at.y}, ink.text3, px(1), px(2), px(4));
  }
  for (size_t i = 1; i < line.size(); ++i)
    canvas().AddLine(line[i - 1], line[i], with_alpha(ink.accent, 0.7f), line_width(1.5f));
  for (const ImVec2 at : line) draw_linearization_point(at);
}

}  // namespace paxoscope::ui
