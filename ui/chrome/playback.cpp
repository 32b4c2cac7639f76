#include "ui/chrome/playback.h"

#include <algorithm>
#include <cmath>

#include "ui/chrome/control_bar.h"
#include "ui/kit/draw.h"

namespace paxoscope::ui {

bool Playback::advance(RunSource* run, double now_s) {
  const double passed_s = now_s_ < 0 ? 0 : std::clamp(now_s - now_s_, 0.0, 0.1);
  now_s_ = now_s;
  if (gliding()) {
    const TimeUs to_us = glide_.moment_us(1);
    shown_us_ = static_cast<double>(glide_.advance(now_s) ? glide_.moment_us(eased(glide_.share())) : to_us);
  }
  if (!playing_ || run == nullptr) return false;
  if (run->event() < last_paced_event) return advance_paced(*run, passed_s);
  const auto end_us = static_cast<double>(run->end_us());
  shown_us_ = std::min(shown_us_ + passed_s * static_cast<double>(speed) * static_cast<double>(kPlayedPerSecondUs), end_us);
  const uint64_t event_before = run->event();
  const bool ran = run->run_until(shown_us());
  const bool moved = run->event() != event_before, pause = !ran && moved && run->at_pause();
  const bool violation = !ran && moved && run->violated();
  if (violation || pause) show(run->now_us());
  if (violation || pause || shown_us_ >= end_us) stop();
  return moved;
}

bool Playback::advance_paced(RunSource& run, double passed_s) {
  constexpr double kMinEventsPerSecond = 2, kMaxSeconds = 40;
  const double pace = std::max(kMinEventsPerSecond, static_cast<double>(last_paced_event) / kMaxSeconds);
  due_events_ += passed_s * static_cast<double>(speed) * pace;
  const auto events = static_cast<uint64_t>(due_events_);
  if (events == 0) return false;
  due_events_ -= static_cast<double>(events);
  const bool moved = run.seek(std::min(run.event() + events, last_paced_event));
  show(run.now_us());
  if (!moved || run.event() >= last_paced_event) stop();
  return true;
}

void Playback::play(const RunSource& run) {
  glide_.finish();
  playing_ = true;
  shown_us_ = static_cast<double>(std::max(shown_us(), run.now_us()));
}

void Playback::show(TimeUs moment_us) {
  glide_.finish();
  shown_us_ = static_cast<double>(moment_us);
}

bool Playback::glide_to(TimeUs moment_us) {
  constexpr double kLeast = 0.24, kMost = 0.6;  // seconds
  const double way_s = std::fabs(static_cast<double>(moment_us) - shown_us_) / static_cast<double>(kPlayedPerSecondUs);
  if (way_s <= 0.002) return show(moment_us), false;
  glide_.start({{shown_us(), moment_us, std::clamp(way_s, kLeast, kMost)}});
  return true;
}

}  // namespace paxoscope::ui
