#include "ui/views/timeline/time_axis.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "base/address.h"
#include "base/text.h"
#include "ui/views/timeline/spacetime/painter.h"

namespace paxoscope::ui {
namespace {

constexpr float kFoldWidth = 76;  // CSS pixels

std::string tick_label(TimeUs time, TimeUs distance) {
  int digits = 1;
  for (TimeUs unit = 100'000; unit > distance; unit /= 10) ++digits;
  char buffer[32];
  (void)std::snprintf(buffer, sizeof buffer, "%.*f s", digits, static_cast<double>(time) / 1e6);
  return buffer;
}

TimeUs axis_distance(const Lanes& lanes) {
  return tick_distance(static_cast<TimeUs>(px(96) / lanes.pixels_per_us()));
}

std::vector<TimeUs> tick_times(const Lanes& lanes) {
  const TimeUs distance = axis_distance(lanes);
  std::vector<TimeUs> ticks;
  for (TimeUs tick = (lanes.from_us + distance - 1) / distance * distance; tick <= lanes.to_us;
       tick += distance)
    if (!lanes.folds(tick)) ticks.push_back(tick);
  return ticks;
}

}  // namespace

Lanes::Lanes(const Frame& frame, const Rect& where, const TimelineView& view, const Folds& folds,
             bool with_clients)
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
  if (taken < width / 2)
    fold_us_ = open_us * px(kFoldWidth) / (width - taken);
  else
    folded.clear();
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
    const double inside = time - static_cast<double>(quiet.from_us),
                 length = static_cast<double>(quiet.length_us());
    if (inside <= 0) break;
    time += std::min(inside / fold_us_, 1.0) * (length - fold_us_);
  }
  return static_cast<TimeUs>(time);
}

bool Lanes::folds(TimeUs time) const {
  return std::any_of(folded.begin(), folded.end(),
                     [&](const Quiet& quiet) { return time >= quiet.from_us && time <= quiet.to_us; });
}

RunAxis Lanes::axis() const {
  LanePlane plane({{left, top + px(2)}, {right, bottom}}, servers);
  plane.pitch = pitch;
  return {std::move(plane),
          true,
          {0, from_us},
          {UINT64_MAX, to_us},
          [this](RunMoment at) { return x_of(at.time_us); },
          header()};
}

void add_time_playhead(const Frame& frame, Scene& scene, const Lanes& lanes) {
  const float x = std::round(lanes.x_of(frame.shown_us));
  if (x >= lanes.left - px(1) && x <= lanes.right + px(1))
    add_playhead(scene, lanes.axis().plane, x, lanes.header().middle().y, lanes.area,
                 time_label(frame.shown_us));
}

void add_time_grid(Scene& scene, const Lanes& lanes) {
  for (const TimeUs tick : tick_times(lanes)) {
    const float x = std::round(lanes.x_of(tick));
    scene.lines.push_back({{x, lanes.top}, {x, lanes.bottom}, with_alpha(ink.line, 0.8f)});
  }
}

void add_time_ticks(Scene& scene, const Lanes& lanes) {
  for (const TimeUs tick : tick_times(lanes))
    scene.labels.push_back({.chip = {{tick_label(tick, axis_distance(lanes)), Font::mono, 11, ink.text3}},
                            .padding = px(4),
                            .places = {{{lanes.x_of(tick), lanes.header().middle().y}}},
                            .bounds = grown(lanes.area, px(4))});
}

void add_time_folds(Scene& scene, const Lanes& lanes) {
  for (const Quiet& quiet : lanes.folded) {
    const Rect rect{{lanes.x_of(quiet.from_us) + px(4), lanes.top},
                    {lanes.x_of(quiet.to_us) - px(4), lanes.bottom}};
    scene.spans.push_back({rect, {ink.bg1}, SceneLayer::top, SceneSpan::Pattern::torn});
    scene.events.push_back({rect,
                            {.first = {time_label(quiet.length_us()), Font::mono, 11, ink.text2},
                             .second = {"idle", Font::regular, 11, ink.text2},
                             .line_pitch = px(16)},
                            SceneLayer::top});
  }
}

void draw_time_grid(Context& context, const Lanes& lanes) {
  Scene scene{.plot = lanes.area};
  add_time_grid(scene, lanes);
  paint_scene(context, scene);
}

void draw_time_header(Context& context, const Lanes& lanes) {
  Scene scene{.plot = lanes.area};
  add_time_playhead(context.frame, scene, lanes);
  add_time_ticks(scene, lanes);
  paint_scene(context, scene);
}

}  // namespace paxoscope::ui
