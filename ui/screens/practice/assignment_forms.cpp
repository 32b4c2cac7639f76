#include "ui/screens/practice/assignment_forms.h"

#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "scenarios/grading/gradebook.h"
#include "ui/chrome/lms_package.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {
namespace {

constexpr float kAssignmentFormWidth = 560;

struct AssignmentFormState {
  PageScroll scroll;
  bool focused = false;
  bool name_missing = false;
  bool copied = false;
};

}  // namespace

bool draw_name_form(Context& context, const Rect& area, const grading::Assignment& assignment,
                    std::string& name) {
  auto& state = context.memory.of<AssignmentFormState>("name form");
  Form form(context, state.scroll, area, kAssignmentFormWidth);
  form.title("Before you start");
  form.paragraph(
      concat("This exam has ", quantity(assignment.plan.count, "question"), ", and the pass mark is ",
             assignment.pass_mark.value_or(0),
             "%. You can end it early; unanswered questions then count as wrong. At the end you get "
             "a result code with your name in it, to send to your teacher."));
  form.heading("Name");
  const bool first_frame = !std::exchange(state.focused, true);
  bool start =
      form.text_box("Your name", name, {.max_bytes = grading::kMaxNameBytes, .take_focus = first_frame});
  start |= form.action("Start the exam", ButtonStyle::primary);
  const bool has_name = !grading::clean_name(name).empty();
  constexpr const char* kNameMissing = "Enter your name to start the exam.";
  if (start && !has_name) {
    state.name_missing = true;
    context.semantics.say(kNameMissing);
  }
  if (state.name_missing && !has_name) form.paragraph(kNameMissing, ink.danger);
  return start && has_name;
}

void draw_receipt(Context& context, const Rect& area, const grading::Submission& submission, size_t correct) {
  auto& state = context.memory.of<AssignmentFormState>("receipt");
  const grading::Assignment& assignment = submission.assignment;
  const size_t questions = assignment.plan.count;
  Form form(context, state.scroll, area, kAssignmentFormWidth);
  form.title(concat(correct, " of ", questions, " correct"));
  if (!submission.name.empty()) form.paragraph(submission.name, ink.text);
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
  if (in_lms_package()) return;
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

}  // namespace paxoscope::ui
