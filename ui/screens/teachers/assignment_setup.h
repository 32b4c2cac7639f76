// The form in which a teacher sets an assignment.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "assignment/ready_made.h"
#include "ui/screens/teachers/assignment_editor.h"

namespace paxoscope::ui {

class AssignmentSetup {
 public:
  /// `scroll` is the form's.
  void draw(Context& context, Form& form, PageScroll& scroll);
  /// Returns the assignment that the form describes, or null if there is no valid one.
  [[nodiscard]] const assignment::Assignment* current() const {
    return checked_ && error_.empty() ? &*checked_ : nullptr;
  }
  /// Replaces what is being designed, and checks it.
  void design(AssignmentForm form);
  /// Returns what is being designed, or nothing while the ready-made tasks are shown.
  [[nodiscard]] std::optional<AssignmentForm> designed_form() const;
  /// Returns a number that changes whenever the designer is opened, rather than edited.
  [[nodiscard]] uint32_t openings() const { return openings_; }

 private:
  void draw_ready_made(Form& form);
  void check(const assignment::Assignment& draft);
  void draw_exports(Context& context, Form& form) const;

  std::vector<assignment::ReadyMadeTask> tasks_ = assignment::ready_made_tasks();
  std::optional<size_t> chosen_task_;
  bool designing_ = false;
  bool has_variants_ = true;
  AssignmentEditor editor_;
  uint32_t openings_ = 0;
  /// The logs of the saved assignment that was opened. Its link must stay available, so they may be
  /// ambiguous.
  std::vector<std::string> opened_logs_;

  std::optional<assignment::Assignment> checked_;  ///< The members below describe this draft.
  std::string error_;
  std::vector<std::string> preview_;
};

}  // namespace paxoscope::ui
