#include "ui/screens/lab/beside.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "engine/run/properties/log_conflicts.h"
#include "engine/run/run.h"
#include "engine/run/without_healing.h"
#include "ui/screens/lab/run_stage.h"
#include "ui/kit/magnified.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/standing_view.h"
#include "ui/screens/player/comparison_painter.h"
#include "ui/screens/player/side_names.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/logs/proposals.h"
#include "ui/views/menus/menus.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// What both sides have, whatever their messages and ballots are called.
bool is_shared(const Item& item) { return item.kind == Item::Kind::server || item.kind == Item::Kind::link; }

bool is_shown_as_stuck(const FrameSetting& frame) {
  const ProgressReport* report = frame.progress != nullptr ? frame.progress->report() : nullptr;
  return report != nullptr && report->verdict == ProgressVerdict::stuck;
}

}  // namespace

void BesideLab::refresh(const Run& run, const Observation& left, bool moved) {
  const Run& right = *run.beside();
  if (moved) {
    names_ = names_of_sides(run);
    right_ = right.observe(window_);
    differing_indexes_ = differing_log_indexes(right.world());
    violations_ = right.violations();
    standings_ = {standing_of(run, left, run.now_us()), standing_of(right, right_, run.now_us())};
  }
  const LogWindow wanted = log_area_window(memory_, right_);
  if (wanted.first == window_.first && wanted.count == window_.count) return;
  window_ = wanted;
  right_ = right.observe(window_);
}

float BesideLab::draw_runs(Context& context, const Layout& layout, StageStyle style, const MaximizeButtons& buttons) {
  const Item mine = std::exchange(selection_.hovering, {});
  if (context.selection.hovered.kind == Item::Kind::none && is_shared(mine)) context.selection.hovered = mine;
  selection_.hovered = is_shared(context.selection.hovered) ? context.selection.hovered : mine;
  selection_.path.clear();

  float zoom = 1;
  const auto draw_run = [&](size_t side, const RunLayout& place) {
    const auto first_command = static_cast<std::ptrdiff_t>(context.commands.size());
    style.name = names_[side];
    on_side(context, side, [&](Context& one) { zoom = draw_run_stage(one, place, one.frame.observation, style, buttons); });
    if (std::any_of(context.commands.begin() + first_command, context.commands.end(), is_command<cmd::ShowPanel>)) tool_side_ = side;
  };
  const RunLayout& right = layout.right_run;
  if (right.cluster.width() <= 0 && right.logs.width() <= 0) return draw_run(tool_side_, layout.run), zoom;
  draw_sides(context, layout.sides, [&](size_t side) { draw_run(side, side == 0 ? layout.run : right); });
  return zoom;
}

void BesideLab::draw_tool(Context& context, const Rect& area, const Panel& panel) {
  if (panel.scope == PanelScope::both_runs) {
    FrameSetting right = context.frame;
    analysis_.add_to(right);
    standings_[0].is_stuck = is_shown_as_stuck(context.frame);
    standings_[1].is_stuck = is_shown_as_stuck(right);
    Rect rest = area;
    if (panel.id == PanelId::metrics && area.width() >= px(900)) {
      rest.min.x += px(320);
      draw_standings(context, {area.min, {rest.min.x, area.max.y}}, standings_, names_);
      hairline(canvas(), rest.min, {rest.min.x, rest.max.y}, ink.line);
    } else if (panel.id == PanelId::metrics && magnification() > 1) {
      rest.min.y += px(56);
      draw_standings(context, {area.min, {area.max.x, rest.min.y}}, standings_, names_);
      hairline(canvas(), rest.min, {rest.max.x, rest.min.y}, ink.line);
    }
    return panel.draw(context, rest);
  }
  if (panel.scope == PanelScope::left_run && magnification() > 1) return panel.draw(context, area);
  if (phone()) return draw_side_tool(context, area, panel, panel.scope == PanelScope::each_run ? tool_side_ : 0);
  const ComparisonLayout halves = lay_out_sides(area, {});
  draw_sides(context, halves, [&](size_t side) { draw_side_tool(context, halves[side].whole, panel, side); });
}

void BesideLab::draw_side_tool(Context& context, const Rect& area, const Panel& panel, size_t side) {
  const std::string name = name_of(panel, context.frame.observation);
  if (panel.scope == PanelScope::left_run) {
    context.semantics.name_side({});  // The tool exists only once.
    if (side == 0) return panel.draw(context, area);
    return draw_nothing_yet(context, area, concat(name, " shows the left run"), "Choose a protocol on the left to use this tool with it.");
  }
  on_side(context, side, [&](Context& one) {
    if (!applies(panel, one.frame)) return draw_nothing_yet(one, area, concat(name, " does not apply to this run"), names_[side]);
    if (panel.id != PanelId::timeline) return panel.draw(one, area);
    const float split = area.max.y - px(kWaitsHeight);
    // The sides share a clock, but no event numbers.
    const bool event_order = std::exchange(one.timeline_view.event_order, false);
    draw_timeline(one, {area.min, {area.max.x, split}});
    one.timeline_view.event_order = event_order;
    draw_waits(one, {{area.min.x, split}, area.max}, standings_[side]);
  });
}

void BesideLab::draw_right_menus(Context& context) {
  if (selection_.menu.kind != Item::Kind::none) on_side(context, 1, draw_menus);
}

void BesideLab::on_side(Context& context, size_t side, const std::function<void(Context&)>& draw) {
  context.semantics.name_side(kSidePlaces[side]);
  if (side == 0) {
    draw(context);
    return context.semantics.name_side({});
  }
  FrameSetting setting = context.frame;
  setting.run = nullptr;  // Its branches and what may come next are those of the left one.
  setting.marked = nullptr;
  analysis_.add_to(setting);
  setting.violations = &violations_;
  setting.differing_indexes = &differing_indexes_;
  const Frame frame{setting, right_, context.frame.run->beside()->timeline()};
  std::vector<Command> commands;
  Selection& shared = context.selection;
  selection_.server = shared.server;
  selection_.eyes = shared.eyes;
  selection_.nobody_knows = shared.nobody_knows;
  selection_.pinch = shared.pinch;
  selection_.picker = shared.picker;
  timeline_.from_us = context.timeline_view.from_us;
  timeline_.to_us = context.timeline_view.to_us;
  Context right{frame, selection_, timeline_, memory_, context.semantics, commands, context.animating};
  draw(right);
  context.semantics.name_side({});
  shared.eyes = selection_.eyes;
  shared.picker = selection_.picker;
  shared.gesture |= selection_.gesture;
  shared.legend = std::max(shared.legend, std::exchange(selection_.legend, uint8_t{0}));
  context.timeline_view.from_us = timeline_.from_us;
  context.timeline_view.to_us = timeline_.to_us;
  hand_on(context, std::move(commands));
}

void BesideLab::hand_on(Context& context, std::vector<Command> commands) {
  const std::vector<TimeUs>& times = context.frame.run->beside()->timeline().event_times_us;
  for (Command& command : commands) {
    if (const auto* open = command_if<cmd::OpenMenu>(command)) {
      selection_.menu = open->item;
      context.animating = true;
      continue;
    }
    if (const auto* seek = command_if<cmd::SeekEvent>(command))
      command = cmd::SeekTime{times[std::min<size_t>(seek->event, times.size() - 1)]};
    if (const auto* perform = command_if<cmd::Perform>(command); perform != nullptr && perform->action.message_id != 0) {
      // It has another number on the left: there it is called by its name.
      Action action = perform->action;
      const MessageView* message = message_of(right_, action.message_id);
      if (message == nullptr) continue;
      action.message_id = 0;
      action.text = type_of(*message);
      action.a = message->from;
      action.b = message->to;
      command = cmd::Perform{std::move(action)};
    }
    if (const auto* perform = command_if<cmd::Perform>(command))
      command = cmd::Perform{without_healing(context.frame.run, perform->action), perform->joins_previous};
    context.commands.push_back(std::move(command));
  }
}

}  // namespace paxoscope::ui
