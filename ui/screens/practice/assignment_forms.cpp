#include "ui/screens/practice/assignment_forms.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "grading/gradebook.h"
#include "ui/chrome/lms_package.h"
#include "ui/screens/common/form.h"
#include "ui/screens/practice/lesson_link.h"

namespace paxoscope::ui {
namespace {

constexpr float kAssignmentFormWidth = 560;
constexpr size_t kMaxStudentNumberBytes = 40;

struct AssignmentFormState {
  PageScroll scroll;
  bool focused = false;
  bool tried_to_start = false;
  bool focus_number = false;
  bool copied = false;
};

/// Lists the lessons for the missed questions. Opening one leaves the receipt, so the buttons wait until the
/// code has been copied. In an LMS, where leaving would end the attempt, only the titles are listed.
void draw_lessons_to_review(Context& context, Form& form, const std::vector<uint32_t>& missed_kinds,
                            bool code_copied) {
  form.heading("Lessons to review");
  form.paragraph(
      concat(
          "These Paxoscope lessons cover the questions that you missed.",
          in_lms_package() ? "" : " Opening one closes this page, so copy and send your result code first."),
      ink.text2);
  std::vector<const BuiltinScenario*> listed;
  for (const uint32_t kind : missed_kinds) {
    const BuiltinScenario* lesson = lesson_for_kind(*exam::find_kind(kind));
    if (lesson == nullptr || std::find(listed.begin(), listed.end(), lesson) != listed.end()) continue;
    listed.push_back(lesson);
    if (in_lms_package())
      form.paragraph(lesson->title);
    else if (form.action(lesson->title, ButtonStyle::outline, code_copied))
      ask(context, cmd::LoadScenario{lesson->id});
  }
}

void draw_code_to_send(Context& context, Form& form, const grading::Submission& submission,
                       AssignmentFormState& state) {
  form.heading("Send this code to your teacher");
  const std::string code = grading::submission_code(submission);
  form.code("Result code", code);
  if (form.action("Copy the result code", ButtonStyle::primary)) {
    ImGui::SetClipboardText(code.c_str());
    context.semantics.say("Copied.");
    state.copied = true;
  }
  form.paragraph(state.copied ? "Copied. Paste it into an e-mail or your course's submission form."
                              : "Copy it before you close this page: it is not saved or sent anywhere.",
                 ink.text2);
}

}  // namespace

bool draw_name_form(Context& context, const Rect& area, const grading::Assignment& assignment,
                    std::string& name, std::string& number) {
  auto& state = context.memory.of<AssignmentFormState>("name form");
  Form form(context, state.scroll, area, kAssignmentFormWidth);
  form.title("Before you start");
  form.paragraph(
      concat("This exam has ", quantity(assignment.plan.count, "question"), ", and the pass mark is ",
             assignment.pass_mark.value_or(0),
             "%. You can end it early; unanswered questions then count as wrong. At the end you get "
             "a result code with your name in it, to send to your teacher."));
  if (assignment.individual)
    form.paragraph(concat("Your questions are generated from your ",
                          assignment.asks_number ? "student number" : "name",
                          ", so check it before you start."));
  form.heading("Name");
  const bool first_frame = !std::exchange(state.focused, true);
  bool start =
      form.text_box("Your name", name, {.max_bytes = grading::kMaxNameBytes, .take_focus = first_frame});
  if (assignment.asks_number) {
    const bool focus = std::exchange(state.focus_number, start);  // Enter moves on from the name.
    context.animating = context.animating || start;
    form.heading("Student number");
    start = form.text_box("Your student number", number,
                          {.max_bytes = kMaxStudentNumberBytes, .take_focus = focus});
  }
  start |= form.action("Start the exam", ButtonStyle::primary);
  const bool has_name = !grading::clean_name(name).empty();
  if (has_name && (!assignment.asks_number || !grading::clean_name(number).empty())) return start;
  const char* missing =
      has_name ? "Enter your student number to start the exam." : "Enter your name to start the exam.";
  if (start) {
    state.tried_to_start = true;
    context.semantics.say(missing);
  }
  if (state.tried_to_start) form.paragraph(missing, ink.danger);
  return false;
}

void draw_receipt(Context& context, const Rect& area, const grading::Submission& submission,
                  const std::vector<uint32_t>& missed_kinds) {
  auto& state = context.memory.of<AssignmentFormState>("receipt");
  const grading::Assignment& assignment = submission.assignment;
  const size_t questions = assignment.plan.count;
  const size_t correct = questions - missed_kinds.size();
  Form form(context, state.scroll, area, kAssignmentFormWidth);
  form.title(concat(correct, " of ", questions, " correct"));
  if (!submission.name.empty()) form.paragraph(submission.name, ink.text);
  if (!submission.number.empty() && !in_lms_package()) form.paragraph("Student number " + submission.number);
  // The LMS decides who passes, because a teacher can change the pass mark there.
  if (!in_lms_package()) {
    form.paragraph(
        concat(grading::outcome_label(assignment, correct), " with ", grading::percent(correct, questions),
               "%. The pass mark is ", assignment.pass_mark.value_or(0), "%."),
        grading::passes(assignment, correct).value_or(false) ? ink.ok : ink.danger);
  }
  if (submission.answers.size() < questions)
    form.paragraph(
        concat("You answered ", submission.answers.size(), " of ", quantity(questions, "question"), "."));
  form.paragraph("The answers are not shown, because a retake of this exam has the same questions.",
                 ink.text2);
  if (!in_lms_package()) draw_code_to_send(context, form, submission, state);
  if (!grading::passes(assignment, correct).value_or(true))
    draw_lessons_to_review(context, form, missed_kinds, state.copied);
}

}  // namespace paxoscope::ui
