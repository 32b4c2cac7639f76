#include "ui/screens/lab/lab_transport.h"

#include <functional>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_file.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/timeline/clocks/clock_example.h"
#include "ui/views/tools/traitor/tray_model.h"

namespace paxoscope::ui {
namespace {

/// Returns whether `player` is at the end of a simulation without a script, which has no natural end.
bool at_open_end(const RunPlayer& player) {
  const Run* run = player.simulator();
  if (run == nullptr || !run->scenario().steps.empty() || player.playback().playing()) return false;
  return player.playback().shown_us() >= run->end_us() || is_at_last_event(*run);
}

}  // namespace

bool LabTransport::advance() {
  RunPlayer& player = lab_.player;
  if (lab_.live) lab_.live->advance(player);
  if (Run* run = player.simulator()) run->pause_at_tray(user_empties_tray(*run));
  bool moves = player.advance(lab_.shell.now_s);
  moves |= lab_.debugger.update(moves);
  moves |= lab_.subjects.work(player.playback().playing());
  if (lab_.presses == 0 && lab_.subjects.wants_next(lab_.shell.now_s, player.playback().speed))
    lab_.presses = 1;
  return follow_presses() || moves;
}

void LabTransport::announce_event() {
  const EventView& event = lab_.player.observation().event;
  if (lab_.player.source() == nullptr ||
      ((lab_.player.playback().playing() || (lab_.live && lab_.live->following())) && event.heartbeat))
    return;
  const std::string words = lab_.view() ? lab_.announcer.words_for_step(event.number, lab_.subjects.told(),
                                                                        lab_.shell.notice.visible())
                                        : lab_.announcer.words_for_event(event, lab_.player.narration());
  if (!words.empty()) lab_.shell.semantics.say(words);
}

void LabTransport::announce() {
  announce_event();
  const bool at_end = at_open_end(lab_.player);
  if (std::exchange(announced_end_, at_end) || !at_end) return;
  lab_.add_notice(concat("The run has reached its set length of ",
                         lab_.player.end_us() / 1000 % 1000 == 0
                             ? concat(lab_.player.end_us() / 1'000'000, " s")
                             : time_label(lab_.player.end_us()),
                         lab_.player.end_us() < kMaxScenarioDurationUs ? ". Press Play to extend it."
                                                                       : ", which is the limit."));
}

void LabTransport::apply(const PlayerCommand& command) {
  Run* run = lab_.player.simulator();
  lab_.presses = 0;
  // The user's actions become part of the story that is being told. Space asks for Play also while it is.
  const bool was_telling = lab_.subjects.is_telling();
  if (!std::holds_alternative<cmd::Perform>(command) && !std::holds_alternative<cmd::SetSpeed>(command))
    lab_.subjects.stop_telling();
  if (std::holds_alternative<cmd::Play>(command) && (was_telling || lab_.subjects.start_telling())) {
    // The user has read this step already, so the next one comes at once.
    if (!was_telling && !lab_.subjects.view().is_moving()) lab_.presses = 1;
    return lab_.shell.notice.dismiss_notice();
  }
  if (std::holds_alternative<cmd::Play>(command) && !at_open_end(lab_.player) && retell_story()) return;
  if (std::holds_alternative<cmd::Undo>(command) && run != nullptr &&
      lab_.runs.previous().undo_restores(*run))
    return loader_.apply(cmd::RestoreRun{});
  if (std::holds_alternative<cmd::Play>(command) && at_open_end(lab_.player) &&
      lab_.player.end_us() < kMaxScenarioDurationUs)
    return loader_.apply(cmd::ExtendRun{});
  // Run until goes past the set length. A plain Step does not, because in an idle cluster it would only skip
  // to the next end.
  const auto* step = std::get_if<cmd::Step>(&command);
  if (step != nullptr && step->until.unit != StepUnit::change && at_open_end(lab_.player) &&
      lab_.player.end_us() < kMaxScenarioDurationUs) {
    loader_.extend_run();
    run = lab_.player.simulator();
  }
  const bool acts_on_both = std::holds_alternative<cmd::Perform>(command) && lab_.compares();
  const size_t skipped = acts_on_both ? run->skipped_actions(true).size() : 0;
  lab_.player.apply(command, lab_.shell);
  if (acts_on_both) lab_.report_skipped_on_right(skipped);
  if (std::holds_alternative<cmd::Perform>(command) && run != nullptr && !run->journal().empty() &&
      run->journal().back().after_event + 1 == run->event())
    lab_.subjects.show_action();
  if (std::holds_alternative<cmd::Undo>(command)) lab_.subjects.follow_step();
  // A run pauses at its first violation, but a counterexample continues until the damage shows.
  const std::optional<Diagnosis>& diagnosis = lab_.debugger.state().diagnosis;
  if (std::holds_alternative<cmd::ToEnd>(command) && diagnosis && run != nullptr && !run->at_pause() &&
      run->event() >= diagnosis->last_event && run->event() < diagnosis->damage_event)
    lab_.player.apply(cmd::SeekEvent{diagnosis->damage_event}, lab_.shell);
}

void LabTransport::seek_event(uint64_t event) {
  if (!lab_.intercept(cmd::SeekEvent{event})) apply(cmd::SeekEvent{event});
}

void LabTransport::replay_actions() {
  Run& run = *lab_.player.simulator();
  lab_.player.playback().last_paced_event = run.event();
  run.seek(0);
  lab_.player.follow_run();
  lab_.player.play(true);
  lab_.timeline_view.order_chosen = lab_.timeline_view.event_order = true;
  lab_.shell.notice.add_notice("Choose Solve to return to your question.");
}

void LabTransport::present_clock_example() {
  lab_.timeline_view.order_chosen = lab_.timeline_view.event_order = true;
  lab_.timeline_view.clocks = lab_.timeline_view.vector_clocks = true;
  lab_.workspace.maximized = LabPart::timeline;
  for (const uint64_t event : {kClockExampleEnd, kClockExampleQuestion}) seek_event(event);
}

// --- The story

void LabTransport::step_story(bool backwards) {
  if (!lab_.view()) return;
  lab_.shell.notice.dismiss();
  lab_.player.play(false);
  lab_.subjects.stop_telling();
  if (!backwards) {
    if (!lab_.subjects.view().finish_motion()) ++lab_.presses;
    return;
  }
  lab_.presses = 0;
  // A clicker alone leads through all demonstrations, and back.
  if (Run* run = lab_.player.simulator();
      lab_.subjects.is_at_opening() && lab_.runs.previous().undo_restores(*run) &&
      lab_.runs.previous().top()->scenario().topic == kDemonstrationTopic &&
      lab_.runs.previous().top()->scenario().title != run->scenario().title)
    return loader_.apply(cmd::RestoreRun{});
  if (!lab_.subjects.invites()) lab_.subjects.go_back(std::bind_front(&LabTransport::seek, this));
}

bool LabTransport::retell_story() {
  if (!lab_.view() || lab_.player.simulator() == nullptr) return false;
  StoryPlayer& player = lab_.subjects.view().player();
  if (!player.is_complete() || player.passed().size() < 2) return false;
  const ComparedMoment first = player.stops().front().moment;
  player.forget_moves();
  seek(first);
  lab_.subjects.follow_step();
  lab_.subjects.resume_telling();
  return true;
}

void LabTransport::seek(const ComparedMoment& moment) {
  if (!lab_.compares()) return seek_event(moment.events[0].value_or(0));
  lab_.player.simulator()->seek_sides(moment);
  lab_.player.follow_run();
}

bool LabTransport::follow_presses() {
  if (!lab_.view()) lab_.presses = 0;
  if (lab_.presses == 0) return false;
  const uint32_t later_presses = lab_.presses - 1;
  const bool is_telling = lab_.subjects.is_telling();
  if (const size_t due = lab_.subjects.due_demonstration(lab_.selection); due != 0)
    loader_.demonstrate(due);
  else if (!reach_next_stop())
    return true;
  if (is_telling) lab_.subjects.resume_telling();
  lab_.presses = later_presses;
  return true;
}

bool LabTransport::lasts_until(TimeUs time_us) {
  if (time_us <= lab_.player.simulator()->end_us()) return true;
  const uint32_t presses = lab_.presses;
  lab_.presses = loader_.extend_run() ? presses : 0;
  if (lab_.presses == 0) lab_.subjects.stop_telling();
  return false;
}

bool LabTransport::reach_next_stop() {
  constexpr uint64_t kEventsPerFrame = 1000;
  const std::optional<StoryPlayer::Stop> stop = lab_.subjects.view().player().next_stop();
  if (!stop) return false;
  if (Run* run = lab_.player.simulator()) {
    if (!lasts_until(stop->moment.time_us)) return false;
    // A distant step is computed over several frames, while the view stays where it is.
    if (const uint64_t known = run->simulation().last_event();
        !lab_.compares() && stop->moment.events[0] > known + kEventsPerFrame) {
      const uint64_t position = run->event();
      run->seek(known + kEventsPerFrame);
      run->seek(position);
      if (run->simulation().last_event() > known) return false;
    }
  }
  lab_.subjects.go_forward(*stop, std::bind_front(&LabTransport::seek, this));
  return true;
}

}  // namespace paxoscope::ui
