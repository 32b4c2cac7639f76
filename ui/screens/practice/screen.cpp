#include "ui/screens/practice/screen.h"

#include <algorithm>

#include "base/text.h"
#include "ui/chrome/lms_package.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/assignment_forms.h"
#include "ui/screens/practice/question_page.h"
#include "ui/screens/practice/result_page.h"

namespace paxoscope::ui {
namespace {

/// Returns the proof for the first option that was answered wrongly, or else for the first right one.
size_t most_telling_proof(const PosedQuestion& posed) {
  const std::vector<exam::Option>& options = posed.question.options;
  for (size_t i = 0; i < options.size(); ++i)
    if (posed.ticked[i] != options[i].right) return options[i].proof;
  for (const exam::Option& option : options)
    if (option.right) return option.proof;
  return 0;
}

}  // namespace

std::string ExamScreen::name() const {
  return concat(plan().practice ? "Practice: " : "Exam: ", attempt_.subject());
}

// --- From question to question

void ExamScreen::start(const grading::Assignment& assignment) {
  attempt_.start(assignment);
  away_ = false;
  show_latest();
}

void ExamScreen::recall(std::string_view memo) {
  if (attempt_.recall(memo)) show_latest();
}

void ExamScreen::show(size_t question, Place place) {
  at_ = question;
  place_ = place;
  player_.show(now().question, place == Place::explained);
  say_question();
}

void ExamScreen::show_latest() {
  show(attempt_.posed().size() - 1, ended() ? Place::result : Place::asked);
}

void ExamScreen::ask_next_or_end() {
  if (!ended()) attempt_.pose_next();
  show_latest();
}

void ExamScreen::say_question() {
  const exam::Question& question = now().question;
  news_ = attempt_.asks_name()      ? "Enter your name to start the exam."
          : place_ == Place::result ? concat(right_answers(), " of ", plan().count, " correct.")
          : place_ == Place::asked  ? concat("Question ", at_ + 1, " of ", plan().count, ": ",
                                             spoken(question.text), " ", spoken(question.detail))
                                    : concat(now().is_right() ? "Correct. " : "Not quite. ",
                                            spoken(question.answer), " ", spoken(now().reason()));
}

void ExamScreen::tick(size_t option) {
  if (!attempt_.asks_name() && place_ == Place::asked) attempt_.latest().tick(option);
}

void ExamScreen::answer() {
  if (!now().has_tick()) return;
  attempt_.latest().answered = true;
  if (!attempt_.withholds_answers()) answered_.push_back({now().question.kind, now().is_right()});
  plan().practice ? show(at_, Place::explained) : ask_next_or_end();
}

void ExamScreen::go_on() {
  if (place_ == Place::asked) return answer();
  if (place_ == Place::explained)
    return player_.proof() ? ask_next_or_end() : player_.play_proof(most_telling_proof(now()));
  if (attempt_.assignment().pass_mark) return;
  exam::Plan more = plan();
  for (const PosedQuestion& one : attempt_.posed()) more.seed = std::max(more.seed, one.question.seed + 1);
  start({more});
}

void ExamScreen::take_keys() {
  if (key_pressed(ImGuiKey_Enter) || key_pressed(ImGuiKey_PageDown) || key_pressed(ImGuiKey_RightArrow))
    go_on();
}

bool ExamScreen::take_character(unsigned character) {
  if (character == ' ') return go_on(), true;
  if (character < '1' || character > '9') return false;
  return tick(character - '1'), true;
}

// --- Drawing

FootWords ExamScreen::foot() const {
  const std::string count = concat("Question ", at_ + 1, " of ", plan().count);
  const std::string score = concat(right_answers(), " of ",
                                   ended() ? plan().count : attempt_.submission().answers.size(), " correct");
  if (place_ == Place::asked)
    return {count, "Generated from a simulated run",
            plan().practice                      ? "Check"
            : ended() || at_ + 1 == plan().count ? "Finish"
                                                 : "Submit",
            "", now().has_tick()};
  if (place_ == Place::result) {
    return {score, attempt_.withholds_answers() ? "" : "Select a question to see its explanation",
            concat(plan().count, " more"), "Close"};
  }
  const std::string next = ended() ? "Show results" : "Next question";
  return player_.proof() ? FootWords{score, "Simulated with the real protocol code", next, "Replay"}
                         : FootWords{score, "Simulated with the real protocol code", "See it happen", next};
}

std::vector<ExamMark> ExamScreen::marks() const {
  const bool tells = (plan().practice || ended()) && !attempt_.withholds_answers();
  std::vector<ExamMark> all;
  all.reserve(plan().count);
  for (const PosedQuestion& one : attempt_.posed())
    all.push_back(tells && one.answered ? (one.is_right() ? ExamMark::right : ExamMark::wrong)
                  : &one == &now()      ? ExamMark::here
                                        : ExamMark::given);
  all.resize(plan().count, ExamMark::to_come);
  return all;
}

ExamBarChoice ExamScreen::draw(Context& context, const Rect& view, TopBarView& bar,
                               const std::vector<uint32_t>& due) {
  const LessonForm form = form_of(view.width() / scale(), view.height() / scale(), false);
  const bool phone = form == LessonForm::phone;
  const Rect top{view.min, {view.max.x, view.min.y + px(phone ? 56 : 48)}};
  if (attempt_.asks_name() || (attempt_.assignment().pass_mark && place_ == Place::result)) {
    draw_assignment_form(context, {{view.min.x, top.max.y}, view.max});
    return draw_exam_bar(context, top, bar, attempt_, false);
  }
  const Rect foot_area{{view.min.x, view.max.y - px(phone ? 84 : 72)}, view.max};
  draw_page(context, view, {{view.min.x, top.max.y}, {view.max.x, foot_area.min.y}}, form, due);
  ExamBarChoice choice = draw_exam_bar(context, top, bar, attempt_, place_ == Place::explained);
  const int pressed = draw_exam_foot(context, foot_area, form, marks(), foot());
  if (bar.menu == TopMenu::more) choice = draw_exam_end_menu(context, view, bar, attempt_);
  if (bar.menu == TopMenu::share && !in_lms_package())
    draw_exam_share(context, view, {view.max.x - px(400), top.max.y - px(4)}, bar);

  // Presses change what this frame is drawn from, so they come last.
  if (choice == ExamBarChoice::end_early) {
    attempt_.end_early();
    show_latest();
    return ExamBarChoice::none;
  }
  if (pressed == 1) go_on();
  if (pressed != 2) return choice;
  if (place_ == Place::result) return ExamBarChoice::leave;
  player_.proof() ? player_.play_proof(*player_.proof()) : ask_next_or_end();
  return choice;
}

void ExamScreen::draw_page(Context& context, const Rect& view, const Rect& area, LessonForm form,
                           const std::vector<uint32_t>& due) {
  if (place_ == Place::result) {
    const ResultPageInput input = draw_result_page(context, area, attempt_, due);
    if (input.copied_code) news_ = "Copied.";
    if (input.question) show(*input.question, Place::explained);
    return;
  }
  const QuestionPage::Pressed pressed =
      QuestionPage(context, now(), player_, place_ == Place::asked, form).draw(view, area.max.y);
  if (pressed.option) tick(*pressed.option);
  if (pressed.proof) player_.play_proof(*pressed.proof);
}

void ExamScreen::draw_assignment_form(Context& context, const Rect& area) {
  if (!attempt_.asks_name()) {
    draw_receipt(context, area, attempt_.submission(), attempt_.missed_kinds());
  } else if (draw_name_form(context, area, attempt_.assignment(), attempt_.student_name(),
                            attempt_.student_number())) {
    attempt_.confirm_student();
    show_latest();
    context.animating = true;
  }
}

}  // namespace paxoscope::ui
