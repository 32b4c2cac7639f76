// Playing a lesson: it moves from place to place, takes keys and presses, and has its parts draw each frame.
#include "ui/screens/lesson/screen.h"

#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/common/revision.h"
#include "ui/screens/lesson/focus_layout.h"
#include "ui/screens/lesson/lesson_head.h"
#include "ui/screens/lesson/lesson_words.h"
#include "ui/screens/lesson/traitor_tools.h"
#include "ui/screens/lesson/what_if_screen.h"

namespace paxoscope::ui {
namespace {

constexpr double kFootStays = 3;  ///< seconds after the pointer moved, in a lecture

}  // namespace

LessonScreen::LessonScreen() = default;
LessonScreen::~LessonScreen() = default;

void LessonScreen::start(std::unique_ptr<LessonPlay> play) {
  play_ = std::move(play);
  story_ = LessonStory::of(play_->script_run());
  if (in_lab_) lecture_ = false;  // Only the lesson that was left for the lab returns as a lecture.
  in_lab_ = false;
  question_ = {};
  task_ = {};
  arrive();
}

bool LessonScreen::go_to(size_t step) {
  if (!started() || step == 0 || !play_->go_to(step - 1)) return false;
  arrive();
  return true;
}

void LessonScreen::open_lab() {
  if (playhead_.moving()) arrive();
  in_lab_ = true;
  what_if_.reset();
}

void LessonScreen::return_to_lesson() {
  in_lab_ = false;
  Run& run = play_->run();
  if (play_->strayed()) run.branches().switch_to(0);  // what was done in the lab stays a branch
  arrive();
}

void LessonScreen::set_lecture(bool on) {
  lecture_ = on;
  pointer_s_ = now_s_;
  if (!on) what_if_.reset();
  if (started() && !playhead_.moving()) question_.read(*play_, lecture_);
}

void LessonScreen::begin_what_if() {
  if (playhead_.moving()) arrive();
  const ShownLesson lesson = state();
  const bool asks = question_.asked().open;
  PausedLesson paused;
  paused.progress = foot("");
  paused.at_step = lesson.is_at_step();
  paused.sentence = spoken(
      asks || told_.text.empty() || told_.place == LessonPlace::recall ? lesson_heading(lesson) : told_.text);
  if (const size_t end = paused.sentence.find(". "); end != std::string::npos && !asks)
    paused.sentence.resize(end + 1);
  const LessonLook look = look_in(LessonForm::lecture);
  paused.hides = look.hides;
  paused.shows_ballots = look.ballots;
  paused.focus = uses_tray(task_.tools()) ? StepFocus{.view = StepView::certificates}
                                          : focus_style_of(*play_, look).focus;
  if (playhead_.beside() != nullptr) paused.side_names = names_of_sides();
  question_.asked().stop_typing();
  paused.head_height = head_height_;
  paused.scenario = &scenario();
  const Run* run = &play_->run();
  if (LessonStory* story = shown_story()) {
    run = story->view().player().run();
    paused.subject = story->view().subject();
  }
  what_if_ = std::make_unique<WhatIfScreen>(*run, std::move(paused));
}

void LessonScreen::end_what_if() {
  what_if_.reset();
  pointer_s_ = now_s_;
  news_ = lesson_announcement(state());
}

// --- from place to place

void LessonScreen::arrive() {
  what_if_.reset();
  playhead_.stand(*play_);
  told_ = {play_->title(), play_->text(),  play_->step(),
           play_->place(), play_->draws(), lesson_values(*play_, seen(), playhead_.beside())};
  question_.read(*play_, lecture_);
  task_.read(*play_, seen());
  if (LessonStory* story = shown_story()) story->follow(play_->run());
  terms_ = lesson_terms(state());
  news_ = lesson_announcement(state());
}

LessonStory* LessonScreen::shown_story() const {
  const LessonPlace place = play_->place();
  const bool is_own_run = place != LessonPlace::task && place != LessonPlace::rule_off &&
                          place != LessonPlace::hook && place != LessonPlace::hook_again;
  return is_own_run ? story_.get() : nullptr;
}

void LessonScreen::move_here() {
  LessonStory* story = shown_story();
  if (story != nullptr || !playhead_.begin_moving(*play_)) arrive();
  if (story != nullptr && state().is_at_step()) story->replay();
}

void LessonScreen::follow(TaskEffect effect) {
  if (effect == TaskEffect::jump) arrive();
  if (effect == TaskEffect::play) move_here();
}

bool LessonScreen::advance(double now_s, bool still) {
  const ImVec2 moved = ImGui::GetIO().MouseDelta;
  if (moved.x != 0 || moved.y != 0 || still) pointer_s_ = now_s;
  now_s_ = now_s;
  playhead_.set_still(still);
  if (!playhead_.moving()) return lecture_ && !still && now_s < pointer_s_ + 3.5;
  if (!playhead_.advance(*play_, now_s)) arrive();
  return true;
}

void LessonScreen::go_on() {
  if (playhead_.moving()) return arrive();
  if (story_ && story_->view().finish_motion()) return;
  task_.dismiss();
  if (question_.is_waiting()) {
    question_.pose();
    return arrive();
  }
  if ((play_->place() == LessonPlace::last_question || state().reveals_here()) &&
      play_->question() != nullptr) {
    play_->skip();  // no run shows what is right
    return arrive();
  }
  if (play_->next()) move_here();
}

void LessonScreen::go_back() {
  task_.dismiss();
  if (play_->place() == LessonPlace::task) return play_->undo(), arrive();
  if (play_->back()) arrive();
}

void LessonScreen::go_again() {
  task_.dismiss();
  if (play_->place() == LessonPlace::task) {
    if (play_->begin_task()) arrive();
  } else if (play_->again()) {
    move_here();
  }
}

void LessonScreen::choose(size_t option) {
  if (!question_.accepts(option)) return;
  if (lecture_) return question_.asked().vote(option, true);
  play_->answer(option);
  // After the last step, there is no other to show the verdict.
  if (play_->place() == LessonPlace::last_question || play_->step() + 1 == play_->steps()) return arrive();
  if (story_) story_->view().finish_motion();
  go_on();
}

// --- keys and presses

LessonScreen::Wish LessonScreen::take_keys(TopBarView& bar) {
  question_.asked().take_typing_keys();
  if (key_pressed(ImGuiKey_Escape) && bar.menu == TopMenu::none) {
    if (bar.help_open)
      bar.help_open = false;
    else if (what_if_)
      what_if_->disarm() ? void() : end_what_if();
    else if (!question_.asked().stop_typing() && !task_.tools().picker.cancel())
      set_lecture(false);
  }
  if (what_if_) return what_if_->take_keys(), Wish::none;
  if (shortcut_held() && key_pressed(ImGuiKey_Z) && play_->place() == LessonPlace::task) go_back();
  if (key_pressed(ImGuiKey_PageUp) || key_pressed(ImGuiKey_LeftArrow)) return press_back();
  const bool on = key_pressed(ImGuiKey_PageDown) || key_pressed(ImGuiKey_RightArrow);
  // One press too many of a remote begins no other lesson.
  return on && (is_part_ || play_->place() != LessonPlace::end) ? press_next() : Wish::none;
}

bool LessonScreen::take_character(unsigned character, bool shift, bool letters, Wish& wish) {
  if (what_if_ && what_if_->take_character(character, letters)) return true;
  if (character == ' ') {
    if (shift)
      go_again();
    else
      wish = press_next();
    return true;
  }
  if (lecture_ && letters && (character == 'w' || character == 'W'))
    return what_if_ ? end_what_if() : begin_what_if(), true;
  // During "What if…", votes wait with the lesson.
  if (lecture_ && !what_if_ && question_.asked().take_vote_key(character)) return true;
  if (!lecture_ && character >= '0' && character <= '9')
    return choose(question_.asked().option_of(character)), true;
  if (!letters) return false;
  switch (character) {
    case 'n':
    case 'N':
      if (is_part_ || play_->place() != LessonPlace::end) wish = press_next();
      return true;
    case 'p':
    case 'P':
      wish = press_back();
      return true;
    case 'c':
    case 'C':
      if (is_part_) wish = Wish::contents;
      return is_part_;
    case 'j':
    case 'J':
      wish = Wish::lab;
      return true;
    case 'q':
    case 'Q':
      return set_lecture(!lecture_), true;
    case 'k':
    case 'K':
      if (!lecture_ || what_if_) return false;
      if (playhead_.moving()) arrive();
      if (question_.is_waiting()) go_on();
      return question_.asked().open;
    case 'i':
    case 'I':
      if (!lecture_) return false;
      wish = Wish::code;
      return true;
    default:
      return false;
  }
}

bool LessonScreen::ends_part() const {
  // After the last step of a story, the closing screens would only repeat its title.
  return is_part_ && play_->lesson().answer.empty() && !play_->lesson().concept_question && !play_->has_task() &&
         play_->lesson().summary.empty() && play_->place() == LessonPlace::step && step() + 1 == steps() &&
         !playhead_.moving();
}

LessonScreen::Wish LessonScreen::press_back() {
  if (is_part_ && play_->is_at_start()) return Wish::previous_part;
  go_back();
  return Wish::none;
}

LessonScreen::Wish LessonScreen::press_next() {
  if (ends_part()) return story_ && story_->view().finish_motion() ? Wish::none : Wish::next_part;
  if (told_.place == LessonPlace::end && !playhead_.moving()) return Wish::next_lesson;
  go_on();
  return Wish::none;
}

LessonScreen::Wish LessonScreen::take_press(FootPress press) {
  switch (press) {
    case FootPress::none:
      break;
    case FootPress::next:
      return press_next();
    case FootPress::back:
      return press_back();
    case FootPress::contents:
      return Wish::contents;
    case FootPress::again:
      go_again();
      break;
    case FootPress::code:
      return Wish::code;
    case FootPress::exit:
      set_lecture(false);
      break;
    case FootPress::what_if:
      begin_what_if();
      break;
  }
  return Wish::none;
}

LessonScreen::Wish LessonScreen::take_offer(Context& context, Offer::Kind kind) {
  if (kind == Offer::Kind::sheet) return Wish::sheet;
  if (kind == Offer::Kind::scorm) return Wish::scorm;
  if (kind == Offer::Kind::atlas) {
    ask(context, cmd::Share{ShareKind::connectivity_table});
  } else if (kind == Offer::Kind::practice) {
    const std::string_view id = scenario().id;
    context.commands.push_back(practise_lessons({&id, 1}, now_s_));
  } else if (kind == Offer::Kind::task ? play_->begin_task() : play_->without_rule()) {
    move_here();
  }
  return Wish::none;
}

// --- frames

FootLook LessonScreen::foot(const std::string& next_title) const {
  FootLook foot = lesson_foot(state(), next_title, ends_route_);
  foot.has_contents = is_part_;
  if (is_part_ && !state().is_at(LessonPlace::task)) foot.can_back = true;
  if (ends_part() || (is_part_ && told_.place == LessonPlace::end)) foot.next = "Next part";
  foot.faded = static_cast<float>(std::clamp((now_s_ - pointer_s_ - kFootStays) / 0.4, 0.0, 1.0));
  return foot;
}

LessonScreen::Wish LessonScreen::draw_side(Context& context, const Rect& area, const LessonLook& look) {
  if (told_.place == LessonPlace::task) {
    const FreeAct pressed = draw_tools(context, area, look, task_.tools());
    if (look.picked) follow(task_.pick(*play_, *look.picked, seen()));
    follow(task_.use(*play_, pressed));
  } else if (told_.place == LessonPlace::end) {
    const std::vector<Offer> offers = lesson_offers(state());
    if (const std::optional<size_t> pressed = draw_offers(context, area, look, offers))
      return take_offer(context, offers[*pressed].kind);
  } else if (look.is_compact && !lecture_) {
    Asked options = question_.asked();
    options.words.clear();  // The question is the heading.
    if (const auto option = draw_options(context, area, look, options)) choose(*option);
  } else {
    // A lecture's heading is the question, and a scene needs the room, as in the lab's vote.
    const bool is_row = look.is_compact || (lecture_ && shown_story() != nullptr && state().is_at_step());
    if (const auto option = (is_row ? draw_option_row : draw_options)(context, area, look, question_.asked()))
      choose(*option);
  }
  return Wish::none;
}

void LessonScreen::draw_traitor_task(Context& context, const Rect& body, LessonLook& look) {
  const TraitorLayout layout = lay_out_traitor_task(look.form, body);
  const FocusStyle focus{.focus = {.view = StepView::certificates}, .verdict = false};
  if (has_focus_view(seen(), focus.focus))
    draw_focused_picture(context, layout.picture, 0, focus, look);
  else
    draw_lesson_stage(context, layout.picture, look);
  look.scrolling = body;
  const TraitorMoves moves = draw_traitor_tools(context, layout.tools, look, task_.tools());
  if (!look.rests) return;  // The tray shows a moment that the run is about to leave.
  if (look.picked) follow(task_.pick(*play_, *look.picked, seen()));
  for (const Action& action : moves.actions) follow(task_.use(*play_, action));
  follow(task_.use(*play_, moves.free_act));
}

LessonScreen::Wish LessonScreen::draw(Context& outer, const Rect& view, TopBarView& bar,
                                      const std::string& next_title) {
  exports_packages_ = can_share(outer, ShareKind::lms_package);
  Frame timed = outer.frame;
  timed.now_s = now_s_;
  Context context = outer.with(timed);
  scrolling_ = {};
  if (what_if_) {
    if (what_if_->draw(context, view))
      end_what_if();
    else
      scrolling_ = what_if_->scrolling();
    return Wish::none;
  }
  const ShownLesson lesson = state();
  const LessonForm form = form_of(view.width() / scale(), view.height() / scale(), lecture_);
  LessonLook look = screen_look(lesson, form);
  const float head = draw_lesson_head(context, lesson_head_area(lesson, look, view), lesson, look, terms_);
  head_height_ = (head - view.min.y) / scale();
  const LessonLayout layout = draw_lesson_picture(context, view, head, lesson, look);
  if (lesson.is_at(LessonPlace::task) && uses_tray(task_.tools()))
    draw_traitor_task(context, {{view.min.x, head + px(8)}, {view.max.x, layout.foot.min.y - px(8)}}, look);
  scrolling_ = look.scrolling;
  // What is pressed may change the run that this frame is drawn from: presses come after the picture.
  Wish wish = layout.side.width() > 0 ? draw_side(context, layout.side, look) : Wish::none;
  if (const Wish asked = take_press(draw_foot(context, layout.foot, look, foot(next_title)));
      asked != Wish::none)
    wish = asked;
  draw_terms(context, view, look, terms_);
  if (!lesson.lecture) {
    const BarPress pressed = draw_lesson_bar(context, layout.bar, play_->lesson().track, bar);
    if (pressed == BarPress::lecture) set_lecture(true);
    if (pressed == BarPress::lab) wish = Wish::lab;
  }
  return wish;
}

}  // namespace paxoscope::ui
