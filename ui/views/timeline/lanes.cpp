// Where times and servers stand on the diagram, and the folds in it.
#include <algorithm>
#include <cmath>

#include "base/address.h"
#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/timeline/lane_order.h"
#include "ui/views/timeline/timeline_parts.h"

namespace paxoscope::ui {
namespace {

constexpr float kFoldWidth = 76;  // CSS pixels

/// A torn edge.
void draw_tear(float x, float top, float bottom) {
  const float deep = px(4);
  std::vector<ImVec2> points;
  for (float y = top; y <= bottom + deep; y += deep * 2) points.push_back({x + (points.size() % 2 == 0 ? -deep : deep), y});
  canvas().AddPolyline(points.data(), static_cast<int>(points.size()), ink.line2, 0, line_width(1.5f));
}

}  // namespace

Lanes::Lanes(const Frame& frame, const Rect& where, const TimelineView& view, const Folds& folds, bool with_clients)
    : area(where),
      left(where.min.x + px(56)),
      right(where.max.x - px(16)),
      from_us(view.from_us),
      to_us(std::max(view.to_us, view.from_us + 1)),
      servers(lane_addresses(frame.observation)) {
  if (!with_clients) std::erase(servers, kClientAddressBase);
  const float count = std::max(1.0f, static_cast<float>(servers.size()));
  top = where.min.y + px(26);
  bottom = where.max.y - px(8);
  pitch = std::max(px(8), std::floor((bottom - top - px(2)) / count));
  double open_us = static_cast<double>(to_us - from_us);
  for (const Quiet& quiet : folds) {
    if (quiet.from_us < from_us || quiet.to_us > to_us) continue;
    folded.push_back(quiet);
    open_us -= static_cast<double>(quiet.length_us());
  }
  const double width = right - left, taken = px(kFoldWidth) * static_cast<double>(folded.size());
  if (taken < width / 2) fold_us_ = open_us * px(kFoldWidth) / (width - taken);
  else folded.clear();
}

float Lanes::y_of(ServerId id) const {
  const auto row = static_cast<float>(lane_position(servers, id));
  return std::round(top + px(2) + pitch * (row + 0.5f));
}

double Lanes::drawn_us(TimeUs time) const {
  auto drawn = static_cast<double>(time - from_us);
  for (const Quiet& quiet : folded) {
    const auto length = static_cast<double>(quiet.length_us());
    const double passed = std::clamp(static_cast<double>(time - quiet.from_us) / length, 0.0, 1.0);
    drawn -= passed * (length - fold_us_);
  }
  return drawn;
}

float Lanes::x_of(TimeUs time) const {
  return left + static_cast<float>(drawn_us(time) / drawn_us(to_us) * static_cast<double>(right - left));
}

TimeUs Lanes::time_at(float x) const {
  const double share = static_cast<double>(x - left) / static_cast<double>(std::max(right - left, 1.0f));
  double time = static_cast<double>(from_us) + share * drawn_us(to_us);
  for (const Quiet& quiet : folded) {
    const double inside = time - static_cast<double>(quiet.from_us), length = static_cast<double>(quiet.length_us());
    if (inside <= 0) break;
    time += std::min(inside / fold_us_, 1.0) * (length - fold_us_);
  }
  return static_cast<TimeUs>(time);
}

bool Lanes::folds(TimeUs time) const {
  return std::any_of(folded.begin(), folded.end(), [&](const Quiet& quiet) { return time >= quiet.from_us && time <= quiet.to_us; });
}

void draw_folds(const Lanes& lanes) {
  for (const Quiet& quiet : lanes.folded) {
    const float left = lanes.x_of(quiet.from_us) + px(4), right = lanes.x_of(quiet.to_us) - px(4), middle = (left + right) / 2;
    canvas().AddRectFilled({left, lanes.top}, {right, lanes.bottom}, ink.bg1);
    draw_tear(left, lanes.top, lanes.bottom);
    draw_tear(right, lanes.top, lanes.bottom);
    const float centre = (lanes.top + lanes.bottom) / 2;
    text(canvas(), {middle, centre - px(8)}, Align::centre, Font::mono, 11, ink.text2, time_label(quiet.length_us()));
    text(canvas(), {middle, centre + px(8)}, Align::centre, Font::regular, 11, ink.text2, "idle");
  }
}

}  // namespace paxoscope::ui
