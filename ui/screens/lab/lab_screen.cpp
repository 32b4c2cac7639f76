#include "ui/screens/lab/lab_screen.h"

#include <algorithm>
#include <utility>

#include "ui/chrome/control_bar.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/members_menu.h"
#include "ui/chrome/topbar.h"
#include "ui/chrome/verdict_bar.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/lab_commands.h"
#include "ui/screens/lab/lab_input.h"
#include "ui/screens/lab/lab_keys.h"
#include "ui/views/common/server_following.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/logs/legend/lab_legend.h"
#include "ui/views/menus/menus.h"
#include "ui/views/recording/tested_frame.h"

namespace paxoscope::ui {
namespace {

/// Presenter mode scales a layout of at least this size, in CSS pixels, to fill the view. A comparison needs
/// the larger one.
const ImVec2 kPresenterSize{1024, 640}, kComparedPresenterSize{1280, 720};

}  // namespace

void LabScreen::on_hidden() {
  if (Run* run = lab_.player.simulator()) run->pause_at_tray(false);  // It may be a lesson's run.
  lab_.player.play(false);
  lab_.subjects.stop_telling();
  lab_.run_menu.page = RunMenu::Page::closed;
  selection_.menu = {};
  selection_.legend = 0;
}

float LabScreen::presentation_scale() const {
  if (!lab_.workspace.presenting) return 0;
  return scale_to_fill(shell_.view,
                       lab_.compares() && !lab_.view() ? kComparedPresenterSize : kPresenterSize);
}

bool LabScreen::wants_zoom(ImVec2 pointer) const {
  const Layout layout = lab_.layout();
  const bool over_timeline_tool =
      lab_.workspace.shows_panel(PanelId::timeline) && layout.tool.contains(pointer);
  return layout.run.cluster.contains(pointer) || layout.right_run.cluster.contains(pointer) ||
         layout.timeline.contains(pointer) || over_timeline_tool;
}

bool LabScreen::wants_wheel(ImVec2 pointer) const {
  const Layout layout = lab_.layout();
  const Rect scrolling[] = {layout.timeline, layout.run.logs,   layout.right_run.logs,
                            layout.tool,     layout.side_tools, lab_.view() ? layout.stage : Rect{}};
  return selection_.legend != 0 || (selection_.zoom.factor > 1 && layout.run.cluster.contains(pointer)) ||
         std::any_of(std::begin(scrolling), std::end(scrolling),
                     [&](const Rect& part) { return part.contains(pointer); });
}

bool LabScreen::draw() {
  bool animating = transport_.advance();
  const Layout layout = lab_.layout();
  use_phone(layout.phone);
  lab_.refresh();
  animating |= lab_.analyse(layout);
  lab_.subjects.refresh(lab_.player, lab_.analysis.report(), lab_.analysis.repair(), lab_.comparison, layout,
                        shell_);
  transport_.announce();
  update_menus();
  if (lab_.live) lab_.live->size_timeline(timeline_view_);
  const TimeUs shown_us = lab_.player.playback().shown_us();
  if (std::exchange(lab_.followed_us, shown_us) != shown_us || timeline_view_.length_us() <= 0)
    follow_playhead(timeline_view_, shown_us, lab_.player.end_us());

  const Frame frame = lab_.frame();
  Context context = begin_frame(frame, animating);
  if (lab_.player.source() != nullptr) follow_acting_server(context);
  handle_lab_input(context, lab_, *this);
  draw_workspace(context, layout);
  draw_bar(context, layout);
  if (layout.subject_tabs.width() > 0) lab_.subjects.draw_tab_menu(context, layout.view);
  if (lab_.subjects.subject()) draw_members_menu(context, layout.view);
  draw_legend_card(context, layout.view);
  if (frame.read_only) selection_.menu = {};  // Every context menu acts on the simulation.
  draw_menus(context);
  draw_run_menu(context, layout.view, lab_.run_menu);
  shell_.bar.figure = lab_.workspace.open_panel(frame, layout).figure;
  if (shell_.bar.figure == StepView::logs && shows_shadow_entries(memory_, frame.observation))
    shell_.bar.figure = StepView::shadow_log;
  if (shell_.bar.menu != TopMenu::sections) draw_top_menu(context, layout.view, layout.top_bar, shell_.bar);
  if (const RunMenu::Page page = std::exchange(shell_.bar.run_page, RunMenu::Page::closed);
      page != RunMenu::Page::closed)
    lab_.run_menu.open(page,
                       {layout.phone ? layout.view.max.x : shell_.bar.protocol_left, layout.top_bar.max.y});
  end_frame(context, layout.notice_area(), NoticePlace::foot);
  return animating;
}

void LabScreen::draw_workspace(Context& context, const Layout& layout) {
  if (layout.subject_tabs.width() > 0)
    lab_.subjects.draw_tabs(context, layout.subject_tabs, !lab_.workspace.presenting && !in_lms_package());
  if (lab_.subjects.subject())
    return lab_.subjects.draw(context, layout, lab_.player.cluster_observation(), lab_.comparison,
                              lab_.run_menu);
  // A tall tool makes room for the notice, so that the card hides none of its buttons.
  const float notice = shell_.notice.foot_height(layout.notice_area());
  const bool has_room = notice > 0 && layout.tool.height() - notice >= px(240);
  std::optional<Observation> tidied;
  if (lab_.debugger.state().diagnosis)
    lab_.debugger.remove_forgotten_messages(tidied.emplace(lab_.player.cluster_observation()));
  lab_.workspace.draw(
      context, layout,
      {tidied ? *tidied : lab_.player.cluster_observation(), lab_.compares() ? &lab_.comparison : nullptr,
       lab_.player.playback().speed, lab_.run_menu, has_room ? notice : 0});
}

void LabScreen::draw_bar(Context& context, const Layout& layout) {
  if (lab_.workspace.presenting) {
    const bool showed_tool = lab_.workspace.shows_tool(layout);
    bool shows_tool = showed_tool;
    draw_presenter_bar(context, layout.top_bar, lab_.compares() ? nullptr : &shows_tool,
                       shell_.bar.offers_subjects && !lab_.view(),
                       lab_.view() || (showed_tool && lab_.workspace.open_panel(context.frame, layout).id ==
                                                          PanelId::script),
                       lab_.subjects.offers_vote());
    if (shows_tool == showed_tool) return;
    lab_.subjects.open(std::nullopt);
    lab_.workspace.presenter_panel = shows_tool;
    lab_.workspace.maximized = LabPart::none;
  } else if (const TestedRun* test = tested_run(context.frame)) {
    draw_verdict_bar(context, layout.top_bar, *test, shell_.bar);
  } else if (layout.phone) {
    draw_phone_bar(context, layout.top_bar, shell_.bar);
  } else {
    draw_top_bar(context, layout.top_bar, shell_.bar);
  }
}

void LabScreen::update_menus() {
  const Run* run = lab_.player.simulator();
  const Run* previous = run != nullptr ? lab_.runs.previous().top() : nullptr;
  lab_.run_menu.previous_run = previous == nullptr ? "" : protocol_name(previous->options().protocol);
  lab_.run_menu.undo_restores = previous != nullptr && lab_.runs.previous().undo_restores(*run);
  TopBarView& bar = shell_.bar;
  const Run* right = run != nullptr ? run->beside() : nullptr;
  bar.beside = right != nullptr ? right->options().protocol : "";
  bar.beside_off = right != nullptr ? right->options().switches_off : std::vector<std::string>();
  bar.offers_subjects = lab_.subjects.has_subjects() && lab_.layout().subject_tabs.width() == 0;
  bar.test_left = lab_.tested != nullptr;
  bar.speed_index =
      static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, lab_.player.playback().speed) - kSpeeds);
}

HelpWords LabScreen::help(const Frame& frame) const {
  return lab_help(frame);
}

void LabScreen::apply(const Command& command) {
  apply_lab_command(lab_, loader_, transport_, command);
}

}  // namespace paxoscope::ui
