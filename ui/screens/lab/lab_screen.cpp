#include "ui/screens/lab/lab_screen.h"

#include <algorithm>
#include <utility>

#include "analysis/story/demonstrations.h"
#include "analysis/story/story_slides.h"
#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/link/link.h"
#include "engine/recording/recording.h"
#include "engine/run/experiment_file.h"
#include "lesson/story_lesson.h"
#include "trace/text_pool.h"
#include "ui/chrome/control_bar.h"
#include "ui/chrome/lab_menu.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/members_menu.h"
#include "ui/chrome/topbar.h"
#include "ui/chrome/verdict_bar.h"
#include "ui/kit/open_menu.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/lab_export.h"
#include "ui/screens/lab/lab_keys.h"
#include "ui/screens/lab/step_bar.h"
#include "ui/views/common/server_following.h"
#include "ui/views/log_column/log_area.h"
#include "ui/views/logs/legend/lab_legend.h"
#include "ui/views/menus/cluster_sizes.h"
#include "ui/views/menus/menus.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/clock_timeline.h"
#include "ui/views/timeline/clocks/clock_example.h"
#include "ui/views/tools/script/steps.h"
#include "ui/views/tools/setup/setup_panel.h"
#include "ui/views/tools/traitor/tray_model.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// Presenter mode scales a layout of at least this size, in CSS pixels, to fill the view. A comparison needs
/// the larger one.
const ImVec2 kPresenterSize{1024, 640}, kComparedPresenterSize{1280, 720};

/// Returns whether `player` is at the end of a simulation without a script, which has no natural end.
bool at_open_end(const RunPlayer& player) {
  const Run* run = player.simulator();
  if (run == nullptr || !run->scenario().steps.empty() || player.playback().playing()) return false;
  return player.playback().shown_us() >= run->end_us() || is_at_last_event(*run);
}

/// Returns the cluster size that comes with choosing `protocol`, or 0 if the size stays.
uint32_t size_after_choosing(const std::string& protocol, const Run& run) {
  const Scenario& scenario = run.scenario();
  // An untouched empty lab takes a size at which the protocol has no server to spare.
  const auto sizes = usual_sizes(protocol);
  if (scenario.id == kEmptyLab && scenario.edited_source.empty() && run.options().servers == 0 &&
      std::find(sizes.begin(), sizes.end(), scenario.world.servers.size()) == sizes.end())
    return sizes.front();
  return size_for_protocol(scenario.world, protocol);
}

}  // namespace

// --- Choosing what is shown

void LabScreen::show(std::unique_ptr<Run> run, bool keeps_previous) {
  keeps_previous ? runs_.replace_undoably(std::move(run)) : runs_.replace(std::move(run));
  workspace_.reset();
  subjects_.open(std::nullopt);
  start(runs_.source());
  tested_.reset();
  // A ready-made comparison opens at its first step.
  if (const Run* shown = runs_.current();
      shown != nullptr && shown->event() == 0 && is_ready_made_comparison(*shown)) {
    subjects_.open(Subject::logs);
    presses_ = 1;
  }
}

void LabScreen::show_linked_view(Subject view) {
  if (subjects_.has(view)) return subjects_.open(view);
  add_notice(concat("The link names the view “", view_name(view), "”, which this run does not have."));
}

void LabScreen::replay_actions() {
  Run& run = *player_.simulator();
  player_.playback().last_paced_event = run.event();
  run.seek(0);
  player_.follow_run();
  player_.play(true);
  timeline_view_.order_chosen = timeline_view_.event_order = true;
  shell_.notice.add_notice("Choose Solve to return to your question.");
}

void LabScreen::present_clock_example() {
  timeline_view_.order_chosen = timeline_view_.event_order = true;
  timeline_view_.clocks = timeline_view_.vector_clocks = true;
  workspace_.maximized = LabPart::timeline;
  for (const uint64_t event : {kClockExampleEnd, kClockExampleQuestion}) apply(cmd::SeekEvent{event});
}

void LabScreen::show_source(std::unique_ptr<RunSource> source) {
  runs_.replace(nullptr);
  workspace_.reset();
  subjects_.open(std::nullopt);
  const Recording* recording = source ? source->recording() : nullptr;
  start(std::move(source));
  tested_.reset();
  if (const TestedRun* test = recording != nullptr ? recording->tested_run() : nullptr;
      test != nullptr && !test->passed()) {
    workspace_.choose_panel(PanelId::failure);
    workspace_.sheet = PhoneSheet::tools;  // Only a phone keeps it.
  }
  if (recording != nullptr && recording->truncated()) add_notice(recording->warnings().front());
}

void LabScreen::show_live(std::unique_ptr<Recording> recording, std::string trace) {
  Recording& shown = *recording;
  show_source(std::move(recording));
  live_.emplace(shown, std::move(trace));
}

void LabScreen::show_still(StillFrame still) {
  show(nullptr);
  if (still.view_from_us >= 0) {
    timeline_view_.from_us = still.view_from_us;
    timeline_view_.to_us = still.view_to_us;
  }
  followed_us_ = still.shown_us;
  if (!still.observation.servers.empty()) selection_.server = still.observation.servers.front().id;
  player_.show_still(std::move(still));
}

void LabScreen::show_copy(std::unique_ptr<Run> run) {
  runs_.replace_with_copy(std::move(run));
  start(runs_.source());
}

void LabScreen::restart_in_place() {
  const ServerId selected = selection_.server;
  const std::optional<Stop> watched = debugger_.state().watched;
  start(runs_.source());
  if (server_of(player_.observation(), selected) != nullptr) selection_.server = selected;
  if (watched) debugger_.apply(cmd::Watch{format_stop(*watched)});
}

void LabScreen::show_renamed(std::unique_ptr<Run> run) {
  runs_.set(std::move(run));
  restart_in_place();
}

void LabScreen::show_reloaded(std::unique_ptr<Run> run, const std::string& notice) {
  runs_.replace_undoably(std::move(run));
  restart_in_place();
  add_brief_notice(notice);
  show_warnings();
}

void LabScreen::borrow(BorrowedRun lesson) {
  runs_.borrow(std::move(lesson));
  workspace_.reset();
  subjects_.open(std::nullopt);
  start(runs_.source());
}

void LabScreen::end_borrowing(bool keep_actions) {
  if (!borrows()) return;
  runs_.end_borrowing(keep_actions);
  start(runs_.source());
}

Result<std::unique_ptr<Run>> LabScreen::copy_for_author() const {
  if (runs_.current() == nullptr) return fail("Only a simulated run can be made into a lesson.");
  RunOptions options = runs_.current()->options();
  options.right = RightSide{kNobody};
  return runs_.copy(options);
}

Result<Scenario> LabScreen::make_story_lesson() const {
  if (runs_.current() == nullptr) return fail("Only a simulated run can be made into a lesson.");
  return runs_.copy(current_options(*runs_.current())).and_then([&](const std::unique_ptr<Run>& copy) {
    return story_slides(*copy, subjects_.choice(), comparison_.names())
        .and_then([&](std::vector<ToldMoment> slides) { return story_lesson(*copy, std::move(slides)); });
  });
}

void LabScreen::start(std::unique_ptr<RunSource> source) {
  if (source) source->pause_at(run_menu_.pauses);
  const Recording* shown = player_.source() != nullptr && !live_ ? player_.source()->recording() : nullptr;
  if (shown != nullptr && shown->tested_run() != nullptr) tested_ = player_.take_source();
  live_.reset();
  Run* run = source ? source->simulator() : nullptr;
  if (const Demonstration* demonstration = run != nullptr ? find_demonstration(run->scenario()) : nullptr) {
    workspace_.choose_panel(PanelId::state);  // Its script has no narration.
    if (view() && run->event() == 0 && run->journal().empty()) run->seek_time(demonstration->opens_us);
  }
  player_.show(std::move(source));
  subjects_.attach(player_.source());
  reset_views();
  debugger_.reset();
  dismiss_cards();
  shell_.bar.menu = TopMenu::none;
  run_menu_.page = RunMenu::Page::closed;
  comparison_ = {};
  analysis_ = {};
  predictions_ = {};
  marked_.clear();
  announcer_ = {};
  presses_ = 0;
  if (const auto& servers = player_.observation().servers; !servers.empty())
    selection_.server = servers.front().id;
}

void LabScreen::select_server(ServerId id) {
  selection_.server = id;
  stop_following_servers(memory_);
  workspace_.choose_panel(PanelId::state);
}

void LabScreen::on_hidden() {
  if (Run* run = player_.simulator()) run->pause_at_tray(false);  // It may be a lesson's run.
  player_.play(false);
  subjects_.stop_telling();
  run_menu_.page = RunMenu::Page::closed;
  selection_.menu = {};
  selection_.legend = 0;
}

void LabScreen::add_notice(const std::string& message) {
  if (message.empty()) return;
  shell_.notice.add_notice(message);
  announcer_.skip(player_.source()->event());
}

void LabScreen::add_brief_notice(const std::string& message) {
  add_notice(message);
  shell_.notice.expire_after_reading(shell_.now_s);
}

void LabScreen::show_warnings() {
  if (const Run* run = player_.simulator()) add_notice(run_warnings(*run));
}

// --- Drawing

Frame LabScreen::make_frame() const {
  Frame frame = player_.frame(shell_);
  frame.hidden = &run_menu_.hidden;
  frame.debug = &debugger_.state();
  if (frame.run != nullptr) frame.answers = &predictions_.answers();
  marked_.add_to(frame);
  analysis_.add_to(frame);
  if (live_) live_->add_to(frame);
  return frame;
}

bool LabScreen::compares() const {
  return player_.simulator() != nullptr && player_.simulator()->beside() != nullptr;
}

Layout LabScreen::make_layout() const {
  if (subjects_.subject()) return subjects_.layout(shell_.view, workspace_.presenting);
  return workspace_.layout(shell_.view, compares(), subjects_.has_subjects());
}

float LabScreen::presentation_scale() const {
  if (!workspace_.presenting) return 0;
  return scale_to_fill(shell_.view, compares() && !view() ? kComparedPresenterSize : kPresenterSize);
}

bool LabScreen::wants_zoom(ImVec2 pointer) const {
  const Layout layout = make_layout();
  const bool over_timeline_tool = workspace_.shows_panel(PanelId::timeline) && layout.tool.contains(pointer);
  return layout.run.cluster.contains(pointer) || layout.right_run.cluster.contains(pointer) ||
         layout.timeline.contains(pointer) || over_timeline_tool;
}

bool LabScreen::wants_wheel(ImVec2 pointer) const {
  const Layout layout = make_layout();
  const Rect scrolling[] = {layout.timeline, layout.run.logs,   layout.right_run.logs,
                            layout.tool,     layout.side_tools, view() ? layout.stage : Rect{}};
  return selection_.legend != 0 || (selection_.zoom.factor > 1 && layout.run.cluster.contains(pointer)) ||
         std::any_of(std::begin(scrolling), std::end(scrolling),
                     [&](const Rect& part) { return part.contains(pointer); });
}

bool LabScreen::draw() {
  if (live_) live_->advance(player_);
  if (Run* run = player_.simulator()) run->pause_at_tray(user_empties_tray(*run));
  bool animating = player_.advance(shell_.now_s);
  animating |= debugger_.update(animating);
  animating |= subjects_.work(player_.playback().playing());
  if (presses_ == 0 && subjects_.wants_next(shell_.now_s, player_.playback().speed)) presses_ = 1;
  animating |= follow_presses();
  const Layout layout = make_layout();
  use_phone(layout.phone);
  refresh();
  animating |= analyse(layout);
  subjects_.refresh(player_, analysis_.report(), analysis_.repair(), comparison_, layout, shell_);
  announce_event();
  announce_end();
  update_menus();
  if (live_) live_->size_timeline(timeline_view_);
  const TimeUs shown_us = player_.playback().shown_us();
  if (std::exchange(followed_us_, shown_us) != shown_us || timeline_view_.length_us() <= 0)
    follow_playhead(timeline_view_, shown_us, player_.end_us());

  const Frame frame = make_frame();
  Context context = begin_frame(frame, animating);
  if (player_.source() != nullptr) follow_acting_server(context);
  handle_keys(context);
  draw_workspace(context, layout);
  draw_bar(context, layout);
  if (layout.subject_tabs.width() > 0) subjects_.draw_tab_menu(context, layout.view);
  if (subjects_.subject()) draw_members_menu(context, layout.view);
  draw_legend_card(context, layout.view);
  if (frame.read_only) selection_.menu = {};  // Every context menu acts on the simulation.
  draw_menus(context);
  draw_run_menu(context, layout.view, run_menu_);
  shell_.bar.figure = workspace_.open_panel(frame, layout).figure;
  if (shell_.bar.figure == StepView::logs && shows_shadow_entries(memory_, frame.observation))
    shell_.bar.figure = StepView::shadow_log;
  if (shell_.bar.menu != TopMenu::sections) draw_top_menu(context, layout.view, layout.top_bar, shell_.bar);
  if (const RunMenu::Page page = std::exchange(shell_.bar.run_page, RunMenu::Page::closed);
      page != RunMenu::Page::closed)
    run_menu_.open(page, {layout.phone ? layout.view.max.x : shell_.bar.protocol_left, layout.top_bar.max.y});
  end_frame(context, layout.notice_area(), NoticePlace::foot);
  return animating;
}

void LabScreen::draw_workspace(Context& context, const Layout& layout) {
  if (layout.subject_tabs.width() > 0)
    subjects_.draw_tabs(context, layout.subject_tabs, !workspace_.presenting && !in_lms_package());
  if (subjects_.subject())
    return subjects_.draw(context, layout, player_.cluster_observation(), comparison_, run_menu_);
  // A tall tool makes room for the notice, so that the card hides none of its buttons.
  const float notice = shell_.notice.foot_height(layout.notice_area());
  const bool has_room = notice > 0 && layout.tool.height() - notice >= px(240);
  std::optional<Observation> tidied;
  if (debugger_.state().diagnosis)
    debugger_.remove_forgotten_messages(tidied.emplace(player_.cluster_observation()));
  workspace_.draw(context, layout,
                  {tidied ? *tidied : player_.cluster_observation(), compares() ? &comparison_ : nullptr,
                   player_.playback().speed, run_menu_, has_room ? notice : 0});
}

void LabScreen::draw_bar(Context& context, const Layout& layout) {
  if (workspace_.presenting) {
    const bool showed_tool = workspace_.shows_tool(layout);
    bool shows_tool = showed_tool;
    draw_presenter_bar(
        context, layout.top_bar, compares() ? nullptr : &shows_tool, shell_.bar.offers_subjects && !view(),
        view() || (showed_tool && workspace_.open_panel(context.frame, layout).id == PanelId::script),
        subjects_.offers_vote());
    if (shows_tool == showed_tool) return;
    subjects_.open(std::nullopt);
    workspace_.presenter_panel = shows_tool;
    workspace_.maximized = LabPart::none;
  } else if (const TestedRun* test = tested_run(context.frame)) {
    draw_verdict_bar(context, layout.top_bar, *test, shell_.bar);
  } else if (layout.phone) {
    draw_phone_bar(context, layout.top_bar, shell_.bar);
  } else {
    draw_top_bar(context, layout.top_bar, shell_.bar);
  }
}

void LabScreen::refresh() {
  const bool read = player_.refresh([&](const Observation& last) { return log_area_window(memory_, last); });
  const Run* run = player_.simulator();
  if (compares()) comparison_.refresh(*run, player_.observation(), read);
  if (!read) return;
  marked_.refresh(*player_.source());
  if (run != nullptr) predictions_.refresh(*run);
  if (!borrows() || !runs_.borrowed()->hides_future()) return;
  for (LessonStep& step : player_.narration()) {
    if (step.state != LessonState::to_come) continue;
    step.title = "…";
    step.text.clear();
  }
}

bool LabScreen::analyse(const Layout& layout) {
  const Run* run = player_.simulator();
  if (const Recording* recording = player_.source() != nullptr ? player_.source()->recording() : nullptr)
    analysis_.update(*recording);
  if (run == nullptr) return false;
  const bool shows_verdict = !(borrows() && runs_.borrowed()->hides_future()) &&
                             !has_open_question(make_frame()) && !subjects_.vote().is_open();
  const bool playing = player_.playback().playing();
  const bool wants_repair = (workspace_.shows_tool(layout) && workspace_.shows_panel(PanelId::progress)) ||
                            (view() && subjects_.view().told().wants_repair);
  const bool is_busy = analysis_.update(run->simulation(), playing, shows_verdict, wants_repair);
  return (compares() &&
          comparison_.analysis().update(run->beside()->simulation(), playing, shows_verdict, wants_repair)) ||
         is_busy;
}

void LabScreen::announce_event() {
  const EventView& event = player_.observation().event;
  if (player_.source() == nullptr ||
      ((player_.playback().playing() || (live_ && live_->following())) && event.heartbeat))
    return;
  const std::string words =
      view() ? announcer_.words_for_step(event.number, subjects_.view().told(), shell_.notice.visible())
             : announcer_.words_for_event(event, player_.narration());
  if (!words.empty()) shell_.semantics.say(words);
}

void LabScreen::announce_end() {
  const bool at_end = at_open_end(player_);
  if (std::exchange(announced_end_, at_end) || !at_end) return;
  add_notice(concat(
      "The run has reached its set length of ",
      player_.end_us() / 1000 % 1000 == 0 ? concat(player_.end_us() / 1'000'000, " s")
                                          : time_label(player_.end_us()),
      player_.end_us() < kMaxScenarioDurationUs ? ". Press Play to extend it." : ", which is the limit."));
}

void LabScreen::update_menus() {
  const Run* run = player_.simulator();
  const Run* previous = run != nullptr ? runs_.previous().top() : nullptr;
  run_menu_.previous_run = previous == nullptr ? "" : protocol_name(previous->options().protocol);
  run_menu_.undo_restores = previous != nullptr && runs_.previous().undo_restores(*run);
  TopBarView& bar = shell_.bar;
  const Run* right = run != nullptr ? run->beside() : nullptr;
  bar.beside = right != nullptr ? right->options().protocol : "";
  bar.beside_off = right != nullptr ? right->options().switches_off : std::vector<std::string>();
  bar.offers_subjects = subjects_.has_subjects() && make_layout().subject_tabs.width() == 0;
  bar.test_left = tested_ != nullptr;
  bar.speed_index =
      static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, player_.playback().speed) - kSpeeds);
}

// --- Input

HelpWords LabScreen::help(const Frame& frame) const {
  return lab_help(frame);
}

void LabScreen::handle_keys(Context& context) {
  take_action_keys(context, shell_.letter_keys);
  if (workspace_.presenting) take_lecture_keys(context, shell_.letter_keys);
  handle_transport_keys(context);
  handle_story_keys(context);
  if (key_pressed(ImGuiKey_Escape)) handle_escape();
  if (!shell_.letter_keys) return;
  // The zoom keys act on simulated time while a view with that axis is open.
  const bool event_order = timeline_view_.event_order;
  const bool has_time_axis =
      workspace_.shows_panel(PanelId::history) || workspace_.shows_panel(PanelId::epochs);
  if (compares() || (has_time_axis && workspace_.maximized != LabPart::timeline))
    timeline_view_.event_order = false;
  for (const unsigned character : typed_shortcuts()) {
    if (subjects_.vote().take_key(character)) continue;
    if (character == 'z' || character == 'Z')
      workspace_.toggle_maximized(make_layout());
    else if (!handle_common_key(character))
      handle_lab_key(context, character, player_.playback().speed, run_menu_);
  }
  timeline_view_.event_order = event_order;
}

void LabScreen::handle_story_keys(Context& context) {
  const bool has_story = subjects_.subject().has_value();
  // Elsewhere these two keys scroll the open tool.
  if (has_story || workspace_.presenting) {
    if (key_pressed(ImGuiKey_PageDown, true)) ask(context, cmd::Step{});
    if (key_pressed(ImGuiKey_PageUp, true)) ask(context, cmd::StepBack{});
  }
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
void LabScreen::handle_escape() {
  if (menu_is_open() || selection_.gesture || selection_.menu.kind != Item::Kind::none ||
      shell_.bar.menu != TopMenu::none || run_menu_.page != RunMenu::Page::closed || selection_.legend != 0 ||
      std::exchange(shell_.bar.help_open, false) || dismiss_cards())
    return;
  if (selection_.picker.cancel()) return;
  if (subjects_.vote().is_shown()) return subjects_.vote().cancel();
  if (workspace_.restore_one_level()) return;
  if (workspace_.presenting) {
    send(cmd::TogglePresenter{});
  } else if (workspace_.sheet != PhoneSheet::none) {
    workspace_.sheet = PhoneSheet::none;
  } else if (selection_.eyes != 0) {
    selection_.eyes = 0;
  } else if (marked_.is_set() && workspace_.shows_panel(PanelId::differences)) {
    send(cmd::Unmark{});
  } else {
    selection_.server = 0;
    selection_.chosen = {};
  }
}

// --- Commands

void LabScreen::apply(const Command& command) {
  debugger_.observe(command);
  if (live_ && live_->apply(command, player_)) return;
  // A comparison's first client must send the same commands on both sides too.
  if (const auto* perform = command_if<cmd::Perform>(command);
      perform != nullptr && perform->action.kind == ActionKind::add_client && compares() && !borrows() &&
      player_.simulator()->world().clients().empty() && !player_.simulator()->scenario().world.same_commands)
    compare_with(current_options(*player_.simulator()).right.value_or(RightSide()), true);
  Run* run = player_.simulator();
  std::visit(Overloaded{
                 [&](const PlayerCommand& one) { apply_to_player(one); },
                 [&](const ViewCommand& one) { apply_to_view(one); },
                 [&](const SimulationCommand& one) {
                   if (run != nullptr) apply_to_simulation(one, *run);
                 },
                 [&](const DebugCommand& one) {
                   if (player_.source() == nullptr) return;
                   debugger_.apply(one);
                   if (std::holds_alternative<cmd::FindWatched>(one))
                     announcer_.skip(player_.source()->event());
                 },
                 [&](const cmd::Share& one) { share(one); },
                 [](const cmd::ToggleAttached&) {},  // Only a live session has anything to detach from.
                 [](const AppCommand&) { PAXO_ASSERT(false); },
             },
             command);
}

void LabScreen::apply_to_player(const PlayerCommand& command) {
  Run* run = player_.simulator();
  presses_ = 0;
  // The user's actions become part of the story that is being told. Space asks for Play also while it is.
  const bool was_telling = subjects_.is_telling();
  if (!std::holds_alternative<cmd::Perform>(command) && !std::holds_alternative<cmd::SetSpeed>(command))
    subjects_.stop_telling();
  if (std::holds_alternative<cmd::Play>(command) && (was_telling || subjects_.start_telling()))
    return shell_.notice.dismiss_notice();
  if (std::holds_alternative<cmd::Undo>(command) && run != nullptr && runs_.previous().undo_restores(*run))
    return apply_to_simulation(cmd::RestoreRun{}, *run);
  if (std::holds_alternative<cmd::Play>(command) && at_open_end(player_) &&
      player_.end_us() < kMaxScenarioDurationUs)
    return apply_to_simulation(cmd::ExtendRun{}, *run);
  // Run until goes past the set length. A plain Step does not, because in an idle cluster it would only skip
  // to the next end.
  const auto* step = std::get_if<cmd::Step>(&command);
  if (step != nullptr && step->until.unit != StepUnit::change && at_open_end(player_) &&
      player_.end_us() < kMaxScenarioDurationUs) {
    extend_run();
    run = player_.simulator();
  }
  player_.apply(command, shell_);
  if (std::holds_alternative<cmd::Perform>(command) && run != nullptr && !run->journal().empty() &&
      run->journal().back().after_event + 1 == run->event())
    subjects_.show_action();
  if (std::holds_alternative<cmd::Undo>(command)) subjects_.follow_step();
  // A run pauses at its first violation, but a counterexample continues until the damage shows.
  const std::optional<Diagnosis>& diagnosis = debugger_.state().diagnosis;
  if (std::holds_alternative<cmd::ToEnd>(command) && diagnosis && run != nullptr && !run->at_pause() &&
      run->event() >= diagnosis->last_event && run->event() < diagnosis->damage_event)
    player_.apply(cmd::SeekEvent{diagnosis->damage_event}, shell_);
}

void LabScreen::apply_to_view(const ViewCommand& command) {
  RunSource* source = player_.source();
  std::visit(Overloaded{
                 [&](const cmd::SelectServer& select) {
                   if (select.server != 0 && server_of(player_.observation(), select.server) == nullptr)
                     return;
                   selection_.server = select.server;
                   stop_following_servers(memory_);
                   selection_.chosen = {};
                 },
                 [&](const cmd::OpenMenu& open) { selection_.menu = open.item; },
                 [&](const cmd::ToggleChosen&) { selection_.nobody_knows = !selection_.nobody_knows; },
                 [&](const cmd::ShowStage&) { workspace_.show_stage(); },
                 [&](const cmd::ShowPanel& panel) {
                   subjects_.open(std::nullopt);
                   workspace_.show_panel(panel.id);
                 },
                 [&](const cmd::ShowSubject& show) {
                   // Coming from Everything is no choice among the views.
                   if (view() && show.subject) subjects_.set_follows(false);
                   const Run* run = player_.simulator();
                   if (!view() && show.subject && run != nullptr && run->event() == 0)
                     if (const uint64_t opening = counterexample_opening(*run); opening != 0)
                       apply(cmd::SeekEvent{opening});
                   subjects_.open(show.subject);
                 },
                 [&](const cmd::StepStory& step) { step_story(step.backwards); },
                 [&](const cmd::ShowStoryStep& step) {
                   apply(cmd::SeekEvent{step.event});
                   subjects_.follow_step();
                 },
                 [&](const cmd::FollowStory& follow) {
                   subjects_.set_follows(follow.follows);
                   subjects_.follow_step();
                 },
                 [&](const cmd::AskClass&) {
                   if (!workspace_.presenting || !view()) return;
                   if (!subjects_.offers_vote() && !subjects_.vote().is_shown())
                     add_brief_notice("There is no question with one right answer at this step.");
                   subjects_.toggle_vote();
                 },
                 [&](const cmd::OpenMessageFilter& open) { run_menu_.open(RunMenu::Page::shown, open.at); },
                 [&](const cmd::TogglePresenter&) { toggle_lecture(); },
                 [&](const cmd::Unmark&) { unmark(); },
                 [&](const cmd::SetPauses&) {
                   if (source != nullptr) source->pause_at(run_menu_.pauses);
                 },
                 [&](const cmd::ShowKnownBug& bug) { show_known_bug(bug.switch_id); },
                 [&](const cmd::ReturnToTest&) {
                   if (tested_) show_source(std::move(tested_));
                 },
                 [&](const cmd::MarkMoment&) {
                   if (source != nullptr) marked_.mark(*source);
                   show_marked_moment();
                 },
             },
             command);
}

void LabScreen::apply_to_simulation(const SimulationCommand& command, Run& run) {
  shell_.notice.dismiss_notice();
  RunOptions options = current_options(run);
  const TimelineView view_before = timeline_view_;
  std::visit(Overloaded{
                 [&](const cmd::Answer& answer) {
                   const std::string verdict = predictions_.answer(run, answer.step, answer.choice);
                   if (!verdict.empty()) shell_.semantics.say(verdict);
                 },
                 [&](const cmd::MarkBranch& mark) {
                   marked_.mark_branch(run, mark.branch);
                   show_marked_moment();
                 },
                 [&](const cmd::CompareWith& compare) { compare_with(compare.right); },
                 [&](const cmd::RestoreRun&) {
                   if (!runs_.restore_previous()) return;
                   start(runs_.source());
                   const Demonstration* restored = find_demonstration(runs_.current()->scenario());
                   if (restored != nullptr && view()) subjects_.open(restored->subject);
                 },
                 [&](const cmd::Demonstrate& chosen) { demonstrate(chosen.position); },
                 [&](const cmd::StartOver&) { start_over(options, false); },
                 [&](const cmd::ApplySetup& setup) {
                   const WorldConfig before = run.scenario().world;
                   const auto notice = runs_.apply_setup(setup.toml);
                   if (!notice) return shell_.notice.show_error(notice.error().text);
                   start(runs_.source());
                   if (has_new_logs(before, player_.simulator()->scenario().world))
                     workspace_.choose_panel(PanelId::exam_answers);
                   add_brief_notice(*notice);
                   show_warnings();
                 },
                 [&](const cmd::ExtendRun&) {
                   if (extend_run()) player_.play(true);
                 },
                 [&](const cmd::SetProtocol& protocol) {
                   options.protocol = protocol.id;
                   if (const uint32_t size = size_after_choosing(protocol.id, run)) options.servers = size;
                   const bool replay = memory_.of<bool>(kReplaysActions);
                   start_over(options, replay);
                   if (!replay) show_warnings();
                 },
                 [&](const cmd::SetServers& servers) {
                   options.servers = servers.count;
                   start_over(options, true);
                 },
             },
             command);
  keep_clock_mode(view_before, timeline_view_);
}

void LabScreen::step_story(bool backwards) {
  if (!view()) return;
  shell_.notice.dismiss();
  player_.play(false);
  subjects_.stop_telling();
  if (!backwards) {
    if (!subjects_.view().finish_motion()) ++presses_;
    return;
  }
  presses_ = 0;
  // A clicker alone leads through all demonstrations, and back.
  if (Run* run = player_.simulator(); subjects_.is_at_opening() && runs_.previous().undo_restores(*run) &&
                                      runs_.previous().top()->scenario().topic == kDemonstrationTopic &&
                                      runs_.previous().top()->scenario().title != run->scenario().title)
    return apply_to_simulation(cmd::RestoreRun{}, *run);
  if (!subjects_.invites()) subjects_.go_back(std::bind_front(&LabScreen::seek, this));
}

void LabScreen::seek(const ComparedMoment& moment) {
  if (!compares()) return apply(cmd::SeekEvent{moment.events[0].value_or(0)});
  player_.simulator()->seek_sides(moment);
  player_.follow_run();
}

bool LabScreen::follow_presses() {
  if (!view()) presses_ = 0;
  if (presses_ == 0) return false;
  const uint32_t later_presses = presses_ - 1;
  const bool is_telling = subjects_.is_telling();
  if (const size_t due = subjects_.due_demonstration(selection_); due != 0)
    demonstrate(due);
  else if (!reach_next_stop())
    return true;
  if (is_telling) subjects_.resume_telling();
  presses_ = later_presses;
  return true;
}

bool LabScreen::lasts_until(TimeUs time_us) {
  if (time_us <= player_.simulator()->end_us()) return true;
  const uint32_t presses = presses_;
  presses_ = extend_run() ? presses : 0;
  if (presses_ == 0) subjects_.stop_telling();
  return false;
}

bool LabScreen::reach_next_stop() {
  constexpr uint64_t kEventsPerFrame = 1000;
  const std::optional<StoryPlayer::Stop> stop = subjects_.view().player().next_stop();
  if (!stop) return false;
  if (Run* run = player_.simulator()) {
    if (!lasts_until(stop->moment.time_us)) return false;
    // A distant step is computed over several frames, while the view stays where it is.
    if (const uint64_t known = run->simulation().last_event();
        !compares() && stop->moment.events[0] > known + kEventsPerFrame) {
      const uint64_t position = run->event();
      run->seek(known + kEventsPerFrame);
      run->seek(position);
      if (run->simulation().last_event() > known) return false;
    }
  }
  subjects_.go_forward(*stop, std::bind_front(&LabScreen::seek, this));
  return true;
}

bool LabScreen::own_run() {
  if (!borrows()) return true;
  auto copy = runs_.copy(runs_.current()->options());
  if (copy)
    show_copy(std::move(*copy));
  else
    shell_.notice.show_error(copy.error().text);
  return copy.has_value();
}

bool LabScreen::extend_run() {
  if (!own_run()) return false;
  const Result<void> extended = player_.simulator()->extend();
  if (!extended) shell_.notice.show_error(extended.error().text);
  player_.invalidate();
  return extended.has_value();
}

void LabScreen::demonstrate(size_t position) {
  const Demonstration& demonstration = subjects_.demonstrations()[position];
  const Run& current = *player_.simulator();
  RunOptions options;
  if (subjects_.has(demonstration.subject)) {
    options = {current.options().protocol, current.options().seed, current.options().switches_off};
    if (current.scenario().topic == kDemonstrationTopic)
      options.servers = static_cast<uint32_t>(current.scenario().world.servers.size());
  }
  show(start_demonstration(demonstration, options), true);
  subjects_.open(demonstration.subject);
}

void LabScreen::toggle_lecture() {
  workspace_.presenting = !workspace_.presenting && !phone();
  workspace_.presenter_panel = false;
  // A script's narration is told in Everything.
  if (workspace_.presenting && !view() && player_.simulator() != nullptr &&
      player_.source()->narration().empty())
    subjects_.open_likeliest();
}

void LabScreen::show_known_bug(const std::string& switch_id) {
  const std::string protocol = player_.observation().protocol;
  if (!debugger_.open_known_counterexample(protocol, switch_id))
    shell_.notice.show_error(
        concat("There is no built-in counterexample for ", switch_id, " in ", protocol_name(protocol), "."));
}

void LabScreen::show_marked_moment() {
  if (!marked_.is_set()) return;
  subjects_.open(std::nullopt);
  workspace_.choose_panel(PanelId::differences);
  if (workspace_.maximized != LabPart::none) workspace_.show_panel(PanelId::differences);
  player_.invalidate();
}

bool LabScreen::has_unsaved_work() {
  return has_unapplied_setup(memory_) || subjects_.vote().has_pending_votes();
}

void LabScreen::unmark() {
  marked_.clear();
  workspace_.close_panel(PanelId::differences);
}

void LabScreen::start_over(const RunOptions& options, bool replay) {
  const auto notice = runs_.start_over(options, replay);
  if (!notice) return shell_.notice.show_error(notice.error().text);
  start(runs_.source());
  add_brief_notice(*notice);
  if (replay) show_warnings();
}

void LabScreen::compare_with(const RightSide& right, bool expects_clients) {
  if (!own_run()) return;
  shell_.notice.dismiss();
  const Run* before = runs_.current();
  const bool is_new = !compares();
  if (right.protocol == kNobody) runs_.current()->stand_alone();
  const Result<std::string> notice =
      right.protocol == kNobody ? std::string() : runs_.compare_with(right, expects_clients);
  if (runs_.current() != before) restart_in_place();
  comparison_ = {};
  unmark();
  subjects_.attach(player_.source());
  player_.follow_run();
  if (!notice) return shell_.notice.show_error(notice.error().text);
  if (!compares()) return;
  add_brief_notice(*notice);
  show_warnings();
  // Somebody who is looking at the plots wants the other protocol in them.
  if (is_new && !view() && !workspace_.shows_panel(PanelId::metrics)) subjects_.open(Subject::logs);
}

void LabScreen::share(const cmd::Share& command) {
  if (command.kind == ShareKind::command_line) {
    shell_.notice.dismiss();
    add_notice(concat("Run this in your terminal: `", traces::without_markup(command.text), "`"));
  }
  if (!command.text.empty()) return AppScreen::apply(command);
  if (shell_.bar.on_white) use_theme(ThemeName::light);  // The next frame sets its own theme again.
  const Frame frame = make_frame();
  if (command.kind == ShareKind::logs_svg && shell_.bar.exports_figure)
    return shell_.share({command.kind, export_view(frame, shell_.bar.figure, selection_)});
  const auto text = export_text(command.kind, frame, player_.simulator(), timeline_view_,
                                borrows() ? runs_.borrowed()->scenario() : frame.scenario);
  if (!text) return shell_.notice.show_error(text.error().text);
  const Run* run = player_.simulator();
  const bool is_own = run != nullptr && (!run->journal().empty() || run->scenario().topic == kOwnTopic);
  shell_.share({command.kind, *text, is_own ? experiment_title(*run) : ""});
}

}  // namespace paxoscope::ui
