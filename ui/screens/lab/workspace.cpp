#include "ui/screens/lab/workspace.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "engine/run/run.h"
#include "ui/chrome/control_bar.h"
#include "ui/chrome/tabs.h"
#include "ui/chrome/time_bar.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/magnified.h"
#include "ui/kit/open_menu.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/run_stage.h"
#include "ui/screens/lab/server_picker.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/logs/entry_claims.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/phase_diagram.h"
#include "ui/views/tools/script/steps.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "ui/views/tools/watch/watch_bar.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

bool is_side_tool(PanelId id) {
  return id == PanelId::algorithm || id == PanelId::futures;
}

/// Draws Algorithm above Futures. A run without futures leaves the whole column to Algorithm.
void draw_side_tools(Context& context, const Rect& area) {
  const Panel& futures = panel_of(PanelId::futures);
  const float split =
      applies(futures, context.frame) ? std::round(area.min.y + area.height() * 0.58f) : area.max.y;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  panel_of(PanelId::algorithm).draw(context, {area.min, {area.max.x, split}});
  if (split < area.max.y) futures.draw(context, {{area.min.x, split}, area.max});
  hairline(canvas(), {area.min.x, split}, {area.max.x, split}, ink.line2);
  hairline(canvas(), area.min, {area.min.x, area.max.y}, ink.line2);
}

bool is_offered(const Panel& panel, const Frame& frame, const Layout& layout) {
  if (layout.side_tools.width() > 0 && is_side_tool(panel.id)) return false;
  return applies(panel, frame) && (panel.id != PanelId::timeline || layout.timeline_folded());
}

/// Returns the tool with which a run opens.
const Panel& first_panel(const Frame& frame) {
  if (frame.task != nullptr) return panel_of(PanelId::task);
  if (frame.live != nullptr) return panel_of(PanelId::servers);
  if (const TestedRun* test = tested_run(frame))
    return panel_of(test->passed() ? PanelId::prints : PanelId::failure);
  if (frame.recording != nullptr) return panel_of(PanelId::recording);
  if (frame.run != nullptr && frame.run->beside() != nullptr && frame.lesson.empty())
    return panel_of(PanelId::metrics);
  if (frame.run != nullptr && frame.observation.byzantine.played != 0 && user_empties_tray(*frame.run))
    return panel_of(PanelId::traitor);
  return panel_of(has_script(frame) ? PanelId::script : PanelId::state);
}

bool plots_replace_timeline(const Panel& panel, const Layout& layout) {
  return panel.draw_plots != nullptr && !layout.timeline_folded();
}

/// Returns how much a tool is magnified when it is maximized.
float tool_zoom(const Panel& panel, const MaximizeButtons& buttons, bool comparison) {
  if (panel.size == PanelSize::any) return 1;
  const bool one_column =
      panel.size == PanelSize::one_column || (panel.size == PanelSize::one_column_per_run && !comparison);
  const float width = panel.size == PanelSize::two_wide_columns ? 900 : 820;
  return buttons.zoom(buttons.layout.tool, one_column ? ImVec2{680, 300} : ImVec2{width, 360});
}

}  // namespace

Layout Workspace::layout(const Rect& view, bool comparison, bool with_subject_tabs) const {
  const LayoutMode mode = comparison ? LayoutMode::comparison
                          : !presenting
                              ? (wants_side_tools ? LayoutMode::with_side_tools : LayoutMode::one_run)
                          : presenter_panel ? LayoutMode::presenter_with_tool
                                            : LayoutMode::presenter;
  Layout layout = lay_out(view.width(), view.height(), mode, with_subject_tabs);
  if (maximized != LabPart::none) {
    const bool is_timeline = maximized == LabPart::tool && shows_panel(PanelId::timeline);
    return maximize(layout, is_timeline ? LabPart::timeline : maximized, picker_height_,
                    layout.phone && sheet == PhoneSheet::actions);
  }
  const auto is_shown_list = [this](const Panel& panel) {
    return panel.lists_events && shows_panel(panel.id);
  };
  const bool lists_events = std::any_of(panels().begin(), panels().end(), is_shown_list);
  const bool needs_room = (shows_panel(PanelId::traitor) && newest_waiting_ != 0) ||
                          (shows_panel(PanelId::timeline) && shows_phases_);
  if (sheet == PhoneSheet::tools && (lists_events || needs_room)) extend_phone_sheet(layout);
  if (sheet == PhoneSheet::actions && !comparison) lower_phone_sheet(layout);
  return layout;
}

void Workspace::choose_panel(PanelId id) {
  if (shows_side_tools_ && is_side_tool(id)) return;
  open_ = id;
  if (panel_of(id).place != PanelPlace::tab) last_used_ = id;
}

void Workspace::show_panel(PanelId id) {
  choose_panel(id);
  if (phone()) sheet = PhoneSheet::tools;
  presenter_panel |= presenting;
  if (maximized != LabPart::none) maximized = LabPart::tool;
}

void Workspace::show_stage() {
  sheet = PhoneSheet::none;
  if (phone()) maximized = LabPart::none;
}

void Workspace::toggle_maximized(const Layout& layout) {
  if (menu_is_open()) return;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  const auto points_at = [&](const Rect& one, const Rect& other) {
    return one.contains(pointer) || other.contains(pointer);
  };
  const bool has_tool = shows_tool(layout);
  if (maximized != LabPart::none)
    maximized = LabPart::none;
  else if (has_tool && layout.tool_column().contains(pointer) && !layout.scrubber.contains(pointer))
    maximized = LabPart::tool;
  else if (points_at(layout.run.logs, layout.right_run.logs))
    maximized = LabPart::logs;
  else if (points_at(layout.timeline, layout.scrubber))
    maximized = LabPart::timeline;
  else
    maximized = has_tool && !points_at(layout.run.cluster, layout.right_run.cluster) ? LabPart::tool
                                                                                     : LabPart::cluster;
}

bool Workspace::restore_one_level() {
  if (maximized == LabPart::none) return false;
  if (sheet == PhoneSheet::actions)
    sheet = PhoneSheet::none;
  else
    maximized = LabPart::none;
  return true;
}

void Workspace::close_panel(PanelId id) {
  if (open_ == id) open_.reset();
  if (last_used_ == id) last_used_.reset();
}

void Workspace::reset() {
  open_.reset();
  maximized = LabPart::none;
  sheet = PhoneSheet::none;
  was_violated_ = false;
}

const Panel& Workspace::open_panel(const Frame& frame, const Layout& layout) const {
  return open_ && is_offered(panel_of(*open_), frame, layout) ? panel_of(*open_) : first_panel(frame);
}

bool Workspace::shows_tool(const Layout& layout) const {
  return layout.phone && layout.maximized == LabPart::none ? sheet == PhoneSheet::tools
                                                           : layout.tool.width() > 0;
}

void Workspace::draw(Context& context, const Layout& layout, const WorkspaceContent& content) {
  const Frame& frame = context.frame;
  if (!layout.phone || (frame.read_only && sheet == PhoneSheet::actions)) sheet = PhoneSheet::none;
  // A comparison begins with Metrics, unless it comes with a script.
  const bool comparing = content.comparison != nullptr;
  if (std::exchange(was_comparing_, comparing) != comparing && open_)
    comparing ? choose_panel(PanelId::metrics) : close_panel(PanelId::metrics);
  // Where the timeline cannot have the stage to itself, its tool stands in for it.
  if (maximized == LabPart::timeline && layout.maximized == LabPart::tool) show_panel(PanelId::timeline);
  if (!open_) choose_panel(first_panel(frame).id);
  // A new violation is explained at once, unless the user is working with another tool.
  const bool violated = has_violated_invariant(frame.observation);
  if (!std::exchange(was_violated_, violated) && violated && open_panel(frame, layout).id == PanelId::state &&
      tested_run(frame) == nullptr)
    choose_panel(PanelId::invariants);
  follow_tray(context, layout);

  // Pending is drawn after the cluster, so the cluster shows the numbers that it gave in the last frame.
  if (!shows_tool(layout) || !shows_panel(PanelId::pending)) context.selection.numbered_messages.clear();
  const Item chosen_before = context.selection.chosen;
  const MaximizeButtons buttons{layout, maximized};
  const float zoom = draw_runs(context, buttons, content);
  context.selection.numbered_messages.clear();
  const Item& chosen = context.selection.chosen;
  if (chosen != chosen_before && chosen.kind == Item::Kind::message) {
    const MessageView* message = message_of(frame.observation, chosen.number);
    if (message != nullptr && is_held(message->tray))
      ask(context, cmd::ShowPanel{PanelId::traitor});
    else if (!shows_panel(PanelId::pending) && layout.maximized == LabPart::none)
      ask(context, cmd::ShowPanel{PanelId::state});
  }

  const bool has_tool = shows_tool(layout);
  const bool is_maximized = layout.maximized != LabPart::none;
  if (has_tool) draw_tool(context, buttons, content);
  wants_side_tools &= applies(panel_of(PanelId::algorithm), frame);
  shows_side_tools_ = layout.side_tools.width() > 0 && applies(panel_of(PanelId::algorithm), frame);
  if (shows_side_tools_) draw_side_tools(context, layout.side_tools);
  if (const Rect area = is_maximized ? layout.actions : layout.tool_column();
      sheet == PhoneSheet::actions && area.width() > 0) {
    canvas().AddRectFilled(area.min, area.max, ink.bg1);
    hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line2);
    draw_act_sheet(context, area);
  }
  if (layout.picker.width() > 0) draw_server_picker(context, layout.picker);
  draw_foot(context, buttons, content);
  if (is_maximized) buttons.draw_restore(context, zoom);
  const bool hides_cluster = maximized != LabPart::none && maximized != LabPart::cluster;
  const float picker_height = hides_cluster ? server_picker_height(context, layout.view.width()) : 0;
  context.animating |= std::exchange(picker_height_, picker_height) != picker_height;
  if (has_tool) draw_more_menu(context);
  if (content.comparison != nullptr) content.comparison->draw_right_menus(context);
}

void Workspace::follow_tray(Context& context, const Layout& layout) {
  const Frame& frame = context.frame;
  const uint64_t waiting = newest_waiting(frame.observation.byzantine);
  const bool phases = context.timeline_view.clocks || shows_phases(context.timeline_view, frame.observation);
  // Both change the height of a phone's sheet in the next frame.
  context.animating |= layout.phone && (waiting != newest_waiting_ || phases != shows_phases_);
  shows_phases_ = phases;
  const bool paused = std::exchange(was_playing_, frame.playing) && !frame.playing;
  const bool arrived = std::exchange(newest_waiting_, waiting) < waiting;
  if (arrived && frame.run != nullptr && user_empties_tray(*frame.run) &&
      (paused || shows_panel(PanelId::script))) {
    show_panel(PanelId::traitor);
    context.animating = true;
  }
}

float Workspace::draw_runs(Context& context, const MaximizeButtons& buttons,
                           const WorkspaceContent& content) {
  Layout layout = buttons.layout;
  if (layout.maximized == LabPart::tool || layout.maximized == LabPart::timeline) return 1;
  if (sheet != PhoneSheet::none) {
    const Rect covered = layout.tool_column();
    for (RunLayout* run : {&layout.run, &layout.right_run})
      for (Rect* part : {&run->step, &run->cluster, &run->logs})
        if (overlap(*part, covered)) *part = {};
  }
  const bool explains = shows_tool(layout) && shows_panel(PanelId::progress);
  const StageStyle style{.quorum_marks = explains || (shows_tool(layout) && shows_panel(PanelId::election)),
                         .explains_progress = explains};
  if (content.comparison != nullptr) return content.comparison->draw_runs(context, layout, style, buttons);
  return draw_run_stage(context, layout.run, content.cluster, style, buttons);
}

void Workspace::draw_tool(Context& context, const MaximizeButtons& buttons, const WorkspaceContent& content) {
  const Layout& layout = buttons.layout;
  const Frame& frame = context.frame;
  const Panel& open = open_panel(frame, layout);
  if (open.place != PanelPlace::tab) last_used_ = open.id;
  std::vector<const Panel*> offered;
  const Panel* last_used = nullptr;
  for (const Panel& panel : panels()) {
    if (!is_offered(panel, frame, layout)) continue;
    offered.push_back(&panel);
    if (panel.id == last_used_) last_used = &panel;
  }

  const Rect column = layout.tool_column();
  canvas().AddRectFilled(column.min, column.max, ink.bg1);
  const Rect& row = layout.tabs;
  hairline(canvas(), {row.min.x, row.max.y - px(1)}, {row.max.x, row.max.y - px(1)}, ink.line);
  float tabs_right = buttons.draw(context, LabPart::tool, row, "the tool");
  if (layout.fits_side_tools && applies(panel_of(PanelId::algorithm), frame)) {
    tabs_right -= px(30);
    const BarButton look{.icon = icon::columns,
                         .label = "Keep Algorithm and Futures open",
                         .style = ButtonStyle::plain,
                         .selected = wants_side_tools,
                         .toggles = true};
    if (bar_button(context, "side tools", around({tabs_right + px(15), row.middle().y}, px(14), px(14)),
                   look)) {
      wants_side_tools = !wants_side_tools;
      if (is_side_tool(open.id)) choose_panel(PanelId::state);
      context.animating = true;
    }
  }
  draw_tabs(context, {row.min, {tabs_right, row.max.y}}, offered, last_used, &open);
  Rect body{layout.tool.min, {layout.tool.max.x, layout.tool.max.y - content.notice_height}};
  body.min.y += draw_watch_bar(context, body);
  {
    const Magnified magnified(tool_zoom(open, buttons, content.comparison != nullptr));
    if (content.comparison != nullptr)
      content.comparison->draw_tool(context, body, open);
    else
      (plots_replace_timeline(open, layout) ? open.draw_summary : open.draw)(context, body);
  }
  if (column.min.x > 0)
    hairline(canvas(), column.min, {column.min.x, column.max.y}, ink.line);
  else
    hairline(canvas(), column.min, {column.max.x, column.min.y}, layout.phone ? ink.line2 : ink.line);
}

void Workspace::draw_foot(Context& context, const MaximizeButtons& buttons, const WorkspaceContent& content) {
  const Layout& layout = buttons.layout;
  const bool scrubber_covered = sheet != PhoneSheet::none && overlap(layout.scrubber, layout.tool_column());
  if (layout.phone) {
    const PhoneSheet before = sheet;
    draw_phone_controls(context, layout.controls, sheet);
    // The Tools button opens or closes its sheet in the usual layout.
    if (sheet != before &&
        (sheet == PhoneSheet::tools || (before == PhoneSheet::tools && sheet == PhoneSheet::none)))
      maximized = LabPart::none;
  } else {
    draw_transport(context, layout.controls, content.speed, content.menu);
  }

  const Rect& area = layout.timeline_folded() ? layout.scrubber : layout.timeline;
  if (scrubber_covered || area.width() <= 0) return;
  canvas().AddRectFilled(area.min, area.max, ink.bg1);
  const Rect header{area.min, {area.max.x, area.min.y + px(44)}};
  if (const Panel& open = open_panel(context.frame, layout); layout.timeline_folded()) {
    const float right =
        layout.phone ? area.max.x : buttons.draw(context, LabPart::timeline, area, "the timeline");
    draw_scrubber(context, {area.min, {right, area.max.y}}, content.menu, true);
  } else if (shows_tool(layout) && plots_replace_timeline(open, layout)) {
    const float right = buttons.draw(context, LabPart::timeline, header, "the plots");
    draw_scrubber(context, {area.min, {right, header.max.y}}, content.menu, false);
    open.draw_plots(context, {{area.min.x, header.max.y}, area.max});
    if (maximized == LabPart::timeline) maximized = LabPart::tool;
  } else {
    draw_timeline_area(context, area, content.menu);
    buttons.draw(context, LabPart::timeline, header, "the timeline");
  }
  hairline(canvas(), area.min, {area.max.x, area.min.y}, ink.line);
}

}  // namespace paxoscope::ui
