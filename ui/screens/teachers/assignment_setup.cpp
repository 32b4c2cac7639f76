#include "ui/screens/teachers/assignment_setup.h"

#include <utility>

#include "assignment/log_lines.h"
#include "assignment/referee.h"
#include "base/text.h"
#include "protocols.h"
#include "ui/chrome/navigation.h"

namespace paxoscope::ui {

void AssignmentSetup::draw(Context& context, Form& form, PageScroll& scroll) {
  form.paragraph(
      "In an assignment, students construct a run: they deliver messages, time out servers and inject faults "
      "until they reach your goal.");
  if (form.choice("Assignment", "Ready-made", !designing_)) designing_ = false;
  if (form.choice("Assignment", "Design your own", designing_) && !std::exchange(designing_, true))
    ++openings_;
  const auto previous_task = chosen_task_;
  designing_ ? editor_.draw(form) : draw_ready_made(form);
  form.heading("Variants");
  if (form.choice("Variants", "One for each student", has_variants_)) has_variants_ = true;
  if (form.choice("Variants", "The same for all", !has_variants_)) has_variants_ = false;
  form.heading("Your assignment");
  if (!designing_ && !chosen_task_) return form.paragraph("Choose a task.");
  assignment::Assignment draft = designing_ ? editor_.draft() : tasks_[*chosen_task_].assignment;
  draft.has_variants = has_variants_;
  if (draft != checked_) check(draft);
  if (!error_.empty()) return form.paragraph(error_, ink.danger);
  draw_exports(context, form);
  if (designing_) {
    form.paragraph(
        "Paxoscope does not check that your goal can be reached, so solve the assignment yourself first.",
        ink.text2);
  } else if (form.action("Edit this task")) {
    design(form_of(draft));
    scroll.to_top();
  }
  form.paragraph(
      "You need this link to mark the codes, so My work keeps the assignment as you hand it out. A later "
      "change makes a copy with a new link.",
      ink.text2);
  // The list fills a small window, so choosing a task would otherwise seem to do nothing.
  if (const float end = form.row(0).max.y; chosen_task_ != previous_task) scroll.reveal(context, end, end);
}

void AssignmentSetup::design(AssignmentForm form) {
  has_variants_ = form.choices.has_variants;
  editor_ = AssignmentEditor(std::move(form));
  designing_ = true;
  ++openings_;
  opened_logs_ = editor_.draft().logs;
  check(editor_.draft());
}

std::optional<AssignmentForm> AssignmentSetup::designed_form() const {
  if (!designing_) return std::nullopt;
  AssignmentForm form = editor_.contents();
  form.choices.has_variants = has_variants_;
  return form;
}

void AssignmentSetup::draw_ready_made(Form& form) {
  using assignment::Difficulty;
  for (const Difficulty difficulty : {Difficulty::easy, Difficulty::medium, Difficulty::hard}) {
    form.heading(difficulty_label(difficulty));
    for (size_t i = 0; i < tasks_.size(); ++i) {
      if (tasks_[i].difficulty != difficulty) continue;
      const assignment::Assignment& task = tasks_[i].assignment;
      const std::string label =
          phone() ? task.title : concat(task.title, " (", find_protocol(task.protocol)->info().name, ")");
      if (form.choice("Task", label, chosen_task_ == i)) chosen_task_ = i;
    }
  }
}

void AssignmentSetup::check(const assignment::Assignment& draft) {
  checked_ = draft;
  const auto variant = check_assignment(draft).and_then([&] { return make_variant(draft, 0); });
  error_ = variant ? "" : variant.error().text;
  if (!variant) return;
  if (designing_ && draft.logs != opened_logs_)
    if (const Result<void> plain = assignment::check_logs_are_unambiguous(draft.logs); !plain)
      error_ = plain.error().text;
  std::string actions;
  for (const std::string& action : permitted_actions(draft)) append_item(actions, " · ", action);
  preview_ = {concat(variant->title, " (", find_protocol(draft.protocol)->info().name, ", ", draft.servers,
                     " servers). ", variant->description),
              concat(variant->goal_text, " ", describe_limits(draft)), concat("Permitted: ", actions)};
}

void AssignmentSetup::draw_exports(Context& context, Form& form) const {
  for (const std::string& line : preview_) form.paragraph(line);
  if (form.action("Copy the link for students", ButtonStyle::primary))
    ask_share(context, ShareKind::task_link, format_assignment(*checked_));
  if (form.action("Try it as a student")) ask(context, cmd::TryAssignment{format_assignment(*checked_)});
  if (can_share(context, ShareKind::task_package) && form.action("Export an LMS package"))
    ask_share(context, ShareKind::task_package, format_assignment(*checked_));
}

}  // namespace paxoscope::ui
