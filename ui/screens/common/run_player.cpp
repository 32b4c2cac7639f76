#include "ui/screens/common/run_player.h"

#include <algorithm>
#include <utility>

#include "scenarios/run/analysis/log_conflicts.h"
#include "scenarios/run/run.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// Returns whether a simulation without a script has only its first election timeouts to wait for. At normal
/// speed the screen would stand still for ten seconds or more.
bool awaits_first_election(const Run& run, const Observation& seen) {
  constexpr TimeUs kMaxTimeouts = 5;
  const auto leads = [](const ServerView& server) { return server.role == Role::leader; };
  const auto has_election_timer = [](const ServerView& server) {
    return std::any_of(server.timers.begin(), server.timers.end(),
                       [](const TimerView& timer) { return timer.id == "election"; });
  };
  return run.scenario().steps.empty() &&
         run.now_us() < kMaxTimeouts * run.scenario().world.election_timeout_us && seen.messages.empty() &&
         std::none_of(seen.servers.begin(), seen.servers.end(), leads) &&
         std::any_of(seen.servers.begin(), seen.servers.end(), has_election_timer);
}

/// A recording has no simulator to ask, so the entries after the committed prefix of `last` are observed.
LogIndex find_first_conflict(const RunSource& source, const Run* simulator, const Observation& last) {
  constexpr uint32_t kObservedEntries = 128;
  if (simulator != nullptr) return simulator->first_conflict();
  LogIndex committed = UINT64_MAX, longest = 0;
  for (const ServerView& server : last.servers) {
    committed = std::min(committed, server.decided_index);
    longest = std::max(longest, server.log_length);
  }
  if (longest <= kObservedEntries) committed = 0;  // A faulty cluster may have committed conflicting entries.
  return first_log_conflict(source.observe({committed + 1, kObservedEntries}));
}

}  // namespace

void RunPlayer::show(std::unique_ptr<RunSource> source) {
  source_ = std::move(source);
  still_.reset();
  observation_ = source_ ? source_->observe(window_) : Observation();  // The first layout depends on it.
  narration_.clear();
  first_conflict_ = 0;
  playback_.stop();
  follow_run();
}

void RunPlayer::show_still(StillFrame still) {
  show(nullptr);
  observation_ = std::move(still.observation);
  narration_ = std::move(still.lesson);
  playback_.show(still.shown_us);
  still_ = std::move(still);
}

bool RunPlayer::advance(double now_s) {
  const bool moving = playback_.playing() || playback_.gliding();
  // While waiting, one election timeout passes in a second.
  const float speed = playback_.speed;
  if (const Run* run = simulator(); run != nullptr && awaits_first_election(*run, observation_))
    playback_.speed =
        std::max(speed, static_cast<float>(run->scenario().world.election_timeout_us) / kPlayedPerSecondUs);
  stale_ |= playback_.advance(source(), now_s);
  playback_.speed = speed;
  return moving;
}

bool RunPlayer::refresh(const WindowChoice& choose) {
  if (!source_) return false;
  if (stale_) first_conflict_ = find_first_conflict(*source_, simulator(), observation_);
  const LogWindow wanted = choose(observation_);
  if (!stale_ && wanted.first == window_.first && wanted.count == window_.count) return false;
  window_ = wanted;
  observation_ = source_->observe(window_);
  // This very event may have made the logs grow past the window.
  if (const LogWindow after = choose(observation_);
      after.first != window_.first || after.count != window_.count) {
    window_ = after;
    observation_ = source_->observe(window_);
  }
  narration_ = source_->narration();
  violations_ = source_->violations();
  expectations_ = source_->expectations();
  stale_ = false;
  return true;
}

void RunPlayer::follow_run() {
  stale_ = true;
  playback_.show(source_ ? source_->now_us() : 0);
}

void RunPlayer::play(bool on) {
  if (!on || !source_) return playback_.stop();
  if (playback_.shown_us() >= source_->end_us()) {
    source_->seek(0);
    follow_run();
  }
  playback_.play(*source_);
}

bool RunPlayer::apply(const Command& command, Shell& shell) {
  using Kind = Command::Kind;
  if (command.kind == Kind::set_speed) {
    playback_.speed = command.speed;
    return true;
  }
  if (command.kind == Kind::play || command.kind == Kind::pause) {
    if (command.kind == Kind::play) shell.notice.dismiss_notice();
    play(command.kind == Kind::play);
    return true;
  }
  if (command.kind == Kind::perform && simulator() != nullptr) {
    shell.notice.dismiss_notice();
    // The action happens at the time on the clock, which may be later than the last event.
    const auto done = simulator()->perform(command.action, playback_.gliding() ? 0 : playback_.shown_us());
    if (!done) shell.notice.show_error(done.error().text);
    stale_ = true;
    if (done && !playback_.playing()) follow_run();
    return true;
  }
  if (!source_ || !move(command)) return false;
  shell.notice.dismiss_notice();
  playback_.stop();
  stale_ = true;
  const bool stepped = command.kind == Kind::step || command.kind == Kind::step_back;
  const bool two_sides = simulator() != nullptr && simulator()->beside() != nullptr;
  if (stepped && !shell.reduced_motion && !two_sides && playback_.glide_to(source_->now_us())) {
    before_glide_ = std::exchange(observation_, source_->observe(window_));
  } else if (command.kind == Kind::seek_time) {  // The playhead stays under the pointer, also between events.
    playback_.show(
        std::clamp(command.time_us, source_->now_us(), std::max(source_->now_us(), source_->end_us())));
  } else {
    follow_run();
  }
  return true;
}

bool RunPlayer::move(const Command& command) {
  using Kind = Command::Kind;
  switch (command.kind) {
    case Kind::step:
      source_->step(Stop(command.unit, command.text));
      return true;
    case Kind::step_back:
      source_->step_back(Stop(command.unit, command.text));
      return true;
    case Kind::to_start:
      source_->seek(0);
      return true;
    case Kind::to_end:
      source_->run_until(source_->end_us());
      return true;
    case Kind::seek_event:
      source_->seek(command.number);
      return true;
    case Kind::seek_time:
      source_->seek_time(command.time_us);
      return true;
    case Kind::lesson_step:
      go_to_narration_step(command.number);
      return true;
    default:
      break;
  }
  Run* run = simulator();
  if (run == nullptr) return false;
  switch (command.kind) {
    case Kind::undo:
      run->undo();
      return true;
    case Kind::go_to_branch:
      run->go_to_branch(command.number);
      return true;
    case Kind::delete_branch:
      run->delete_branch(command.number);
      return true;
    case Kind::name_branch:
      run->name_branch(run->branch(), command.text);
      return true;
    default:
      return false;
  }
}

void RunPlayer::go_to_narration_step(uint64_t step) {
  // Steps that have not been reached yet are computed one at a time.
  for (size_t tries = 0; tries <= narration_.size(); ++tries) {
    const std::vector<LessonStep> steps = source_->narration();
    if (step >= steps.size()) return;
    if (steps[step].reached) {
      source_->seek(steps[step].event);
      return;
    }
    if (!source_->step(StepUnit::narration)) return;
  }
}

const Observation& RunPlayer::cluster_observation() const {
  return playback_.gliding() && before_glide_.event.number < observation_.event.number ? before_glide_
                                                                                       : observation_;
}

const Timeline& RunPlayer::timeline() const {
  static const Timeline kNoTimeline;
  return source_ ? source_->timeline() : still_ ? still_->timeline : kNoTimeline;
}

TimeUs RunPlayer::end_us() const {
  return source_ ? source_->end_us() : still_ ? still_->end_us : 0;
}

Frame RunPlayer::frame(const Shell& shell) const {
  static const Scenario kNoScenario;
  const FrameSetting setting{.scenario = source_  ? source_->scenario()
                                         : still_ ? still_->scenario
                                                  : kNoScenario,
                             .lesson = narration_,
                             .shown_us = playback_.shown_us(),
                             .end_us = end_us(),
                             .playing = playback_.playing(),
                             .reduced_motion = shell.reduced_motion,
                             .now_s = shell.now_s,
                             .violations = source_ ? &violations_ : nullptr,
                             .expectations = source_ ? &expectations_ : nullptr,
                             .run = simulator(),
                             .answers = still_ ? &still_->answers : nullptr,
                             .start_search = shell.platform.start_search,
                             .spread = shell.platform.spread,
                             .read_only = !still_ && simulator() == nullptr,
                             .recording = source_ ? source_->recording() : nullptr,
                             .first_conflict = first_conflict_};
  return {setting, observation_, timeline()};
}

void handle_transport_keys(Context& context) {
  using Kind = Command::Kind;
  const ImGuiIO& io = ImGui::GetIO();
  if (io.WantTextInput) return;
  if (!std::exchange(context.selection.slider, false)) {  // A focused slider takes the arrows itself.
    const StepUnit unit = io.KeyShift ? StepUnit::leader : io.KeyCtrl ? StepUnit::event : StepUnit::change;
    if (key_pressed(ImGuiKey_RightArrow, true))
      context.commands.push_back({.kind = Kind::step, .unit = unit});
    if (key_pressed(ImGuiKey_LeftArrow, true))
      context.commands.push_back({.kind = Kind::step_back, .unit = unit});
    if (key_pressed(ImGuiKey_Home)) ask(context, Kind::to_start);
    if (key_pressed(ImGuiKey_End)) ask(context, Kind::to_end);
  }
  if (io.KeyCtrl && key_pressed(ImGuiKey_Z)) ask(context, Kind::undo);
  for (const unsigned character : typed_shortcuts())
    if (character == ' ') ask(context, context.frame.playing ? Kind::pause : Kind::play);
}

std::vector<KeyLine> transport_key_lines() {
  return {{"Space", "play or pause"},
          {"→  ←", "step forward or back"},
          {"Ctrl →  ←", "step by a single event"},
          {"Shift →  ←", "next or previous leader change"},
          {"Home  End", "jump to the start or end"}};
}

}  // namespace paxoscope::ui
