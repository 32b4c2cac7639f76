// The table of a class's results, and the box into which a teacher pastes result codes.
#pragma once

#include <string>
#include <vector>

#include "scenarios/grading/gradebook.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

class ResultsView {
 public:
  void draw(Context& context, Form& form);

 private:
  void read_pasted_codes(Context& context);
  void draw_input(Context& context, Form& form);
  void draw_students(Context& context, Form& form) const;
  void draw_questions(Context& context, Form& form) const;

  grading::Gradebook gradebook_;
  std::string pasted_;
  std::string summary_;  ///< What the last reading did.
  std::vector<std::string> errors_;
  bool confirming_clear_ = false;
};

}  // namespace paxoscope::ui
