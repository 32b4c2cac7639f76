#include "ui/screens/lab/lab_keys.h"

#include <algorithm>
#include <cctype>

#include "base/text.h"
#include "ui/chrome/action_keys.h"
#include "ui/chrome/blank_screen.h"
#include "ui/chrome/control_bar.h"
#include "ui/kit/open_menu.h"
#include "ui/kit/widgets.h"
#include "ui/screens/common/run_player.h"
#include "ui/screens/common/screen.h"
#include "ui/views/cluster/lab_picking.h"
#include "ui/views/cluster/links.h"
#include "ui/views/common/task_view.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/menus/menus.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/tools/panels.h"
#include "ui/views/tools/script/steps.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

void change_speed(Context& context, float speed, int direction) {
  const auto index = static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, speed) - kSpeeds);
  ask(context, cmd::SetSpeed{kSpeeds[std::clamp(index + direction, 0, kSpeedCount - 1)]});
}

void change_narration_step(Context& context, int direction) {
  if (failed_run(context.frame) != nullptr) return step_through_story(context, direction);
  const int step = present_step(context.frame.lesson) + direction;
  if (step >= 0 && step < static_cast<int>(context.frame.lesson.size()))
    ask(context, cmd::SeekNarration{static_cast<size_t>(step)});
}

/// Returns the keys of the panels that are offered, three to a line.
std::vector<KeyLine> panel_key_lines(const Frame& frame) {
  std::vector<KeyLine> lines;
  size_t count = 0;
  for (const Panel& panel : panels()) {
    if (panel.key == 0 || !applies(panel, frame)) continue;
    if (count++ % 3 == 0) lines.emplace_back();
    KeyLine& line = lines.back();
    std::string name = name_of(panel, frame.observation);
    name[0] = static_cast<char>(std::tolower(name[0]));
    line.keys += line.keys.empty() ? "" : "  ";
    line.keys += panel.key;
    append_item(line.what, ", ", name);
  }
  return lines;
}

/// Offers each typed shortcut to `take`, and leaves those for which it returns false to other handlers.
template <class Take>
void take_typed_shortcuts(const Take& take) {
  ImVector<ImWchar>& typed = ImGui::GetIO().InputQueueCharacters;
  int position = 0;
  for (const unsigned character : typed_shortcuts()) {
    if (take(character))
      typed.erase(typed.begin() + position);
    else
      ++position;
  }
}

bool take_action_key(Context& context, unsigned character) {
  const ActionPicker& picker = context.selection.picker;
  const Observation& seen = context.frame.observation;
  if (const std::optional<ServerId> server = typed_server(picker, seen, character))
    return pick_server(context, *server);
  const ActionKey* key = typed_action(character);
  if (key == nullptr || !offers_action(context.frame, key->kind)) return false;
  if (key->action == PickableAction::none) {
    cancel_pick(context);
    if (has_link_to_heal(seen)) perform(context, {.kind = key->kind});
  } else if (key->action == picker.action() && picker.can_apply(seen)) {
    apply_pick(context);
  } else {
    toggle_pick(context, key->action);
  }
  return true;
}

/// Handles the letters that mean something else without Shift. Returns whether `key` is one of them.
bool handle_shifted_lab_key(Context& context, unsigned key, RunMenu& menu) {
  const Frame& frame = context.frame;
  const ImVec2 size = ImGui::GetIO().DisplaySize;
  if (key >= 'a' && key <= 'i') {
    const auto server = static_cast<ServerId>(key - 'a' + 1);
    if (server_of(frame.observation, server) == nullptr) return true;
    ask(context, cmd::SelectServer{server});
    ask(context, cmd::ShowPanel{PanelId::state});
    return true;
  }
  switch (key) {
    case 'r':
      if (frame.task == nullptr) menu.open(RunMenu::Page::until, {px(16), size.y});
      return true;
    case 'v':
      ask(context, frame.marked != nullptr ? Command(cmd::Unmark{}) : cmd::MarkMoment{});
      return true;
    case 'w':
      if (const uint64_t cause = frame.observation.event.cause_event; cause != 0)
        ask(context, cmd::SeekEvent{cause});
      return true;
    case 'x':
      if (!frame.read_only) ask(context, faults_command(context.memory, {size.x / 3, px(112)}, false));
      return true;
    default:
      return false;
  }
}

}  // namespace

void take_action_keys(Context& context, bool letter_keys) {
  if (context.frame.read_only || menu_is_open()) return;
  if (is_apply_key_pressed(context.selection.picker, context.frame.observation)) {
    apply_pick(context);
    context.selection.chosen = {};  // Otherwise the same Enter would deliver the chosen message.
  }
  if (letter_keys)
    take_typed_shortcuts([&](unsigned character) { return take_action_key(context, character); });
}

void take_lecture_keys(Context& context, bool letter_keys) {
  const bool is_shifted = ImGui::GetIO().KeyShift;
  // Otherwise N and P move through the narration.
  const bool letters_step =
      letter_keys && context.frame.lesson.empty() && failed_run(context.frame) == nullptr;
  take_typed_shortcuts([&](unsigned character) {
    const unsigned key = key_cap(character);
    if (is_blanking_key(character, true))
      blank_screen(context.memory);
    else if ((key == ' ' && !is_shifted) || (key == 'N' && letters_step))
      ask(context, cmd::Step{});
    else if (key == 'P' && letters_step)
      ask(context, cmd::StepBack{});
    else if (key == 'I' && letter_keys && !is_shifted)
      ask(context, cmd::Share{ShareKind::qr_code});
    else
      return key == ' ';  // Shift Space replays a lesson's step, so here it must not start playing.
    return true;
  });
}

void take_clicker_keys(Context& context) {
  if (key_pressed(ImGuiKey_PageDown, true)) ask(context, cmd::Step{});
  if (key_pressed(ImGuiKey_PageUp, true)) ask(context, cmd::StepBack{});
}

void handle_lab_key(Context& context, unsigned character, float speed, RunMenu& menu) {
  const Frame& frame = context.frame;
  const unsigned key = character >= 'A' && character <= 'Z' ? character - 'A' + 'a' : character;
  const TimeUs end_us = std::max(frame.end_us, frame.timeline.last_time_us);
  const ImVec2 size = ImGui::GetIO().DisplaySize;
  if (ImGui::GetIO().KeyShift && handle_shifted_lab_key(context, key, menu)) return;
  switch (key) {
    case '[':
      return change_speed(context, speed, -1);
    case ']':
      return change_speed(context, speed, +1);
    case '+':
    case '=':
      return zoom_timeline(context.timeline_view, 1.5f, frame.shown_us, end_us);
    case '-':
      return zoom_timeline(context.timeline_view, 1 / 1.5f, frame.shown_us, end_us);
    case '0':
      // Without a script, a run's set length says nothing about what has happened in it.
      return fit_timeline(context.timeline_view, frame.run != nullptr && frame.scenario.steps.empty()
                                                     ? std::max(frame.timeline.last_time_us, frame.shown_us)
                                                     : end_us);
    case 'm':
      return menu.open(RunMenu::Page::shown, {px(16), size.y});
    case 'g':
      return ask(context, play_or_pause(frame.playing));
    case 'j':
      return ask(context, cmd::ReturnToLesson{});
    case 'q':
      return ask(context, cmd::TogglePresenter{});
    case 'k':
      return ask(context, cmd::AskClass{});
    case 'n':
      return change_narration_step(context, +1);
    case 'p':
      return change_narration_step(context, -1);
    case 'u':
      return ask(context, cmd::ToggleChosen{});
    case '8':
      if (frame.observation.has_shadow_log)
        show_shadow_entries(context.memory, !shows_shadow_entries(context.memory, frame.observation));
      return;
    case 'y':
      context.selection.eyes = context.selection.eyes != 0 ? 0 : context.selection.server;
      return;
    case 'l':
      // An assignment has no network settings.
      if (!frame.read_only && frame.task == nullptr)
        ask(context, faults_command(context.memory, {size.x / 3, px(112)}, true));
      return;
    default:
      for (const Panel& panel : panels())
        if (static_cast<unsigned char>(panel.key) == key && applies(panel, frame))
          ask(context, cmd::ShowPanel{panel.id});
  }
}

HelpWords lab_help(const Frame& frame) {
  std::vector<KeyLine> keys = transport_key_lines();
  const auto add = [&](const std::vector<KeyLine>& lines) {
    keys.insert(keys.end(), lines.begin(), lines.end());
  };
  if (!frame.read_only) add(action_key_lines());
  add({{"[  ]", "play slower or faster"},
       {"Shift A–I", "select a server"},
       {"Shift W", "go to the cause of this event"},
       {"Shift R", "run to an event or set breakpoints"},
       {"Shift V", "mark this moment for comparison"},
       {"Y", "selected server's point of view"},
       {"U", "show chosen values (global view)"},
       {"M", "filter messages"}});
  if (!frame.read_only)
    add({{"Shift X", "more faults"},
         {"L", "network settings"},
         {shortcut_name("Z"), "undo the last action"}});
  add({{"J", "back to the lesson"},
       {"N  P", failed_run(frame) != nullptr ? "next or previous step of the failure"
                                             : "next or previous lesson step"}});
  add(panel_key_lines(frame));
  if (frame.observation.has_shadow_log) add({{"8", "show or hide shadow entries"}});
  add({{"+  -  0", "zoom the timeline in, out or to fit"},
       {"Z", "maximize a panel, or restore it"},
       {"Q", "lecture mode"},
       {"G", "play or pause, also in lecture mode"},
       {"K  I", "ask the class, QR code (lecture mode)"},
       {".  B", "blank the screen (lecture mode)"},
       {"/", "search"},
       {"Esc", "close or deselect"}});
  if (frame.read_only)
    return {
        keys, "Mouse and touch",
        "Click a server or a message to inspect it. Pinch or Ctrl+scroll to zoom the cluster view and the "
        "timeline, and double-click the background to reset the zoom."};
  return {keys, "Mouse and touch",
          "Click a link to cut or heal it. Click a server to select it; right-click or long-press it to "
          "crash, restart, "
          "pause or isolate it. Drag a message along its link to deliver or delay it, or off the link to "
          "drop it. Draw a "
          "line across links to cut them (hold Shift to cut one direction only), or circle servers to "
          "partition the "
          "network. Pinch or Ctrl+scroll to zoom the cluster view and the timeline, and double-click the "
          "background to "
          "reset the zoom."};
}

}  // namespace paxoscope::ui
