#include "ui/screens/assignment/task_forms.h"

#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/debug/listings.h"
#include "grading/submission.h"
#include "ui/chrome/lms_package.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/navigation.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {
namespace {

constexpr float kTaskFormWidth = 560;

std::string attempt_owner(const StudentAttempt& attempt) {
  const uint32_t variant = attempt.variant().number;
  return student_caption(attempt.student()) + (variant == 0 ? "" : concat(", variant ", variant));
}

}  // namespace

bool SignInForm::draw(Context& context, const Rect& area, const assignment::Assignment& task,
                      bool has_moves) {
  Form form(context, scroll_, area, kTaskFormWidth);
  form.title("Before you start");
  form.paragraph(
      concat("In this assignment you steer a run of ", protocol_name(task.protocol),
             " to a goal, one message at a time. When you hand in, you get a code with your name and "
             "your moves, to send to your teacher."));
  if (task.has_variants)
    form.paragraph("Your student number, or else your name, selects your own variant of the task.");
  if (task.has_variants && has_moves)
    form.paragraph("If your change selects another variant, you start again without your moves.", ink.danger);
  form.heading("Name");
  const bool first_frame = !std::exchange(focused_, true);
  const bool name_entered = form.text_box("Your name", student.name,
                                          {.max_bytes = grading::kMaxNameBytes, .take_focus = first_frame});
  form.heading("Student number, if you have one");
  bool start = form.text_box("Your student number", student.number,
                             {.max_bytes = grading::kMaxNameBytes, .take_focus = name_entered});
  start |= form.action(has_moves ? "Continue" : "Start the assignment", ButtonStyle::primary);
  const bool has_name = !grading::clean_name(student.name).empty();
  constexpr const char* kNameMissing = "Enter your name to start the assignment.";
  if (start && !has_name) {
    name_missing_ = true;
    context.semantics.say(kNameMissing);
  }
  if (name_missing_ && !has_name) form.paragraph(kNameMissing, ink.danger);
  return start && has_name;
}

HandInForm::Choice HandInForm::draw(Context& context, const Rect& area, const StudentAttempt& attempt,
                                    bool reported_to_lms) {
  const assignment::GoalStatus& status = attempt.status();
  Form form(context, scroll_, area, kTaskFormWidth);
  form.title(status.reached ? concat("You reached the goal in ", quantity(status.moves_to_goal, "move"))
                            : "You have not reached the goal");
  form.paragraph(status.sentence, status.reached ? ink.ok : ink.danger);
  form.paragraph(attempt_owner(attempt), ink.text);
  Choice choice = Choice::none;
  if (form.action("Keep working")) choice = Choice::keep_working;
  if (!reported_to_lms && form.action("Change my name or number")) choice = Choice::change_name;
  form.heading(reported_to_lms ? "Keep this code as your receipt" : "Send this code to your teacher");
  form.paragraph(concat(reported_to_lms ? "Your result goes to the LMS." : "Nothing is sent automatically.",
                        " The code holds your name and all your moves, which your teacher can replay. If you "
                        "make more moves, hand in again."),
                 ink.text2);
  if (form.action("Copy the code", ButtonStyle::primary)) {
    ImGui::SetClipboardText(attempt.code().c_str());
    context.semantics.say("Copied.");
    copied_ = true;
  }
  if (form.action("Save as a file")) ask_share(context, ShareKind::hand_in_file, attempt.code() + "\n");
  if (copied_) form.paragraph("Copied.", ink.text2);
  form.code("Hand-in code", attempt.code());
  return choice;
}

void draw_task_wording(Context& context, const Rect& area, const StudentAttempt& attempt) {
  const assignment::Variant& variant = attempt.variant();
  const assignment::Assignment& task = variant.assignment;
  Form form(context, context.memory.of<PageScroll>("task"), area, 720);
  form.space(phone() ? -12 : -20);  // A tool needs less margin than a page.
  form.heading(variant.title);
  if (!variant.description.empty()) form.paragraph(variant.description);
  form.heading("Goal");
  form.paragraph(variant.goal_text);
  form.paragraph(attempt.status().sentence, attempt.status().reached ? ink.ok : ink.text2);
  if (!task.disabled_rules.empty()) form.heading("Disabled rules");
  for (const std::string& rule : task.disabled_rules)
    form.paragraph(switch_title(attempt.run(), default_listing(attempt.run()), rule));
  form.heading("Permitted actions");
  std::string permitted;
  for (const std::string& action : assignment::permitted_actions(task))
    append_item(permitted, " ", action, ".");
  form.paragraph(permitted);
  form.paragraph(assignment::describe_limits(task));
  form.paragraph("Nothing happens until you make a move. Undo takes one back, and Play and Step replay them.",
                 ink.text2);
  form.paragraph(attempt_owner(attempt), ink.text2);
  if (!context.frame.read_only &&
      form.action("Start over", ButtonStyle::outline, attempt.status().used.actions > 0))
    ask(context, cmd::StartOver{});
  if (!in_lms_package() && form.action("Copy a link to this attempt")) ask_share(context, ShareKind::link);
  if (form.action(next_theme_label(ink.name))) ask(context, cmd::ToggleTheme{});
}

}  // namespace paxoscope::ui
