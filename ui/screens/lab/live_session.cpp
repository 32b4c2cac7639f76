#include "ui/screens/lab/live_session.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

LiveSession::Need LiveSession::need() const {
  return attached() ? Need::events : wants_new_recording_ ? Need::new_recording : Need::nothing;
}

void LiveSession::append(std::string_view lines) {
  if (!attached()) return;
  grown_ = true;
  if (const Result<void> appended = recording_.append(lines); !appended) {
    view_.following = false;  // A new recording would probably fail in the same way.
    return end(concat("The trace cannot be read: ", appended.error().text, "."));
  }
  view_.trace += lines;
  if (recording_.last_event() >= kMaxEvents || view_.trace.size() >= kMaxBytes) end("The recording is full.");
}

void LiveSession::set_servers(std::string clock, std::vector<LiveServer> servers) {
  if (!attached()) return;
  view_.state = LiveState::live;
  view_.clock = std::move(clock);
  view_.servers = std::move(servers);
}

void LiveSession::set_reconnecting(std::string problem) {
  if (!attached()) return;
  view_.state = LiveState::reconnecting;
  view_.problem = std::move(problem);
}

void LiveSession::end(std::string reason) {
  view_.state = LiveState::ended;
  view_.problem = std::move(reason);
}

void LiveSession::advance(RunPlayer& player) {
  // A new recording opens the lab, so it is asked for only while the lab is on the screen.
  wants_new_recording_ = view_.state == LiveState::ended && view_.following;
  if (!std::exchange(grown_, false) || !view_.following) return;
  recording_.seek(recording_.last_event());
  player.follow_run();
}

bool LiveSession::apply(const Command& command, RunPlayer& player) {
  if (is_command<cmd::ToggleAttached>(command)) {
    advance(player);
    view_.following = !attached();
    if (view_.state != LiveState::ended)
      view_.state = attached() ? LiveState::detached : LiveState::reconnecting;
    if (view_.state == LiveState::reconnecting) view_.problem = "Connecting.";
  } else if (is_command<cmd::ToEnd>(command) && view_.state != LiveState::detached) {
    view_.following = true;
  } else {
    if (is_command<cmd::Pause, cmd::Step, cmd::StepBack, cmd::ToStart, cmd::SeekEvent, cmd::SeekTime>(
            command))
      view_.following = false;
    return false;
  }
  player.play(false);
  grown_ = true;
  return true;
}

void LiveSession::size_timeline(TimelineView& timeline) {
  constexpr TimeUs kWindowUs = 3'000'000;
  if (timeline_sized_) return;
  fit_timeline(timeline, std::min(recording_.end_us(), kWindowUs));
  timeline_sized_ = recording_.end_us() >= kWindowUs || !view_.following;
}

void LiveSession::add_to(Frame& frame) const {
  frame.live = &view_;
  frame.playing = frame.playing || view_.following;
}

bool LiveSession::attached() const {
  return view_.state == LiveState::live || view_.state == LiveState::reconnecting;
}

}  // namespace paxoscope::ui
