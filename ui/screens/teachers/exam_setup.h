// The form in which a teacher sets an exam.
#pragma once

#include <set>
#include <string_view>

#include "grading/submission.h"
#include "ui/screens/common/form.h"

namespace paxoscope::ui {

class ExamSetup {
 public:
  void draw(Context& context, Form& form);

 private:
  void draw_choices(Form& form);
  void draw_exports(Context& context, Form& form);
  /// Returns the kinds of question that match the chosen topics and protocols. The topics take turns, so
  /// that a short exam covers as many of them as it can.
  [[nodiscard]] std::vector<uint32_t> chosen_kinds() const;

  std::set<std::string_view> topics_;
  std::set<std::string_view> excluded_protocols_;
  grading::Assignment assignment_{.plan = {.seed = 0, .textbook = true},
                                  .pass_mark = 50};  ///< Seed 0: none is chosen yet.
};

}  // namespace paxoscope::ui
