#include "ui/app/app.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "scenarios/builtin.h"
#include "ui/chrome/tabs.h"
#include "ui/chrome/transport.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/steps.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/menus/menus.h"
#include "ui/views/legend/lab_legend.h"
#include "ui/views/panels/logs.h"
#include "ui/views/panels/panels.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

const Observation kNoObservation;
const Timeline kNoTimeline;
const Scenario kNoScenario;

bool input_arrived(ImVec2& last_pointer) {
  const ImGuiIO& io = ImGui::GetIO();
  bool arrived = io.MouseWheel != 0 || io.MouseWheelH != 0 || !io.InputQueueCharacters.empty();
  arrived |= io.MousePos.x != last_pointer.x || io.MousePos.y != last_pointer.y;
  last_pointer = io.MousePos;
  for (int i = 0; i < 5; ++i) arrived |= io.MouseClicked[i] || io.MouseReleased[i];
  for (float held : io.KeysDownDuration) arrived |= held >= 0;
  return arrived;
}

std::vector<ScenarioChoice> builtin_choices() {
  std::vector<ScenarioChoice> choices;
  size_t count = 0;
  const BuiltinScenario* all = builtin_scenarios(&count);
  for (size_t i = 0; i < count; ++i) choices.push_back({all[i].id, all[i].title});
  return choices;
}

/// What is said of a step that was reached.
std::string narration(const std::vector<LessonStep>& lesson, size_t step) {
  const LessonStep& reached = lesson[step - 1];
  const std::string words = concat(". Step ", step, " of ", lesson.size(), ": ", reached.title, ". ", reached.text);
  return spoken(reached.question == nullptr ? words : concat(words, " Predict: ", reached.question->words));
}

/// The entries that the logs want to show.
LogWindow window_for(const Layout& layout, const Observation& observation, uint64_t asked_first) {
  LogIndex longest = 0;
  for (const ServerView& server : observation.servers) longest = std::max(longest, server.log_length);
  return log_window(layout.logs, longest, asked_first, configuration_ends(observation));
}

}  // namespace

App::App() {
  top_bar_.scenarios = builtin_choices();
  top_bar_.protocols = known_protocols();
}
App::~App() = default;

void App::set_size(int width_px, int height_px, float scale) {
  const int width = std::max(width_px, 1), height = std::max(height_px, 1);
  // The desktop says it before each frame: what stays the same wants no frame.
  if (width != width_ || height != height_ || scale != scale_) wake();
  width_ = width;
  height_ = height;
  scale_ = scale;
  set_scale(drawn_scale());
}

float App::drawn_scale() const {
  if (lesson_screen_.lecture()) return lecture_scale(static_cast<float>(width_), static_cast<float>(height_));
  if (theme_name_ != ThemeName::projector) return scale_;
  // In eighths, as far as there is room. In a low window every letter is a larger part of the picture anyway.
  const float room = std::min(static_cast<float>(width_) / 896, static_cast<float>(height_) / 720) / scale_;
  return std::min(scale_ * std::clamp(std::floor(room * 8) / 8, 1.0f, kProjectorScale), 4.0f);
}

void App::set_theme(ThemeName name) {
  theme_name_ = name;
  wake();
}

void App::load(std::unique_ptr<Run> run) {
  keep_run({});
  set_run(std::move(run));
  if (own_run_ && !exam_screen_.started()) show_warnings();  // an exam's scenarios are generated
}

void App::close_overlays() {
  top_bar_.menu = TopMenu::none;
  top_bar_.help_open = false;
  run_menu_.page = RunMenu::Page::closed;
  selection_.menu = {};
  selection_.legend = 0;
  phone_.up = false;
  error_.clear();
}

void App::set_run(std::unique_ptr<Run> run) {
  if (lesson_screen_.started()) lesson_screen_.open_lab();
  author_.end();
  exam_screen_.leave();
  own_run_ = std::move(run);
  show_run();
}

/// In the lab, from where it stands.
void App::show_run() {
  fixed_.reset();
  observation_ = run() ? run()->observe(window_) : kNoObservation;  // the first frame is laid out by it
  lesson_.clear();
  answers_.clear();
  marked_.reset();
  beside_ = {};
  selection_ = {};
  timeline_view_ = {};
  log_first_ = 0;
  memory_.forget();
  course_.to_top();
  close_overlays();
  if (run()) run()->pause_at(run_menu_.pauses);
  playback_.stop();
  spoken_event_ = spoken_step_ = 0;
  run_changed();
  if (run() && !run()->scenario().world.servers.empty())
    selection_.server = run()->scenario().world.servers.front();
}

bool App::load_scenario_by_id(std::string_view id) {
  auto run = builtin_run(id);
  const bool worked = run != nullptr;
  if (worked) load(std::move(run));
  return worked;
}

/// Null: there is a card with the reason.
std::unique_ptr<Run> App::builtin_run(std::string_view id) {
  size_t count = 0;
  const BuiltinScenario* all = builtin_scenarios(&count);
  const auto* found = std::find_if(all, all + count, [&](const BuiltinScenario& s) { return id == s.id; });
  if (found == all + count) {
    show_error(concat("There is no scenario named ", id, "."));
    return nullptr;
  }
  const auto scenario = load_scenario({found->toml, found->size}, found->id);
  if (!scenario) {
    show_error(scenario.error().text);
    return nullptr;
  }
  auto run = Run::create(*scenario, {});
  if (run) return std::move(*run);
  show_error(run.error().text);
  return nullptr;
}

void App::run_changed() {
  if (lesson_screen_.in_front()) {
    if (lesson_screen_.at_its_moment()) return wake();
    return open_lab();  // a lesson has no other moments
  }
  show_moment(false);
  wake();
}

void App::show_error(std::string sentence) {
  error_ = std::move(sentence);
  error_is_notice_ = false;
  semantics_.say(error_);
  wake();
}

void App::show_notice(const std::string& message) {
  show_error(error_.empty() ? message : concat(error_, " ", message));
  error_is_notice_ = true;
  if (run()) spoken_event_ = run()->event();  // otherwise the event's title would replace the announcement
}

void App::show_fixed(Fixed fixed) {
  own_run_.reset();
  lesson_screen_.stop();
  memory_.forget();
  course_.to_top();
  fixed_ = std::make_unique<Fixed>(std::move(fixed));
  playback_.show(fixed_->shown_us);
  timeline_view_ = {};
  if (fixed_->view_from_us >= 0) {
    timeline_view_.from_us = fixed_->view_from_us;
    timeline_view_.to_us = fixed_->view_to_us;
  }
  if (!fixed_->observation.servers.empty()) selection_.server = fixed_->observation.servers.front().id;
  wake();
}

Arrangement App::arrangement() const {
  return {top_bar_.drawer_open, panels()[panel_].below_log, phone_.page, eased(phone_.way), sizes_};
}

/// Near enough to tell which part is where.
Layout App::layout_here() const {
  return lay_out(static_cast<float>(width_), static_cast<float>(height_), static_cast<int>(observation_.servers.size()), 9, 4, arrangement());
}

bool App::wants_zoom() const {
  if (lesson_screen_.in_front() || exam_screen_.in_front()) return false;
  const Layout layout = layout_here();
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  return layout.stage.contains(pointer) || layout.timeline.contains(pointer);
}

bool App::wants_wheel() const {
  if (top_bar_.menu == TopMenu::scenarios) return true;
  if (lesson_screen_.in_front() || exam_screen_.in_front()) return top_bar_.help_open;
  const Layout layout = layout_here();
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  return top_bar_.help_open || selection_.legend != 0 ||
         (selection_.zoom.factor > 1 && layout.stage.contains(pointer)) ||
         layout.timeline.contains(pointer) || layout.logs.contains(pointer) ||
         layout.lesson.contains(pointer) || layout.inspector.contains(pointer) ||
         layout.why.contains(pointer) || layout.checks.contains(pointer) || layout.sheet.contains(pointer);
}

const Timeline& App::timeline() const {
  return run() ? run()->timeline() : fixed_ ? fixed_->timeline : kNoTimeline;
}
TimeUs App::end_us() const {
  return run() ? run()->end_us() : fixed_ ? fixed_->end_us : 0;
}

void App::refresh(const Layout& layout) {
  if (!run()) return;
  const LogWindow wanted = window_for(layout, observation_, log_first_);
  if (!stale_ && wanted.first == window_.first && wanted.count == window_.count) return;
  window_ = wanted;
  observation_ = run()->observe(window_);
  // The logs may have grown past the window with this very event.
  const LogWindow after = window_for(layout, observation_, log_first_);
  if (after.first != window_.first) {
    window_ = after;
    observation_ = run()->observe(window_);
  }
  refresh_compared();
  if (run()->beside() != nullptr) beside_.read(*run(), observation_, window_);
  lesson_ = run()->lesson();
  // Titles of later steps would answer a lesson's open question.
  if (!own_run_ && lesson_screen_.hides())
    for (LessonStep& step : lesson_)
      if (step.state == LessonState::to_come) step.title = "\u2026", step.text.clear();
  mark_answers();
  violations_ = run()->violations();
  expectations_ = run()->expectations();
  stale_ = false;
}

void App::speak() {
  const EventView& event = observation_.event;
  if (!run() || event.number == spoken_event_ || (playing() && event.heartbeat)) return;
  spoken_event_ = event.number;
  std::string words = event.title;
  if (const auto step = static_cast<size_t>(present_step(lesson_) + 1); step != spoken_step_) {
    spoken_step_ = step;
    if (step > 0) words += narration(lesson_, step);
  }
  if (!words.empty()) semantics_.say(words);
}

Frame App::make_frame(double now_s) const {
  const FrameSetting setting{.scenario = fixed_ ? fixed_->scenario : run() ? run()->scenario() : kNoScenario,
                             .lesson = fixed_ ? fixed_->lesson : lesson_,
                             .shown_us = shown_us(),
                             .end_us = end_us(),
                             .playing = playing(),
                             .reduced_motion = reduced_motion_,
                             .now_s = now_s,
                             .violations = run() ? &violations_ : nullptr,
                             .expectations = run() ? &expectations_ : nullptr,
                             .run = run(),
                             .hidden = &run_menu_.hidden,
                             .answers = fixed_ ? &fixed_->answers : run() ? &answers_ : nullptr,
                             .marked = marked_ ? &*marked_ : nullptr,
                             .compared = marked_ ? &compared_ : nullptr,
                             .start_search = start_search,
                             .spread = spread};
  return {setting, fixed_ ? fixed_->observation : run() ? observation_ : kNoObservation, timeline()};
}

void App::draw_views(Context& context, const Layout& layout) {
  const Frame& frame = context.frame;
  if (layout.stage.width() > 0 && playback_.gliding() && before_.event.number < observation_.event.number) {
    // While messages fly to the new moment the stage still shows the state that they leave.
    const Frame old = frame.with(before_, frame.timeline);
    Context past = context.with(old);
    draw_stage(past, layout.stage);
  } else if (layout.stage.width() > 0) {
    draw_stage(context, layout.stage);
  }
  if (layout.phone) return draw_phone(context, layout);
  if (layout.log_strip.height() > 0 && observation_.has_log) draw_log_strip(context, layout.log_strip);
  draw_panel(context, layout.logs);
  draw_lesson(context, layout.lesson);
  if (layout.narrow && layout.drawer.width() > 0)
    canvas().AddRectFilled(layout.drawer.min, layout.drawer.max, ink.bg1);
  if (layout.inspector.width() > 0) {
    draw_inspector(context, layout.inspector);
    draw_why(context, layout.why);
    draw_checks(context, layout.checks);
    hairline(canvas(), layout.inspector.min, {layout.inspector.min.x, layout.checks.max.y}, ink.line);
  }
  if (!layout.narrow) {
    const float x = layout.lesson.max.x - px(1);
    hairline(canvas(), {x, layout.lesson.min.y}, {x, layout.lesson.max.y}, ink.line);
  }
  draw_transport(context, layout.transport, playback_.speed, run_menu_);
  draw_timeline(context, layout.timeline);
}

void App::draw_panel(Context& context, const Rect& area) {
  const bool there = panels()[panel_].is_there(context.frame);
  const Panel& shown = there ? panels()[panel_] : *first_panel(context.frame, PhonePage::logs);
  draw_tabs(context, area, shown);
  shown.draw(context, below_tabs(area));
}

void App::draw_phone(Context& context, const Layout& layout) {
  if (layout.logs.width() > 0) draw_panel(context, layout.logs);
  if (layout.why.width() > 0) {
    draw_why(context, layout.why);
    draw_inspector(context, layout.inspector);
    draw_checks(context, layout.checks);
  }
  if (layout.transport.width() > 0) draw_phone_transport(context, layout.transport);
  if (layout.sheet.width() > 0) draw_sheet(context, layout.sheet, phone_);
  draw_phone_pages(context, layout.pages, phone_);
}

void App::apply_style() {
  if (styled_scale_ == scale() && styled_theme_ == drawn_theme()) return;
  styled_scale_ = scale();
  styled_theme_ = drawn_theme();
  ImGuiStyle& style = ImGui::GetStyle();
  style = ImGuiStyle();
  style.WindowRounding = style.PopupRounding = 8;
  style.FrameRounding = 6;
  style.FramePadding = {8, 7};
  style.WindowPadding = {12, 12};
  style.ScaleAllSizes(scale());
  style.WindowBorderSize = style.PopupBorderSize = style.FrameBorderSize = px(1);
  const auto set = [&](int which, ImU32 colour) {
    style.Colors[which] = ImGui::ColorConvertU32ToFloat4(colour);
  };
  set(ImGuiCol_Text, ink.text);
  set(ImGuiCol_TextDisabled, ink.text3);
  set(ImGuiCol_WindowBg, ink.bg2);
  set(ImGuiCol_PopupBg, ink.bg2);
  set(ImGuiCol_Border, ink.line2);
  for (int which : {ImGuiCol_FrameBg, ImGuiCol_FrameBgHovered, ImGuiCol_FrameBgActive}) set(which, ink.bg0);
  set(ImGuiCol_Button, ink.bg3);
  set(ImGuiCol_ButtonHovered, mix(ink.bg3, ink.text, 0.08f));
  set(ImGuiCol_ButtonActive, ink.line2);
  set(ImGuiCol_TextSelectedBg, with_alpha(ink.accent, 0.4f));
  set(ImGuiCol_NavHighlight, ink.accent);
  ImGui::GetIO().ConfigInputTextCursorBlink = false;
  ImGui::GetIO().MouseDoubleClickMaxDist = px(12);  // a finger is less exact than a mouse
}

bool App::frame(double now_s) {
  set_scale(drawn_scale());
  use_theme(drawn_theme());
  apply_style();
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = {static_cast<float>(width_), static_cast<float>(height_)};
  ImGui::NewFrame();
  if (input_arrived(last_pointer_) || semantics_.activation_waiting()) frames_wanted_ = 3;

  if (io.KeyCtrl && io.MouseWheel != 0) {
    fingers_.zoom(io.MousePos, std::pow(1.25f, io.MouseWheel));
    io.MouseWheel = 0;
  }
  selection_.pinch = fingers_.take();
  begin_pointer_frame();
  semantics_.begin_frame();
  commands_.clear();
  take_search_key();
  const bool animating = top_bar_.menu == TopMenu::scenarios ? draw_course(now_s)
                         : exam_screen_.in_front()           ? draw_exam_screen(now_s)
                         : lesson_screen_.in_front()         ? draw_lesson_screen(now_s)
                         : author_.started()                 ? draw_author(now_s) : draw_lab(now_s);
  semantics_.end_frame();
  ImGui::Render();

  const bool changed = !commands_.empty() || !(selection_.hovering == selection_.hovered);
  const std::vector<Command> commands = std::move(commands_);
  for (const Command& command : commands) apply(command);
  tell_exam();
  if (course_.take_text_request() && on_texts_wanted) on_texts_wanted();
  if (const auto right = std::exchange(top_bar_.asks_beside, {})) stand_beside(*right);
  if (changed) frames_wanted_ = std::max(frames_wanted_, 2);
  if (frames_wanted_ > 0) --frames_wanted_;
  return playing() || animating || playback_.gliding() || frames_wanted_ > 0 || semantics_.activation_waiting();
}

/// Plays on up to this frame. Returns whether it was playing.
bool App::pass_time(double now_s) {
  const bool played = playing();
  stale_ |= playback_.advance(run(), now_s);
  if (played && !playing()) wake();
  return played;
}

/// Returns whether something moves.
bool App::draw_lab(double now_s) {
  const bool played = pass_time(now_s);
  const bool empty = !run() && !fixed_;
  const Observation& known = fixed_ ? fixed_->observation : observation_;
  const ServerView* selected = server_of(known, selection_.server);
  const int fields = selected != nullptr ? static_cast<int>(selected->fields.size()) : 9;
  bool animating = playback_.gliding();
  sheet_share(phone_, now_s, reduced_motion_, animating);
  const Layout layout =
      lay_out(static_cast<float>(width_), static_cast<float>(height_), static_cast<int>(known.servers.size()),
              fields, static_cast<int>(known.checks.size()), arrangement());
  use_phone(layout.phone);
  refresh(layout);
  speak();
  offer_previous_run();
  if (timeline_view_.length_us() <= 0 || played || playback_.gliding())
    follow_playhead(timeline_view_, shown_us(), end_us());

  animating |= playback_.gliding();
  const Frame frame = make_frame(now_s);
  selection_.hovered = selection_.hovering;
  selection_.hovering = {};
  selection_.path.clear();
  Context context{frame, selection_, timeline_view_, memory_, semantics_, commands_, animating};
  handle_keys();
  canvas().AddRectFilled(layout.view.min, layout.view.max, ink.bg0);
  top_bar_.narrow = layout.narrow;
  if (empty) {
    draw_empty(layout);
  } else if (run() && run()->beside() != nullptr) {
    beside_.draw(context, {{layout.view.min.x, layout.top_bar.max.y}, layout.view.max}, playback_.speed, run_menu_);
  } else {
    move_dividers(context, layout, divider_, sizes_);
    draw_views(context, layout);
    draw_dividers(context, layout, divider_, sizes_);
  }
  top_bar_.lesson_left = lesson_screen_.started() || exam_screen_.started();
  const Run* right = run() ? run()->beside() : nullptr;
  top_bar_.beside = right != nullptr ? right->options().protocol : "";
  top_bar_.beside_off = right != nullptr ? right->options().switches_off : std::vector<std::string>();
  top_bar_.speed_index = static_cast<int>(std::find(kSpeeds, kSpeeds + kSpeedCount, playback_.speed) - kSpeeds);
  layout.phone ? draw_phone_bar(context, layout.top_bar, top_bar_) : draw_top_bar(context, layout.top_bar, top_bar_);
  draw_legend_card(context, layout.view);
  draw_error(context, layout);
  draw_help(context, layout);
  if (!empty) draw_menus(context);
  draw_run_menu(context, layout.view, run_menu_);
  draw_top_menu(context, layout.view, layout.top_bar, top_bar_);
  if (top_bar_.run_page != RunMenu::Page::closed) {
    run_menu_.open(top_bar_.run_page, {layout.view.max.x, layout.top_bar.max.y});
    top_bar_.run_page = RunMenu::Page::closed;
  }
  draw_tooltip(layout.view);
  return animating;
}

}  // namespace paxoscope::ui
