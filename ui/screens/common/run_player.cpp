#include "ui/screens/common/run_player.h"

#include <algorithm>
#include <utility>

#include "base/overloaded.h"
#include "engine/run/properties/log_conflicts.h"
#include "engine/run/run.h"
#include "ui/chrome/control_bar.h"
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
std::vector<LogIndex> find_differing_indexes(const RunSource& source, const Run* simulator,
                                             const Observation& last) {
  constexpr uint32_t kObservedEntries = 128;
  if (simulator != nullptr) return differing_log_indexes(simulator->world());
  LogIndex committed = UINT64_MAX, longest = 0;
  for (const ServerView& server : last.servers) {
    committed = std::min(committed, server.decided_index);
    longest = std::max(longest, server.log_length);
  }
  if (longest <= kObservedEntries) committed = 0;  // A faulty cluster may have committed conflicting entries.
  return differing_log_indexes(source.observe({committed + 1, kObservedEntries}));
}

}  // namespace

void RunPlayer::show(std::unique_ptr<RunSource> source) {
  source_ = std::move(source);
  still_.reset();
  observation_ = source_ ? source_->observe(window_) : Observation();  // The first layout depends on it.
  narration_.clear();
  differing_indexes_.clear();
  playback_.stop();
  playback_.last_paced_event = 0;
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
  if (const Run* run = simulator(); run != nullptr && run->event() >= playback_.last_paced_event &&
                                    awaits_first_election(*run, observation_))
    playback_.speed =
        std::max(speed, static_cast<float>(run->scenario().world.election_timeout_us) / kPlayedPerSecondUs);
  stale_ |= playback_.advance(source(), now_s);
  playback_.speed = speed;
  return moving;
}

bool RunPlayer::refresh(const WindowChoice& choose) {
  if (!source_) return false;
  if (stale_) differing_indexes_ = find_differing_indexes(*source_, simulator(), observation_);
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

void RunPlayer::apply(const PlayerCommand& command, Shell& shell) {
  Run* run = simulator();
  // Both of these make a change only if there is something to change, and then stop the playback.
  const auto move = [&](const auto& change) {
    if (!source_) return;
    change();
    shell.notice.dismiss_notice();
    show_move(command, shell.reduced_motion);
  };
  const auto edit = [&](const auto& change) {
    playback_.last_paced_event = 0;
    if (run != nullptr) move(change);
  };
  std::visit(Overloaded{
                 [&](const cmd::SetSpeed& set) { playback_.speed = set.speed; },
                 [&](const cmd::Play&) {
                   shell.notice.dismiss_notice();
                   play(true);
                 },
                 [&](const cmd::Pause&) { play(false); },
                 [&](const cmd::Perform& perform) { act(perform, shell); },
                 [&](const cmd::Step& step) { move([&] { source_->step(step.until); }); },
                 [&](const cmd::StepBack& step) { move([&] { source_->step_back(step.until); }); },
                 [&](const cmd::ToStart&) { move([&] { source_->seek(0); }); },
                 [&](const cmd::ToEnd&) { move([&] { source_->run_until(source_->end_us()); }); },
                 [&](const cmd::SeekEvent& seek) { move([&] { source_->seek(seek.event); }); },
                 [&](const cmd::SeekTime& seek) { move([&] { source_->seek_time(seek.time_us); }); },
                 [&](const cmd::SeekNarration& seek) { move([&] { go_to_narration_step(seek.step); }); },
                 [&](const cmd::Undo&) { edit([&] { run->undo(); }); },
                 [&](const cmd::GoToBranch& to) { edit([&] { run->branches().switch_to(to.branch); }); },
                 [&](const cmd::DeleteBranch& which) { edit([&] { run->branches().remove(which.branch); }); },
                 [&](const cmd::NameBranch& rename) {
                   edit([&] { run->branches().rename(run->branches().current(), rename.name); });
                 },
                 [&](const cmd::PlayBranch& branch) {
                   Result<void> played;
                   edit([&] { played = run->branches().play(branch.name, branch.moves); });
                   if (!played) shell.notice.show_error(played.error().text);
                 },
             },
             command);
}

void RunPlayer::act(const cmd::Perform& command, Shell& shell) {
  if (simulator() == nullptr) return;
  shell.notice.dismiss_notice();
  playback_.last_paced_event = 0;
  if (!command.joins_previous) has_begun_choice_ = false;
  // The action happens at the time on the clock, which may be later than the last event.
  const auto done = has_begun_choice_ ? simulator()->perform_with_previous(command.action)
                                      : simulator()->perform(command.action,
                                                             playback_.gliding() ? 0 : playback_.shown_us());
  if (!done) shell.notice.show_error("That is not possible: " + done.error().text);
  has_begun_choice_ |= done.has_value();
  stale_ = true;
  if (done && !playback_.playing()) follow_run();
}

void RunPlayer::show_move(const PlayerCommand& command, bool reduced_motion) {
  playback_.stop();
  stale_ = true;
  const bool stepped =
      std::holds_alternative<cmd::Step>(command) || std::holds_alternative<cmd::StepBack>(command);
  const bool two_sides = simulator() != nullptr && simulator()->beside() != nullptr;
  if (stepped && !reduced_motion && !two_sides && playback_.glide_to(source_->now_us())) {
    before_glide_ = std::exchange(observation_, source_->observe(window_));
  } else if (const auto* seek = std::get_if<cmd::SeekTime>(&command)) {
    // The playhead stays under the pointer, also between events.
    playback_.show(
        std::clamp(seek->time_us, source_->now_us(), std::max(source_->now_us(), source_->end_us())));
  } else {
    follow_run();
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
                             .differing_indexes = &differing_indexes_};
  return {setting, observation_, timeline()};
}

void handle_transport_keys(Context& context) {
  const ImGuiIO& io = ImGui::GetIO();
  if (io.WantTextInput) return;
  if (!context.semantics.arrow_keys_are_claimed()) {
    const StepUnit unit = io.KeyShift       ? StepUnit::leader
                          : shortcut_held() ? StepUnit::event
                                            : StepUnit::change;
    if (key_pressed(ImGuiKey_RightArrow, true)) ask(context, cmd::Step{unit});
    if (key_pressed(ImGuiKey_LeftArrow, true)) ask(context, cmd::StepBack{unit});
    if (key_pressed(ImGuiKey_Home)) ask(context, cmd::ToStart{});
    if (key_pressed(ImGuiKey_End)) ask(context, cmd::ToEnd{});
  }
  if (shortcut_held() && key_pressed(ImGuiKey_Z)) ask(context, cmd::Undo{});
  for (const unsigned character : typed_shortcuts())
    if (character == ' ') ask(context, play_or_pause(context.frame.playing));
}

std::vector<KeyLine> transport_key_lines() {
  return {{"Space", "play or pause"},
          {"→  ←", "step forward or back"},
          {shortcut_name("→  ←"), "step by a single event"},
          {"Shift →  ←", "next or previous leader change"},
          {"Home  End", "jump to the start or end"}};
}

}  // namespace paxoscope::ui
