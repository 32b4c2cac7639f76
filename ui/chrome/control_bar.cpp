#include "ui/chrome/control_bar.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "engine/run/run.h"
#include "ui/chrome/action_keys.h"
#include "ui/chrome/members_menu.h"
#include "ui/kit/bar_button.h"
#include "ui/views/cluster/lab_picking.h"
#include "ui/views/cluster/links.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/common/task_view.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/menus/menu_choices.h"
#include "ui/views/menus/menus.h"
#include "ui/views/recording/failure_panel.h"
#include "ui/views/recording/tested_frame.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

struct Control {
  const char* key;
  BarButton look;
  /// Receives the button's rectangle, at which a menu opens.
  std::function<void(const Rect&)> press;
  float min_width = 0;    ///< In CSS pixels. It keeps the row still while the button's word changes.
  std::string hint = {};  ///< The tooltip, which names the button's keys.

  [[nodiscard]] float width() const { return std::max(bar_button_width(look), px(min_width)); }
};
using Controls = std::vector<Control>;

/// How much a row leaves out in order to fit. Each level includes the ones before it.
enum class RowDensity : uint8_t { full, no_action_icons, no_playback_words, narrow, essentials };

Control command_control(Context& context, const char* key, const BarButton& look, Command command) {
  return {key, look, [&context, command = std::move(command)](const Rect&) { ask(context, command); }};
}

Controls playback_controls(Context& context, RunMenu& menu, RowDensity density) {
  const bool playing = context.frame.playing, words = density < RowDensity::no_playback_words;
  const char* play = playing ? "Pause" : "Play";
  Controls controls = {
      command_control(context, "to start", {.icon = icon::fast_back, .label = "Jump to start"},
                      cmd::ToStart{}),
      command_control(context, "step back",
                      {.word = words ? "Back" : "", .icon = icon::step_back, .label = "Step back"},
                      cmd::StepBack{}),
      command_control(context, "play",
                      {.word = words ? play : "",
                       .icon = playing ? icon::pause : icon::play,
                       .label = play,
                       .style = ButtonStyle::primary},
                      play_or_pause(playing)),
      command_control(context, "step",
                      {.word = words ? "Step" : "", .icon = icon::step_forward, .label = "Step forward"},
                      cmd::Step{}),
  };
  controls[2].look.enabled = controls[3].look.enabled = can_play_on(context.frame);
  if (context.frame.task != nullptr) controls[2].look.style = ButtonStyle::outline;
  controls[2].min_width = words ? 84 : 44;
  if (words)
    controls.push_back(command_control(context, "to end",
                                       {.icon = icon::fast_forward, .label = "Jump to end"}, cmd::ToEnd{}));
  const auto position = static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, menu.speed) - kSpeeds);
  const char* speed = speed_label(std::min(position, kSpeedCount - 1));
  controls.push_back({"speed",
                      {.word = speed, .label = "Playback speed", .value = speed, .opens_menu = true},
                      [&menu](const Rect& rect) { menu.open(RunMenu::Page::speed, rect.min); }});
  return controls;
}

Control with_hint(Control control, std::string hint) {
  control.hint = std::move(hint);
  return control;
}

Control armed_control(Context& context, const char* key, const char* word, const char* shape,
                      PickableAction action) {
  return {key,
          {.word = word,
           .icon = shape,
           .style = ButtonStyle::filled,
           .selected = context.selection.picker.action() == action,
           .toggles = true},
          [&context, action](const Rect&) { toggle_pick(context, action); },
          0,
          action_key_hint(action)};
}

Control menu_control(Context& context, const char* key, const char* word, const Item& item,
                     bool proposes = false) {
  return {key,
          {.word = word, .style = ButtonStyle::filled, .opens_menu = true},
          [&context, item, proposes](const Rect& rect) {
            cancel_pick(context);
            open_menu(context, item, {rect.min.x, rect.max.y + px(4)});
            context.memory.of<MenuRequest>(kMenuRequest).proposes = proposes;
          }};
}

/// While an action waits for clicks, its own buttons take the place of the menus.
void add_menu_controls(Context& context, Controls& controls, RowDensity density) {
  constexpr Item kWholeCluster{Item::Kind::server, 0, 0, 0};
  const PickableAction armed = context.selection.picker.action();
  if (armed == PickableAction::none) {
    if (context.frame.task != nullptr) return;
    controls.push_back(
        with_hint(menu_control(context, "add fault", "More faults", kWholeCluster), "Key: Shift X"));
    const bool reconfigures = !manages_only_clients(context.frame.observation);
    if (reconfigures && (phone() || density >= RowDensity::narrow))
      return controls.push_back(menu_control(context, "manage", "Manage", kManageMenu));
    controls.push_back(menu_control(context, "clients menu", "Clients", kClientsMenu));
    if (reconfigures) controls.push_back(menu_control(context, "manage", "Reconfigure", kReconfigureMenu));
    return;
  }
  if (armed == PickableAction::propose)
    controls.push_back(menu_control(context, "proposal options", "Options", kWholeCluster, true));
  if (armed == PickableAction::partition && context.frame.task == nullptr)
    controls.push_back(menu_control(context, "partition shapes", "Shapes", kShapesMenu));
  if (armed == PickableAction::partition)
    controls.push_back({"apply partition",
                        {.word = "Apply",
                         .icon = icon::check,
                         .label = "Apply the partition",
                         .style = ButtonStyle::primary,
                         .enabled = context.selection.picker.can_apply(context.frame.observation)},
                        [&context](const Rect&) { apply_pick(context); },
                        0,
                        "Key: Enter"});
  controls.push_back({"cancel action",
                      {.word = "Cancel"},
                      [&context](const Rect&) { cancel_pick(context); },
                      0,
                      "Key: Esc"});
}

Controls action_controls(Context& context, RowDensity density) {
  if (context.frame.read_only) return {};
  const bool can_heal = has_link_to_heal(context.frame.observation);
  Controls controls;
  const auto offer = [&](ActionKind kind, Control control) {
    if (offers_action(context.frame, kind)) controls.push_back(std::move(control));
  };
  offer(ActionKind::propose,
        armed_control(context, "propose", "Propose", icon::plus, PickableAction::propose));
  offer(ActionKind::crash, armed_control(context, "crash", "Crash", icon::bolt, PickableAction::crash));
  if (!offers_action(context.frame, ActionKind::crash))
    offer(ActionKind::restart,
          armed_control(context, "crash", "Restart", icon::power, PickableAction::restart));
  offer(ActionKind::partition,
        armed_control(context, "partition", "Partition", icon::scissors, PickableAction::partition));
  // The menu of faults, which an assignment lacks, heals too, and Pending fires timeouts.
  if (density != RowDensity::essentials || context.frame.task != nullptr) {
    offer(
        ActionKind::heal_all,
        with_hint(command_control(
                      context, "heal",
                      {.word = "Heal", .icon = icon::link, .style = ButtonStyle::filled, .enabled = can_heal},
                      cmd::Perform{{.kind = ActionKind::heal_all}}),
                  action_key_hint(PickableAction::none)));
    offer(ActionKind::fire,
          armed_control(context, "time out", "Time out", icon::clock, PickableAction::time_out));
  }
  if (density >= RowDensity::no_action_icons)
    for (Control& control : controls) control.look.icon = nullptr;
  add_menu_controls(context, controls, density);
  return controls;
}

bool has_action_to_undo(const Frame& frame) {
  return frame.task != nullptr ? frame.task->can_undo : frame.run->can_undo();
}

Control undo_control(Context& context, const char* label, bool enabled, bool with_word) {
  return command_control(
      context, "undo",
      {.word = with_word ? "Undo" : "", .icon = icon::undo, .label = label, .enabled = enabled}, cmd::Undo{});
}

Control experiment_control(Context& context, bool is_shown, bool with_word) {
  return command_control(context, "experiment",
                         {.word = with_word ? "Experiment" : "",
                          .icon = with_word ? nullptr : icon::flask,
                          .label = "Experiment",
                          .selected = is_shown,
                          .toggles = true},
                         cmd::ShowExperiment{!is_shown});
}

float row_width(const Controls& controls, float gap) {
  float width = 0;
  for (const Control& control : controls) width += control.width() + gap;
  return width;
}

void draw_control(Context& context, const Control& control, const Rect& rect) {
  if (!control.hint.empty() && !phone() && hovered(rect)) tooltip(control.hint);
  if (bar_button(context, control.key, rect, control.look)) control.press(rect);
}

/// Returns where the next control would begin.
float draw_control_row(Context& context, const Controls& controls, ImVec2 at, float gap) {
  for (const Control& control : controls) {
    draw_control(context, control, {at, {at.x + control.width(), at.y + px(32)}});
    at.x += control.width() + gap;
  }
  return at.x;
}

/// Chooses by the row's width alone, so that no button moves when an action is armed or the speed changes.
RowDensity density_for(const Context& context, float width) {
  if (context.frame.read_only || width >= px(1370)) return RowDensity::full;
  if (width >= px(1270)) return RowDensity::no_action_icons;
  if (width >= px(1080)) return RowDensity::no_playback_words;
  return width >= px(920) ? RowDensity::narrow : RowDensity::essentials;
}

/// Says why a failed run has no controls for acting on it, and where such a recording comes from.
void draw_recording_hint(Context& context, Rect place) {
  constexpr char kHint[] = "This is a recording of a test run, so you can watch it but not change it.";
  const BarButton guide{.word = kOwnCodeGuide, .icon = icon::external};
  if (failed_run(context.frame) == nullptr || bar_button_width(guide) > place.width()) return;
  const Rect target{{place.max.x - bar_button_width(guide), place.min.y}, place.max};
  if (bar_button(context, "own code", target, guide)) ask(context, cmd::Share{ShareKind::manual, "own-code"});
  place.max.x = target.min.x - px(8);
  if (text_width(Font::regular, 13, kHint) + px(16) > place.width()) return;
  hairline(canvas(), {place.min.x, place.min.y + px(2)}, {place.min.x, place.max.y - px(2)}, ink.line2);
  text({place.min.x + px(16), place.middle().y}, Font::regular, 13, ink.text2, kHint);
  context.semantics.add("recording hint", SemanticRole::text, kHint, "", place);
}

/// Leaves out the lab's rarer actions, and adds the menu of members.
Controls subject_action_controls(Context& context) {
  Controls controls = action_controls(context, RowDensity::no_action_icons);
  std::erase_if(controls, [](const Control& control) {
    const std::string_view key = control.key;
    return key == "time out" || key == "clients menu" || key == "manage";
  });
  const Observation& seen = context.frame.observation;
  if (!context.selection.picker.waits() && !manages_only_clients(seen) && traits_of(seen).reconfigures)
    controls.insert(controls.end() - 1,
                    {"members",
                     {.word = "Members", .style = ButtonStyle::filled, .opens_menu = true},
                     [&context](const Rect& rect) { open_members_menu(context, rect.min); }});
  return controls;
}

void draw_control_grid(Context& context, const Controls& controls, const Rect& area, size_t columns) {
  const float gap = px(8), height = px(44), count = static_cast<float>(columns);
  const float width = std::floor((area.width() - gap * (count + 1)) / count);
  ImVec2 at{area.min.x + gap, area.min.y + gap};
  for (size_t i = 0; i < controls.size(); ++i) {
    if (i > 0 && i % columns == 0) at = {area.min.x + gap, at.y + height + gap};
    draw_control(context, controls[i], {at, {at.x + width, at.y + height}});
    at.x += width + gap;
  }
}

}  // namespace

bool draw_subject_controls(Context& context, const Rect& area, RunMenu& menu, bool shows_actions,
                           const NextButton& next) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  const bool playing = context.frame.playing || next.is_automatic;
  Controls steps = {
      command_control(context, "previous step",
                      {.word = "Back", .icon = icon::angle_left, .enabled = !next.is_calm},
                      cmd::StepStory{true}),
      command_control(context, "next step",
                      {.word = area.width() >= px(1100) ? next.word : next.short_word,
                       .icon = phone() && !next.detail.empty() ? nullptr : icon::angle_right,
                       .label = next.word,
                       .value = next.detail,
                       .style = next.is_at_rest ? ButtonStyle::outline : ButtonStyle::primary,
                       .bold = true},
                      cmd::StepStory{}),
      command_control(context, "play",
                      {.word = playing ? "Pause" : "Play", .enabled = can_play_on(context.frame)},
                      play_or_pause(playing))};
  steps.back().min_width = 68;
  steps.back().hint = "Key: G";
  bool toggles_actions = false;
  if (phone()) {
    if (!context.frame.read_only)
      steps.push_back({"actions",
                       {.word = "Act", .label = "Actions", .selected = shows_actions, .toggles = true},
                       [&](const Rect&) { toggles_actions = true; }});
    draw_control_grid(context, steps, {{area.min.x, area.middle().y - px(30)}, area.max}, steps.size());
    return toggles_actions;
  }
  const bool is_wide = area.width() >= px(920);
  const float gap = px(is_wide ? 8 : 2), margin = px(is_wide ? 16 : 4),
              top = std::round(area.middle().y - px(16));
  const float left = draw_control_row(context, steps, {area.min.x + margin, top}, gap);
  if (context.frame.read_only) return false;
  Controls actions = subject_action_controls(context);
  if (next.is_calm)
    std::erase_if(actions, [](const Control& control) {
      const std::string_view key = control.key;
      return key == "heal" || key == "members" || key == "add fault";
    });
  const Controls edits = {experiment_control(context, next.shows_experiment, area.width() >= px(1000)),
                          undo_control(context, undo_label(menu),
                                       has_action_to_undo(context.frame) || menu.undo_restores, is_wide)};
  const float right = area.max.x - margin - row_width(edits, gap) + gap;
  const float usual = std::round(std::min(area.width() * 0.34f, right - px(530)));
  draw_control_row(context, actions, {is_wide ? std::max(left + px(8), usual) : left, top}, gap);
  if (!next.is_calm || menu.undo_restores) draw_control_row(context, edits, {right, top}, gap);
  return false;
}

void draw_subject_act_sheet(Context& context, const Rect& area, const RunMenu& menu) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  Controls controls = subject_action_controls(context);
  controls.push_back(experiment_control(context, false, true));
  controls.push_back(
      undo_control(context, undo_label(menu), has_action_to_undo(context.frame) || menu.undo_restores, true));
  draw_control_grid(context, controls, area, 3);
}

void draw_transport(Context& context, const Rect& area, float speed, RunMenu& menu) {
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
  menu.speed = speed;
  const RowDensity density = density_for(context, area.width());
  const bool tight = density >= RowDensity::narrow;
  const float gap = px(tight ? 4 : 8), margin = px(tight ? 8 : 16),
              top = std::round(area.middle().y - px(16));
  Controls playback = playback_controls(context, menu, density);
  const Controls actions = action_controls(context, density);
  Controls undo;
  if (context.frame.run != nullptr && !context.frame.read_only)
    undo.push_back(undo_control(context, undo_label(menu),
                                has_action_to_undo(context.frame) || menu.undo_restores,
                                density < RowDensity::no_playback_words));
  playback.back().min_width = 76;
  if (row_width(playback, gap) + row_width(actions, gap) + row_width(undo, gap) + 2 * margin + gap >
      area.width())
    playback.pop_back();  // The keys [ and ] still change the speed.

  const float x = draw_control_row(context, playback, {area.min.x + margin, top}, gap);
  if (!actions.empty()) hairline(canvas(), {x, top + px(2)}, {x, top + px(30)}, ink.line2);
  draw_control_row(context, actions, {x + gap, top}, gap);
  draw_recording_hint(context, {{x + gap, top}, {area.max.x - margin, top + px(32)}});
  draw_control_row(context, undo, {area.max.x - margin - row_width(undo, 0), top}, gap);
}

void draw_act_sheet(Context& context, const Rect& area) {
  Controls controls = action_controls(context, RowDensity::full);
  if (context.frame.run != nullptr)
    controls.insert(controls.begin() + std::min<std::ptrdiff_t>(5, std::ssize(controls)),
                    undo_control(context, "Undo the last action", has_action_to_undo(context.frame), true));
  if (context.frame.run != nullptr && context.frame.task == nullptr && !context.selection.picker.waits())
    controls.push_back(command_control(
        context, "open traitor",
        {.word = "Traitor", .icon = icon::user, .label = "Play the traitor", .style = ButtonStyle::filled},
        cmd::ShowPanel{PanelId::traitor}));
  draw_control_grid(context, controls, area, 3);
}

}  // namespace paxoscope::ui
