#include "ui/screens/lab/lab_commands.h"

#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "ui/screens/lab/experiment_commands.h"
#include "ui/screens/lab/lab_export.h"
#include "ui/views/common/server_following.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

void toggle_lab_lecture(LabModel& lab) {
  lab.workspace.presenting = !lab.workspace.presenting && !phone();
  lab.workspace.presenter_panel = false;
  // A script's narration is told in Everything.
  if (lab.workspace.presenting && !lab.view() && lab.player.simulator() != nullptr &&
      lab.player.source()->narration().empty())
    lab.subjects.open_likeliest();
}

void show_known_bug(LabModel& lab, const std::string& switch_id) {
  const std::string protocol = lab.player.observation().protocol;
  if (!lab.debugger.open_known_counterexample(protocol, switch_id))
    lab.shell.notice.show_error(
        concat("There is no built-in counterexample for ", switch_id, " in ", protocol_name(protocol), "."));
}

void apply_to_view(LabModel& lab, LabLoader& loader, LabTransport& transport, const ViewCommand& command) {
  RunSource* source = lab.player.source();
  std::visit(
      Overloaded{
          [&](const cmd::SelectServer& select) {
            if (select.server != 0 && server_of(lab.player.observation(), select.server) == nullptr) return;
            lab.selection.server = select.server;
            stop_following_servers(lab.memory);
            lab.selection.chosen = {};
          },
          [&](const cmd::OpenMenu& open) { lab.selection.menu = open.item; },
          [&](const cmd::ToggleChosen&) { lab.selection.nobody_knows = !lab.selection.nobody_knows; },
          [&](const cmd::ShowStage&) { lab.workspace.show_stage(); },
          [&](const cmd::ShowPanel& panel) {
            lab.subjects.open(std::nullopt);
            lab.workspace.show_panel(panel.id);
          },
          [&](const cmd::ShowSubject& show) {
            // Coming from Everything is no choice among the views.
            if (lab.view() && show.subject) lab.subjects.set_follows(false);
            const Run* run = lab.player.simulator();
            if (!lab.view() && show.subject && run != nullptr && run->event() == 0)
              if (const uint64_t opening = counterexample_opening(*run); opening != 0)
                transport.seek_event(opening);
            lab.subjects.open(show.subject);
          },
          [&](const cmd::StepStory& step) { transport.step_story(step.backwards); },
          [&](const cmd::ShowStoryStep& step) {
            transport.seek_event(step.event);
            lab.subjects.follow_step();
          },
          [&](const cmd::ShowMoreToTry&) { lab.subjects.show_more_to_try(); },
          [&](const cmd::FollowStory& follow) {
            lab.subjects.set_follows(follow.follows);
            lab.subjects.follow_step();
          },
          [&](const cmd::AskClass&) {
            if (!lab.workspace.presenting || !lab.view()) return;
            if (!lab.subjects.offers_vote() && !lab.subjects.vote().is_shown())
              lab.add_brief_notice("There is no question with one right answer at this step.");
            lab.subjects.toggle_vote();
          },
          [&](const cmd::OpenMessageFilter& open) { lab.run_menu.open(RunMenu::Page::shown, open.at); },
          [&](const cmd::ShowExperiment& show) { lab.subjects.show_experiment(show); },
          [&](const cmd::TogglePresenter&) { toggle_lab_lecture(lab); },
          [&](const cmd::Unmark&) { lab.unmark(); },
          [&](const cmd::SetPauses&) {
            if (source != nullptr) source->pause_at(lab.run_menu.pauses);
          },
          [&](const cmd::ShowKnownBug& bug) { show_known_bug(lab, bug.switch_id); },
          [&](const cmd::ReturnToTest&) {
            if (lab.tested) loader.show_source(std::move(lab.tested));
          },
          [&](const cmd::MarkMoment&) {
            if (source != nullptr) lab.marked.mark(*source);
            lab.show_marked_moment();
          },
      },
      command);
}

}  // namespace

void apply_lab_command(LabModel& lab, LabLoader& loader, LabTransport& transport, const Command& command) {
  if (lab.intercept(command)) return;
  // A comparison's first client must send the same commands on both sides too.
  if (const auto* perform = command_if<cmd::Perform>(command);
      perform != nullptr && perform->action.kind == ActionKind::add_client && lab.compares() &&
      !lab.borrows() && lab.player.simulator()->world().clients().empty() &&
      !lab.player.simulator()->scenario().world.same_commands)
    loader.compare_with(current_options(*lab.player.simulator()).right.value_or(RightSide()), true);
  if (const auto* perform = command_if<cmd::Perform>(command);
      perform != nullptr && edit_with_action(lab, loader, *perform))
    return;
  std::visit(Overloaded{
                 [&](const PlayerCommand& one) { transport.apply(one); },
                 [&](const ViewCommand& one) { apply_to_view(lab, loader, transport, one); },
                 [&](const SimulationCommand& one) {
                   if (lab.player.simulator() != nullptr) loader.apply(one);
                 },
                 [&](const DebugCommand& one) {
                   if (lab.player.source() == nullptr) return;
                   lab.debugger.apply(one);
                   if (std::holds_alternative<cmd::FindWatched>(one))
                     lab.announcer.skip(lab.player.source()->event());
                 },
                 [&](const cmd::Share& one) { share_from_lab(lab, one); },
                 [&](const cmd::EditExperiment& one) { edit_experiment(lab, loader, one); },
                 [](const cmd::ToggleAttached&) {},  // Only a live session has anything to detach from.
                 [](const AppCommand&) { PAXO_ASSERT(false); },
             },
             command);
}

}  // namespace paxoscope::ui
