// The table that marks an assignment's hand-in codes.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "assignment/class_results.h"
#include "ui/screens/common/form.h"
#include "ui/screens/teachers/import_outcome.h"

namespace paxoscope::ui {

class AssignmentResults {
 public:
  /// `just_set` is marked unless the teacher pastes a link; it may be null. `scroll` is the form's.
  void draw(Context& context, Form& form, PageScroll& scroll, const assignment::Assignment* just_set);
  /// Returns whether anything has been pasted or marked since the table was last exported.
  [[nodiscard]] bool has_unsaved_work() const {
    return !is_exported_ && (has_codes() || !pasted_.empty() || !class_text_.empty());
  }
  /// The table counts as exported if `text`, which the platform has saved, is its present CSV.
  void note_saved(std::string_view text) { is_exported_ |= can_export() && text == csv(); }

 private:
  void draw_input(Context& context, Form& form, const assignment::Assignment* just_set);
  void draw_class_list(Form& form);
  void draw_clear(Form& form);
  /// Makes `book_` the markbook of the pasted link, or else keeps it, or else starts one for `just_set`.
  Result<void> choose_book(const assignment::Assignment* just_set);
  void draw_table(Context& context, Form& form, PageScroll& scroll) const;
  [[nodiscard]] bool has_codes() const { return book_ && book_->size() > 0; }
  [[nodiscard]] bool is_marking() const { return book_ && book_->marked().size() < book_->size(); }
  [[nodiscard]] bool can_export() const { return has_codes() && !is_marking() && class_list_.has_value(); }
  [[nodiscard]] std::string csv() const {
    return by_student_ ? class_csv(*book_, *by_student_) : book_->csv();
  }

  std::optional<assignment::Markbook> book_;
  std::string link_;
  std::string pasted_;
  std::string class_text_;
  /// It is empty while `class_text_` is blank.
  Result<std::vector<grading::ListedStudent>> class_list_ = std::vector<grading::ListedStudent>();
  /// Set once all codes are marked, if there is a class list.
  std::optional<assignment::ClassResults> by_student_;
  ImportOutcome outcome_;
  bool is_exported_ = false;
  bool confirming_clear_ = false;
};

}  // namespace paxoscope::ui
