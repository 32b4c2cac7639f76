// The page for teachers: setting exams and assignments, marking them, and teaching with lessons.
#pragma once

#include "reference/search_documents.h"
#include "ui/screens/common/page_screen.h"
#include "ui/screens/teachers/assignment_results.h"
#include "ui/screens/teachers/assignment_setup.h"
#include "ui/screens/teachers/exam_setup.h"
#include "ui/screens/teachers/results_view.h"

namespace paxoscope::ui {

class TeachersScreen final : public PageScreen {
 public:
  using PageScreen::PageScreen;

  /// Selects the tab that a search result names, if it names one.
  void select_tab(reference::TargetScreen target) {
    if (target == reference::TargetScreen::exam_setup) tab_ = Tab::exam;
    if (target == reference::TargetScreen::assignment_setup) tab_ = Tab::assignment;
    if (target == reference::TargetScreen::marking) tab_ = Tab::marking;
  }
  /// Shows `form` in the assignment editor.
  void design_assignment(AssignmentForm form) {
    tab_ = Tab::assignment;
    scroll_.to_top();
    assignment_setup_.design(std::move(form));
  }
  [[nodiscard]] AssignmentSetup& assignment_setup() { return assignment_setup_; }
  /// The tables name students, so they are never stored.
  [[nodiscard]] bool has_unsaved_work() const {
    return results_.has_unsaved_work() || assignment_results_.has_unsaved_work();
  }
  /// See App::note_saved().
  void note_saved(std::string_view text) {
    results_.note_saved(text);
    assignment_results_.note_saved(text);
  }

  void apply(const Command& command) override;
  [[nodiscard]] Section section() const override { return Section::teachers; }

 private:
  enum class Tab : uint8_t { exam, results, assignment, marking, teaching };

  void draw_page(Context& context, const Rect& area) override;
  void draw_teaching(Context& context, Form& form);

  Tab tab_ = Tab::teaching;
  PageScroll scroll_;
  ExamSetup setup_;
  ResultsView results_;
  AssignmentSetup assignment_setup_;
  AssignmentResults assignment_results_;
};

}  // namespace paxoscope::ui
