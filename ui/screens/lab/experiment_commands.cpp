#include "ui/screens/lab/experiment_commands.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "base/text.h"
#include "engine/run/experiment_script.h"
#include "engine/run/place_text.h"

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

/// Returns the outcomes before the edit that is about to be played, or before the one that it joins.
Outcomes outcomes_before(LabModel& lab, bool joins_previous) {
  if (joins_previous) return lab.subjects.experiment().before();
  StoryPlayer& player = lab.subjects.view().player();
  player.advance();
  ExperimentEditor& editor = lab.subjects.experiment();
  return editor.has_experiment() ? editor.outcomes() : ScriptedExperiment(player.story()).outcomes;
}

void play_to_rest(LabModel& lab, LabLoader& loader, const Result<Scenario>& scenario, bool joins_previous) {
  Outcomes before = outcomes_before(lab, joins_previous);
  if (!play_edited(lab, loader, scenario, joins_previous)) return;
  Run& run = *lab.runs.current();
  StoryPlayer& player = lab.subjects.view().player();
  player.advance();
  while (player.stops().back().moment.time_us > run.end_us() && run.extend()) player.advance();
  player.go_forward(player.stops().back(), *lab.view(), std::bind_front(seek_moment, std::ref(run)));
  player.forget_moves();
  lab.player.follow_run();
  lab.subjects.experiment().show_edit(std::move(before));
}

/// Goes to the moment before the selected action, and asks for the one that takes its place.
void begin_replacing(LabModel& lab) {
  ExperimentEditor& editor = lab.subjects.experiment();
  if (!editor.selected()) return;
  const PlacedAction& placed = editor.actions()[*editor.selected()];
  Run& run = *lab.runs.current();
  editor.set_replacing(true);
  seek_moment(run, {placed.time_us - 1, {placed.after_event, std::nullopt}});
  lab.player.follow_run();
  lab.add_brief_notice(
      concat("Your next action takes the place of “", action_label(placed.action(), run.names()), "”."));
}

/// Shows the run beside one of its other futures, at the moment at which they part.
void watch_future(LabModel& lab, LabLoader& loader, size_t step) {
  const Odds& odds = lab.subjects.experiment().luck().odds();
  const OddsStep parting = odds.steps()[step];
  const std::string other = answer_text(odds.questions().front(), !is_affirmed(odds.questions().front()),
                                        odds.experiment().phrases);
  auto run = odds.beside_future(step, odds.counts(0)[step].other_seed);
  if (!run) return lab.shell.notice.show_error(concat("That is not possible: ", run.error().text));
  const uint64_t event = parting.event - parting.pauses;
  (*run)->seek(event);
  seek_moment(**run, {(*run)->now_us(), {event, event}});
  lab.subjects.experiment().close();
  loader.show_edited(std::move(*run), true);
  lab.add_notice(
      concat("The runs part after “", parting.label, "”. On the right, ", other, ". Press Next to see why."));
  lab.shell.notice.offer("Back to your run", cmd::RestoreRun{});
}

/// Shows a run of the curve's selected point, at its first fault.
void watch_point(LabModel& lab, LabLoader& loader, uint64_t seed) {
  VaryTool& tool = lab.subjects.experiment().vary();
  auto run = tool.visit(seed);
  if (!run) return lab.shell.notice.show_error(concat("That is not possible: ", run.error().text));
  for (const PlacedAction& placed : place_actions((*run)->simulation())) {
    (*run)->seek(placed.after_event + 1);
    if (is_disturbance(placed.action())) break;
  }
  loader.show_edited(std::move(*run), !tool.is_visiting());
  // On a phone, the curve would cover the cluster.
  if (phone()) lab.subjects.experiment().close();
  lab.subjects.follow_step();
}

}  // namespace

void edit_experiment(LabModel& lab, LabLoader& loader, const cmd::EditExperiment& edit) {
  ExperimentEditor& editor = lab.subjects.experiment();
  if (!editor.is_open()) return;
  editor.refresh(lab.subjects.view().player(), lab.comparison.names());
  using Kind = cmd::EditExperiment::Kind;
  if (edit.kind >= Kind::open_change && !editor.has_experiment()) return;
  if (edit.kind == Kind::watch_future) return watch_future(lab, loader, static_cast<size_t>(edit.value));
  if (edit.kind == Kind::watch_point) return watch_point(lab, loader, static_cast<uint64_t>(edit.value));
  if (lab.compares() && has_sided_steps(lab.runs.current()->scenario()))
    return lab.shell.notice.show_error(
        "This script treats the two sides differently. Close the comparison to edit its left side.");
  if (edit.kind == Kind::replace) return begin_replacing(lab);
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
  lab.has_inserted &= command.joins_previous;
  // A branch keeps a script's narration and sides.
  if (!has_later_user_action(*run) || has_sided_steps(run->scenario()) ||
      (is_narrated(run->scenario(), true) && !has_steps_by(run->scenario(), StepAuthor::user)))
    return false;
  const Playback& playback = lab.player.playback();
  const JournalEntry entry{run->event(), command.action, playback.gliding() ? -1 : playback.shown_us()};
  PlacedActions actions;
  size_t position = 0;
  const Result<Scenario> scenario = run->simulation().check_action(entry).and_then([&] {
    actions = place_actions(run->simulation(), {.insertion = entry});
    position = inserted_position(actions, entry);
    name_messages(actions, position + 1);
    keep_links_cut(actions);
    return with_script(run->scenario(), actions);
  });
  ExperimentEditor& editor = lab.subjects.experiment();
  const std::optional<Outcomes> before =
      editor.is_open() ? std::optional(outcomes_before(lab, lab.has_inserted)) : std::nullopt;
  if (!play_edited(lab, loader, scenario, lab.has_inserted)) return true;
  lab.has_inserted = true;
  if (before) editor.show_edit(*before);
  editor.select({});
  Run& edited = *lab.runs.current();
  edited.seek(place_actions(edited.simulation())[position].after_event + 1);
  lab.player.follow_run();
  lab.subjects.show_action();
  lab.add_brief_notice("The action is inserted. Your later actions keep their places.");
  return true;
}

}  // namespace paxoscope::ui
