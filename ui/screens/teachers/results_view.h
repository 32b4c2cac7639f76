// The table of a class's results, and the box into which a teacher pastes result codes.
#pragma once

#include <string>
#include <string_view>

#include "grading/gradebook.h"
#include "ui/screens/common/form.h"
#include "ui/screens/teachers/import_outcome.h"

namespace paxoscope::ui {

class ResultsView {
 public:
  void draw(Context& context, Form& form);
  /// Returns whether anything has been pasted or imported since the table was last exported.
  [[nodiscard]] bool has_unsaved_work() const {
    return !is_exported_ && (!pasted_.empty() || !gradebook_.students().empty());
  }
  /// The table counts as exported if `text`, which the platform has saved, is its present CSV.
  void note_saved(std::string_view text) { is_exported_ |= gradebook_.ready() && text == gradebook_.csv(); }

 private:
  void draw_input(Context& context, Form& form);
  void draw_students(Context& context, Form& form) const;
  void draw_questions(Context& context, Form& form) const;

  grading::Gradebook gradebook_;
  std::string pasted_;
  ImportOutcome outcome_;
  bool is_exported_ = false;
  bool confirming_clear_ = false;
};

}  // namespace paxoscope::ui
