// The lesson in front of the lab, and the way from one to the other.
#include <algorithm>

#include "scenarios/builtin.h"
#include "scenarios/exam/question_text.h"
#include "ui/app/app.h"
#include "ui/kit/widgets.h"

namespace paxoscope::ui {
namespace {

/// The built-in lesson after this one; empty: it is the last.
std::string lesson_after(const std::string& id) {
  size_t count = 0;
  const BuiltinScenario* all = builtin_scenarios(&count);
  const auto* found = std::find_if(all, all + count, [&](const BuiltinScenario& each) { return id == each.id; });
  return found == all + count || ++found == all + count || found->minutes == 0 ? "" : found->id;
}

}  // namespace

void App::open(std::unique_ptr<Run> run) {
  exam_screen_.stop();
  if (run && run->scenario().lesson && run->event() == 0 && run->journal().empty()) {
    if (auto play = LessonPlay::create(run->scenario(), run->options())) {
      if (const size_t step = std::exchange(go_on_at_, 0); std::exchange(skips_hook_, false) || step != 0) (*play)->go_to(step);
      load(nullptr);
      lesson_screen_.start(std::move(*play));
      next_lesson_ = lesson_after(lesson_screen_.scenario().id);
      if (prefers_lab_) open_lab();
      return wake();
    }
  }
  load(std::move(run));
}

/// A projector washes out what a screen can show, so a lecture begins with a theme of its own.
ThemeName App::drawn_theme() const { return lesson_screen_.lecture() ? lecture_theme_ : theme_name_; }

void App::open_lab() {
  keep_run({});
  lesson_screen_.open_lab();
  own_run_.reset();
  show_run();
  show_warnings();
  wake();
}

Result<void> App::open_exam(std::string_view id) {
  const auto plan = exam::read_plan(id);
  if (!plan) return tl::unexpected<Error>(plan.error());
  play(false);
  close_overlays();
  lesson_screen_.set_lecture(false);
  exam_screen_.start(*plan);
  tell_exam();  // questions of the one before would come too late
  wake();
  return {};
}

std::optional<App::Standing> App::standing() const {
  if (exam_screen_.in_front())
    return Standing{exam_screen_.id(), exam_screen_.memo(), exam_screen_.ended(), exam_screen_.right_answers(), exam_screen_.questions()};
  if (!lesson_screen_.in_front()) return {};
  const LessonPlay::Score score = lesson_screen_.score();
  return Standing{lesson_screen_.scenario().id, lesson_screen_.memo(), !lesson_screen_.leads_on(), score.right, score.questions};
}

void App::recall(std::string_view memo) {
  if (exam_screen_.in_front()) exam_screen_.recall(memo);
  else if (lesson_screen_.in_front()) lesson_screen_.recall(memo);
  wake();
}

void App::take_question(size_t at, std::string_view text) {
  if (auto question = exam::read_question(text); question && exam_screen_.started()) exam_screen_.take_question(at, std::move(*question));
}

/// Once for each exam, wherever it was begun or left.
void App::tell_exam() {
  std::string exam = exam_screen_.started() ? exam_screen_.id() : std::string();
  if (exam == told_exam_) return;
  told_exam_ = std::move(exam);
  if (on_exam) on_exam(told_exam_);
}

void App::return_to_lesson() {
  if (exam_screen_.started()) {
    play(false);
    exam_screen_.come_back();
    return wake();
  }
  if (!lesson_screen_.started()) return;
  prefers_lab_ = false;
  if (error_is_notice_) error_.clear();
  play(false);
  lesson_screen_.run()->pause_at({});
  lesson_screen_.return_to_lesson();
  wake();
}

void App::follow(LessonScreen::Wish wish) {
  if (author_.started()) {  // it was only tried
    if (wish != LessonScreen::Wish::none) lesson_screen_.stop();
    return;
  }
  if (wish == LessonScreen::Wish::lab || (wish == LessonScreen::Wish::next_lesson && next_lesson_.empty())) {
    prefers_lab_ = true;
    return open_lab();
  }
  if (wish == LessonScreen::Wish::code && on_share) on_share("code", "");
  if (wish == LessonScreen::Wish::sheet) share("sheet");
  if (wish == LessonScreen::Wish::scorm) share("scorm");
  if (wish == LessonScreen::Wish::next_lesson) commands_.push_back({.kind = Command::Kind::load_scenario, .text = next_lesson_});
}

void App::take_lesson_keys() {
  ImGuiIO& io = ImGui::GetIO();
  if (io.WantTextInput) return;
  const bool menu = top_bar_.menu != TopMenu::none;
  LessonScreen::Wish wish = menu ? LessonScreen::Wish::none : lesson_screen_.take_keys(top_bar_);
  if (menu || io.KeyCtrl || io.KeyAlt || io.KeySuper) return;
  for (const ImWchar character : io.InputQueueCharacters) {
    if (lesson_screen_.take_character(character, io.KeyShift, letter_keys_, wish) || !letter_keys_) continue;
    // What means the same everywhere; the other keys are the lab's.
    if (character == 't' || character == 'T' || character == 'o' || character == 'O' || character == '?')
      handle_character(character);
  }
  follow(wish);
}

/// In place of the lesson or the lab, which stand still behind it.
bool App::draw_course(double now_s) {
  playback_.advance(nullptr, now_s);
  if (playing()) play(false);
  bool animating = false;
  const Rect view{{0, 0}, {static_cast<float>(width_), static_cast<float>(height_)}};
  use_phone(view.width() < px(600));
  const Frame frame = make_frame(now_s);
  Context context{frame, selection_, timeline_view_, memory_, semantics_, commands_, animating};
  course_.allow_lookup(!exam_screen_.in_front());
  const bool close = course_.draw(context, view, progress_, today_);
  Layout layout;
  layout.view = layout.stage = view;
  draw_error(context, layout);
  const auto leads_away = [](const Command& command) { return command.kind == Command::Kind::load_scenario; };
  if (close || std::any_of(commands_.begin(), commands_.end(), leads_away)) top_bar_.menu = TopMenu::none;
  return animating;
}

bool App::draw_lesson_screen(double now_s) {
  playback_.advance(nullptr, now_s);
  take_lesson_keys();
  if (!lesson_screen_.in_front()) return true;  // the lab comes with the next frame
  bool animating = lesson_screen_.advance(now_s, reduced_motion_);
  const Rect view{{0, 0}, {static_cast<float>(width_), static_cast<float>(height_)}};
  use_phone(view.width() < px(600));
  const FrameSetting setting{lesson_screen_.scenario(), lesson_, lesson_screen_.shown_us()};
  const Frame frame{setting, lesson_screen_.seen(), lesson_screen_.run()->timeline()};
  Context context{frame, selection_, timeline_view_, memory_, semantics_, commands_, animating};
  canvas().AddRectFilled(view.min, view.max, ink.bg0);
  std::string next_title;
  for (const ScenarioChoice& choice : top_bar_.scenarios)
    if (choice.id == next_lesson_) next_title = choice.title;
  const LessonScreen::Wish wish = lesson_screen_.draw(context, view, top_bar_, next_title);
  Layout layout;
  layout.view = layout.stage = view;
  layout.top_bar = {view.min, {view.max.x, px(phone() ? 56 : 48)}};
  draw_error(context, layout);
  draw_help(context, layout);
  draw_top_menu(context, view, layout.top_bar, top_bar_);
  draw_tooltip(view);
  // An error's card is heard first; the lesson's words stay on the screen.
  if (const std::string news = lesson_screen_.take_news(); !news.empty() && error_.empty()) semantics_.say(news);
  if (!lesson_screen_.scenario().id.empty()) progress_.note(lesson_screen_.scenario().id, lesson_screen_.step(), lesson_screen_.steps());
  follow(wish);
  return animating;
}

bool App::draw_exam_screen(double now_s) {
  playback_.advance(nullptr, now_s);
  const ImGuiIO& io = ImGui::GetIO();
  if (!io.WantTextInput && top_bar_.menu == TopMenu::none) {
    exam_screen_.take_keys();
    for (const ImWchar character : io.InputQueueCharacters)
      if (!exam_screen_.take_character(character) && letter_keys_ && (character == 't' || character == 'o' || character == '?'))
        handle_character(character);
  }
  bool animating = exam_screen_.advance(now_s, reduced_motion_);
  const Rect view{{0, 0}, {static_cast<float>(width_), static_cast<float>(height_)}};
  use_phone(view.width() < px(600));
  const std::vector<LessonStep> no_steps;
  const FrameSetting setting{.scenario = exam_screen_.run().scenario(), .lesson = no_steps, .shown_us = exam_screen_.shown_us(), .now_s = now_s};
  const Frame frame{setting, exam_screen_.seen(), exam_screen_.run().timeline()};
  Context context{frame, selection_, timeline_view_, memory_, semantics_, commands_, animating};
  canvas().AddRectFilled(view.min, view.max, ink.bg0);
  const ExamScreen::Wish wish = exam_screen_.draw(context, view, top_bar_, progress_.due(today_));
  for (const ExamScreen::Answered& one : exam_screen_.take_answered()) progress_.note_answer(one.kind, one.right, today_);
  Layout layout;
  layout.view = layout.stage = view;
  layout.top_bar = {view.min, {view.max.x, px(phone() ? 56 : 48)}};
  draw_error(context, layout);
  draw_help(context, layout);
  draw_tooltip(view);
  if (const std::string news = exam_screen_.take_news(); !news.empty()) semantics_.say(news);
  if (wish == ExamScreen::Wish::lab) load(exam::open(exam_screen_.moment()));
  if (wish == ExamScreen::Wish::end) {
    exam_screen_.stop();
    top_bar_.menu = TopMenu::scenarios;
  }
  if (wish != ExamScreen::Wish::none) wake();
  return animating;
}

}  // namespace paxoscope::ui
