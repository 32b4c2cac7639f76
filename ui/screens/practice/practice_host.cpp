#include "ui/screens/practice/practice_host.h"

#include <string>
#include <utility>

#include "ui/kit/widgets.h"

namespace paxoscope::ui {

void PracticeHost::start(const grading::Assignment& assignment) {
  reset_views();
  graded_ = !assignment.plan.practice;
  exam_.start(assignment);
  report_to_platform();  // At once, so that no question of the previous exam arrives afterwards.
}

void PracticeHost::report_to_platform() {
  std::string id = exam_.started() && !exam_.awaits_student() ? exam::plan_id(exam_.plan()) : std::string();
  if (id == reported_id_) return;
  reported_id_ = std::move(id);
  if (shell_.platform.exam_changed) shell_.platform.exam_changed(reported_id_);
}

bool PracticeHost::draw() {
  if (!ImGui::GetIO().WantTextInput && shell_.bar.menu == TopMenu::none) {
    if (key_pressed(ImGuiKey_Escape)) dismiss_cards();
    exam_.take_keys();
    for (const unsigned character : typed_shortcuts())
      if (!exam_.take_character(character)) handle_common_key(character);
  }
  bool animating = exam_.advance(shell_.now_s, shell_.reduced_motion);
  use_phone(shell_.view.width() < px(600));
  const std::vector<LessonStep> no_steps;
  const FrameSetting setting{.scenario = exam_.run().scenario(),
                             .lesson = no_steps,
                             .shown_us = exam_.shown_us(),
                             .now_s = shell_.now_s};
  const Frame frame{setting, exam_.seen(), exam_.run().timeline()};
  Context context = begin_frame(frame, animating);
  const ExamBarChoice choice =
      exam_.draw(context, shell_.view, shell_.bar, shell_.progress.due(shell_.today));
  end_frame(context, shell_.view);
  for (const ExamScreen::Answered& answer : exam_.take_answered())
    shell_.progress.note_answer(answer.kind, answer.right, shell_.today);
  if (const std::string news = exam_.take_news(); !news.empty()) shell_.semantics.say(news);
  if (choice == ExamBarChoice::open_lab) send(cmd::OpenLab{});
  if (choice == ExamBarChoice::leave) send(cmd::LeaveScreen{});
  return animating;
}

void PracticeHost::apply(const Command& command) {
  if (const auto* share = std::get_if<cmd::Share>(&command);
      share != nullptr && share->kind == ShareKind::lms_package)
    return shell_.share({ShareKind::lms_package, exam_.name()});
  AppScreen::apply(command);
}

HelpWords PracticeHost::help(const Frame& /*frame*/) const {
  return {{{"1–9", "select an answer"}, {"Enter", "submit or continue (also Space, →)"}},
          "How questions work",
          "Every question is generated from a simulated run. Practice explains each answer at once; an exam "
          "explains "
          "them all at the end."};
}

}  // namespace paxoscope::ui
