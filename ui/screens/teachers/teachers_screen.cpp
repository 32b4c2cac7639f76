#include "ui/screens/teachers/teachers_screen.h"

#include "ui/chrome/navigation.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lecture/ready_lectures.h"

namespace paxoscope::ui {

void TeachersScreen::apply(const Command& command) {
  // An assignment that has been handed out is needed again for marking, even if it is a ready-made one.
  const auto* share = std::get_if<cmd::Share>(&command);
  if (share != nullptr && (share->kind == ShareKind::task_link || share->kind == ShareKind::task_package))
    if (const assignment::Assignment* task = assignment_setup_.current()) {
      WorkItem item = save_assignment(assignment_setup_.designed_form().value_or(form_of(*task)));
      item.summary.changed_ms = shell_.now_ms();
      item.summary.is_handed_out = true;
      item.summary.namesakes = shell_.work.namesakes_for(item.summary.name, item.summary.key);
      shell_.work.put(std::move(item));
    }
  PageScreen::apply(command);
}

void TeachersScreen::draw_page(Context& context, const Rect& area) {
  const Tab shown = tab_;
  Form form(context, scroll_, area, 920);
  form.title("Teaching with Paxoscope");
  if (form.tab("Teach a class", shown == Tab::teaching)) tab_ = Tab::teaching;
  if (form.tab("Set an exam", shown == Tab::exam)) tab_ = Tab::exam;
  if (form.tab("View results", shown == Tab::results)) tab_ = Tab::results;
  if (form.tab("Set an assignment", shown == Tab::assignment)) tab_ = Tab::assignment;
  if (form.tab("Mark an assignment", shown == Tab::marking)) tab_ = Tab::marking;
  if (!phone() && form.action("Write a lesson", ButtonStyle::filled)) ask(context, cmd::MakeLesson{});
  const Rect rule = form.row(px(12));
  hairline(canvas(), {rule.min.x, rule.min.y + px(4)}, {rule.max.x, rule.min.y + px(4)}, ink.line);
  if (shown == Tab::teaching) {
    draw_teaching(context, form);
  } else if (shown == Tab::assignment) {
    assignment_setup_.draw(context, form, scroll_);
  } else if (shown == Tab::marking) {
    assignment_results_.draw(context, form, scroll_, assignment_setup_.current());
  } else {
    shown == Tab::exam ? setup_.draw(context, form) : results_.draw(context, form);
    form.heading("Results can be forged");
    form.paragraph(
        "Paxoscope is a static site, so questions are marked in the student's browser. It cannot stop a "
        "determined student from forging a result code or an LMS score. Use it for homework, and use "
        "printed sheets under supervision when the grade matters.",
        ink.text2);
  }
  if (tab_ == shown) return;
  scroll_.to_top();
  context.animating = true;
}

void TeachersScreen::draw_teaching(Context& context, Form& form) {
  form.heading("Ready-made lectures");
  form.paragraph(
      "Each takes about 45 minutes, and has one link and one handout. Present it as it is, or copy and "
      "change it.");
  for (size_t i = 0; i < ready_lectures().size(); ++i)
    if (form.action(ready_lectures()[i].title, ButtonStyle::filled)) ask(context, cmd::OpenReadyLecture{i});
  if (form.action("Make your own lecture")) ask(context, cmd::NewLecture{});
  form.heading("Lecture mode");
  form.paragraph(
      "In any lesson, choose Lecture or press Q to present it full screen. A presentation remote moves "
      "between steps, the number keys count a show of hands, and I shows a QR code for students' phones. "
      "What if… lets you try out a student's question, and then returns to the step.");
  if (form.action("Choose a lesson to present")) ask(context, cmd::ChooseLecture{});
  if (form.action("Present your own work")) navigate(context, Section::work);
  form.heading("Figures");
  form.paragraph(
      "The camera button in a lesson exports the current step as SVG or PNG, with or without its title and "
      "legend. In the lab, Share exports the cluster, the logs and the timeline. In both places, Export for "
      "slides makes space-time diagrams, plots, and animations as video or GIF. Export a figure strip "
      "puts the logs at several moments side by side, as in Figure 8 of the Raft paper.");
  if (form.action("Choose a lesson to export")) navigate(context, Section::course);
  if (form.action("Build a figure in the lab")) navigate(context, Section::lab);
  form.heading("Homework");
  form.paragraph(
      "Send students a link to an exam and collect their result codes. You can export a lesson as a handout "
      "or an LMS package from its last screen, and turn any run in the lab into a lesson of your own. "
      "Share also copies embed code for your course's web page.");
  if (form.action("Set homework")) tab_ = Tab::exam;
  if (form.action("Read about writing lessons")) ask_share(context, ShareKind::manual, "authoring");
  form.heading("Course plans");
  form.paragraph("The teaching guide links to a list of the lessons in teaching order, with their times.");
  if (form.action("Open the teaching guide")) ask_share(context, ShareKind::manual, "teaching");
}

}  // namespace paxoscope::ui
