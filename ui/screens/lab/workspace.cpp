#include "ui/screens/lab/workspace.h"

#include "ui/chrome/tabs.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/panels/inspector.h"
#include "ui/views/panels/logs.h"
#include "ui/views/script/steps.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

struct FoldButton {
  const char* key;  ///< The same in both states, so that the button keeps the keyboard focus.
  const char* label;
  const char* icon;
  const char* word = "";
};

/// Draws a button that collapses a part if it is `open`, and expands it otherwise.
void draw_fold_button(Context& context, const Rect& rect, const FoldButton& look, bool open, Fold& fold) {
  const bool has_word = *look.word != 0;
  if (hovered(rect) && !has_word) tooltip(look.label);
  if (!button(context, look.key, rect, has_word ? ButtonStyle::outline : ButtonStyle::plain, look.label,
              look.word, look.icon))
    return;
  fold = open ? Fold::collapsed : Fold::open;
  context.animating = true;
}

Rect fold_button_at(float right, float top) {
  return {{right - px(36), top + px(4)}, {right - px(4), top + px(36)}};
}

}  // namespace

Layout Workspace::layout(const Rect& view, const Frame& frame, bool drawer_open) const {
  if (presenting)
    return lay_out_presenter(view.width(), view.height(), !frame.lesson.empty(), presenter_panel);
  const Panel &lower = open_panel(frame, true), *side = open_side_panel(frame);
  auto shown_folds = folds;
  if (side != nullptr && side->folds_timeline && folds.timeline == Fold::automatic)
    shown_folds.timeline = Fold::collapsed;
  const Arrangement arrangement{.drawer_open = drawer_open,
                                .below_log = lower.below_log,
                                .page = phone.page,
                                .sheet = eased(phone.way),
                                .sizes = sizes,
                                .folds = shown_folds,
                                .wide_panel = lower.place == PanelPlace::wide,
                                .side_width = side != nullptr ? side->side_width : 0};
  return lay_out(view.width(), view.height(), static_cast<int>(frame.observation.servers.size()),
                 arrangement);
}

bool Workspace::animate(double now_s, bool reduced_motion) {
  bool moving = false;
  sheet_share(phone, now_s, reduced_motion, moving);
  return moving;
}

void Workspace::show_panel(size_t position) {
  const Panel& panel = panels()[position];
  panel_ = position;
  phone.page = panel.page;
  phone.panels[static_cast<size_t>(panel.page)] = position;
  presenter_panel |= presenting;
  if (panel.place == PanelPlace::side) {
    side_panel_ = &panel;
    if (folds.side == Fold::collapsed) folds.side = Fold::automatic;
    return;
  }
  if (panel.place == PanelPlace::wide && lower_panel_ != position && folds.timeline == Fold::open)
    folds.timeline = Fold::automatic;
  lower_panel_ = position;
}

void Workspace::show_script() {
  side_panel_ = nullptr;
  if (folds.side == Fold::collapsed) folds.side = Fold::automatic;
  phone.page = PhonePage::stage;
  phone.up = ui::phone();
}

void Workspace::close_panel(size_t position) {
  if (panel_ == position) panel_ = 0;
  if (lower_panel_ == position) lower_panel_ = 0;
}

const Panel& Workspace::open_panel(const Frame& frame, bool has_side_column) const {
  const Panel& wanted = panels()[has_side_column ? lower_panel_ : panel_];
  return applies(wanted, frame) ? wanted : *first_panel(frame, PhonePage::logs);
}

const Panel* Workspace::open_side_panel(const Frame& frame) const {
  if (side_panel_ != nullptr && applies(*side_panel_, frame)) return side_panel_;
  // A recording has no script to fall back on.
  for (const Panel& panel : panels())
    if (frame.recording != nullptr && panel.place == PanelPlace::side && applies(panel, frame)) return &panel;
  return nullptr;
}

void Workspace::draw(Context& context, const Layout& layout, const Observation& cluster, float speed,
                     RunMenu& menu) {
  move_dividers(context, layout, divider_, sizes);
  if (layout.stage.width() > 0) {
    const Frame frame = context.frame.with(cluster, context.frame.timeline);
    Context cluster_context = context.with(frame);
    draw_stage(cluster_context, layout.stage);
  }
  if (layout.log_strip.height() > 0 && context.frame.observation.has_log)
    draw_log_strip(context, layout.log_strip);
  if (layout.logs.width() > 0) draw_panel(context, layout);
  if (layout.phone) {
    if (layout.inspector.width() > 0) draw_inspector(context, layout.inspector);
    if (layout.transport.width() > 0) draw_phone_transport(context, layout.transport);
    if (layout.sheet.width() > 0) draw_sheet(context, layout.sheet, phone);
    // The panel that was open may not apply to this run, and its replacement may be on another page.
    if (layout.logs.width() > 0) phone.page = open_panel(context.frame, false).page;
    draw_phone_pages(context, layout.pages, phone);
    return;
  }
  draw_side_column(context, layout);
  draw_inspector_column(context, layout);
  draw_time_controls(context, layout, speed, menu);
  draw_dividers(context, layout, divider_, sizes);
}

void Workspace::draw_panel(Context& context, const Layout& layout) const {
  const bool has_side_column = !layout.narrow;
  const Panel& panel = open_panel(context.frame, has_side_column);
  draw_tabs(context, layout.logs, panel, has_side_column);
  panel.draw(context, below_tabs(layout.logs));
  if (presenting) hairline(canvas(), layout.logs.min, {layout.logs.min.x, layout.logs.max.y}, ink.line);
}

void Workspace::draw_side_column(Context& context, const Layout& layout) {
  if (layout.lesson_strip) {
    if (layout.lesson.width() > 0) draw_lesson(context, layout.lesson);
    return;
  }
  const bool open = layout.lesson.width() > 0;
  const Rect& column = open ? layout.lesson : layout.side_rail;
  canvas().AddRectFilled(column.min, column.max, ink.bg1);
  if (open) {
    const Panel* shown = open_side_panel(context.frame);
    if (const Panel* next = draw_side_tabs(context, column, shown); next != shown) {
      side_panel_ = next;
      context.animating = true;
    }
    (shown != nullptr ? shown->draw : draw_lesson)(context, below_tabs(column));
  }
  draw_fold_button(context, fold_button_at(column.max.x, column.min.y),
                   {"fold side", open ? "Collapse the side panel" : "Expand the side panel",
                    open ? icon::angle_left : icon::angle_right},
                   open, folds.side);
  hairline(canvas(), {column.max.x - px(1), column.min.y}, {column.max.x - px(1), column.max.y}, ink.line);
}

void Workspace::draw_inspector_column(Context& context, const Layout& layout) {
  const bool open = layout.inspector.width() > 0;
  const Rect& column = open ? layout.inspector : layout.inspector_rail;
  if (column.width() <= 0) return;
  if (open)
    draw_inspector(context, column);
  else
    canvas().AddRectFilled(column.min, column.max, ink.bg1);
  hairline(canvas(), column.min, {column.min.x, column.max.y}, ink.line);
  if (layout.narrow) return;  // The drawer has its button in the top bar.
  draw_fold_button(context, fold_button_at(column.max.x, column.max.y - px(kInspectorFoot)),
                   {"fold inspector", open ? "Collapse the inspector" : "Expand the inspector",
                    open ? icon::angle_right : icon::angle_left},
                   open, folds.inspector);
}

void Workspace::draw_time_controls(Context& context, const Layout& layout, float speed, RunMenu& menu) {
  const Rect& bar = layout.transport;
  if (presenting) return draw_transport(context, bar, speed, menu);
  const bool open = layout.timeline.height() > 0;
  const Rect toggle{{bar.max.x - px(layout.narrow ? 48 : 120), bar.min.y + px(8)},
                    {bar.max.x - px(16), bar.max.y - px(8)}};
  canvas().AddRectFilled(bar.min, bar.max, ink.bg1);
  hairline(canvas(), bar.min, {bar.max.x, bar.min.y}, ink.line);
  draw_transport(context, {bar.min, {toggle.min.x + px(8), bar.max.y}}, speed, menu);
  draw_fold_button(context, toggle,
                   {"fold timeline", open ? "Collapse the timeline" : "Expand the timeline",
                    open ? icon::chevron_down : icon::chevron_up, layout.narrow ? "" : "Timeline"},
                   open, folds.timeline);
  if (open) draw_timeline(context, layout.timeline);
}

}  // namespace paxoscope::ui
