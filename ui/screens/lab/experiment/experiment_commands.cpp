#include "ui/screens/lab/experiment/experiment_commands.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/text.h"
#include "engine/run/places/experiment_script.h"

namespace paxoscope::ui {
namespace {

bool has_later_user_action(const Run& run) {
  const std::vector<ScenarioStep>& steps = run.scenario().steps;
  const size_t reached = run.simulation().state().director.reached().size();
  return (!run.journal().empty() && run.journal().back().after_event >= run.event()) ||
         std::any_of(
             steps.begin() + static_cast<ptrdiff_t>(reached), steps.end(),
             [](const ScenarioStep& step) { return step.author == StepAuthor::user && !step.is_off; });
}

/// Returns false, after saying why, if the scenario cannot be played.
bool play_edited(LabModel& lab, LabLoader& loader, const Result<Scenario>& scenario, bool joins_previous) {
  auto run =
      scenario.and_then([&](const Scenario& edited) { return run_like(*lab.runs.current(), edited, true); });
  if (!run) {
    lab.shell.notice.show_error(concat("That is not possible: ", run.error().text));
    return false;
  }
  loader.show_edited(std::move(*run), !joins_previous);
  return true;
}

void play_to_rest(LabModel& lab, LabLoader& loader, const Result<Scenario>& scenario, bool joins_previous) {
  ExperimentEditor& editor = lab.subjects.experiment();
  lab.subjects.view().player().advance();
  Outcomes before = joins_previous ? editor.before() : outcomes_of(lab.subjects.view().player().story());
  if (!play_edited(lab, loader, scenario, joins_previous)) return;
  Run& run = *lab.runs.current();
  StoryPlayer& player = lab.subjects.view().player();
  player.advance();
  while (player.stops().back().moment.time_us > run.end_us() && run.extend()) player.advance();
  player.go_forward(player.stops().back(), *lab.view(), std::bind_front(seek_moment, std::ref(run)));
  player.forget_moves();
  lab.player.follow_run();
  editor.show_edit(std::move(before));
}

}  // namespace

void edit_experiment(LabModel& lab, LabLoader& loader, const cmd::EditExperiment& edit) {
  ExperimentEditor& editor = lab.subjects.experiment();
  if (!editor.is_open()) return;
  editor.refresh(lab.subjects.view().player(), lab.comparison.names());
  play_to_rest(lab, loader, editor.edited(*lab.runs.current(), edit), false);
}

bool edit_with_action(LabModel& lab, LabLoader& loader, const cmd::Perform& command) {
  const Run* run = lab.runs.current();
  // Everything keeps both futures as branches instead.
  if (run == nullptr || !lab.view()) return false;
  if (ExperimentEditor& editor = lab.subjects.experiment(); editor.is_replacing()) {
    play_to_rest(lab, loader, editor.with_replacement(*run, command.action, command.joins_previous),
                 command.joins_previous);
    return true;
  }
  if (!has_later_user_action(*run)) return false;
  const Playback& playback = lab.player.playback();
  const JournalEntry entry{run->event(), command.action, playback.gliding() ? -1 : playback.shown_us()};
  PlacedActions actions;
  size_t position = 0;
  const Result<Scenario> scenario = run->simulation().check_action(entry).and_then([&] {
    actions = place_actions(run->simulation(), {.insertion = entry});
    position = inserted_position(actions, entry);
    name_messages(actions, position + 1);
    return with_script(run->scenario(), actions);
  });
  if (!play_edited(lab, loader, scenario, command.joins_previous)) return true;
  Run& edited = *lab.runs.current();
  edited.seek(place_actions(edited.simulation())[position].after_event + 1);
  lab.player.follow_run();
  lab.subjects.show_action();
  lab.add_brief_notice("The action is inserted. Your later actions keep their places.");
  return true;
}

}  // namespace paxoscope::ui
