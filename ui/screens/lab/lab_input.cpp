#include "ui/screens/lab/lab_input.h"

#include <utility>

#include "ui/kit/open_menu.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/lab_keys.h"

namespace paxoscope::ui {
namespace {

/// Lets the arrows and a clicker move through the story.
void handle_story_keys(Context& context, const LabModel& lab) {
  const bool has_story = lab.subjects.subject().has_value();
  // Elsewhere these two keys scroll the open tool.
  if (has_story || lab.workspace.presenting) take_clicker_keys(context);
  if (!has_story) return;
  for (Command& command : context.commands) {
    const auto* step = command_if<cmd::Step>(command);
    const auto* back = command_if<cmd::StepBack>(command);
    if ((step != nullptr && step->until == StepUnit::change) ||
        (back != nullptr && back->until == StepUnit::change))
      command = cmd::StepStory{back != nullptr};
  }
}

/// Closes the topmost thing. Menus, the legend and gestures handle the key themselves.
void close_topmost(Context& context, LabModel& lab, AppScreen& screen) {
  if (menu_is_open() || lab.selection.gesture || lab.selection.menu.kind != Item::Kind::none ||
      lab.shell.bar.menu != TopMenu::none || lab.run_menu.page != RunMenu::Page::closed ||
      lab.selection.legend != 0 || std::exchange(lab.shell.bar.help_open, false) || screen.dismiss_cards())
    return;
  if (lab.selection.picker.cancel()) return;
  if (lab.subjects.vote().is_shown()) return lab.subjects.vote().cancel();
  if (ExperimentEditor& experiment = lab.subjects.experiment(); experiment.is_open())
    return experiment.is_replacing() ? experiment.set_replacing(false) : experiment.close();
  if (lab.workspace.restore_one_level()) return;
  if (lab.workspace.presenting) {
    ask(context, cmd::TogglePresenter{});
  } else if (lab.workspace.sheet != PhoneSheet::none) {
    lab.workspace.sheet = PhoneSheet::none;
  } else if (lab.selection.eyes != 0) {
    lab.selection.eyes = 0;
  } else if (lab.marked.is_set() && lab.workspace.shows_panel(PanelId::differences)) {
    ask(context, cmd::Unmark{});
  } else {
    lab.selection.server = 0;
    lab.selection.chosen = {};
  }
}

}  // namespace

void handle_lab_input(Context& context, LabModel& lab, AppScreen& screen) {
  take_action_keys(context, lab.shell.letter_keys);
  if (lab.workspace.presenting) take_lecture_keys(context, lab.shell.letter_keys);
  handle_transport_keys(context);
  handle_story_keys(context, lab);
  if (key_pressed(ImGuiKey_Escape)) close_topmost(context, lab, screen);
  if (!lab.shell.letter_keys) return;
  // The zoom keys act on simulated time while a view with that axis is open.
  const bool event_order = lab.timeline_view.event_order;
  const bool has_time_axis =
      lab.workspace.shows_panel(PanelId::history) || lab.workspace.shows_panel(PanelId::epochs);
  if (lab.compares() || (has_time_axis && lab.workspace.maximized != LabPart::timeline))
    lab.timeline_view.event_order = false;
  for (const unsigned character : typed_shortcuts()) {
    if (lab.subjects.vote().take_key(character)) continue;
    if (character == 'z' || character == 'Z')
      lab.workspace.toggle_maximized(lab.layout());
    else if (!screen.handle_common_key(character))
      handle_lab_key(context, character, lab.player.playback().speed, lab.run_menu);
  }
  lab.timeline_view.event_order = event_order;
}

}  // namespace paxoscope::ui
