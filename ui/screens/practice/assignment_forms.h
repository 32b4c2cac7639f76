// The first and the last screen of an exam that a teacher has set.
#pragma once

#include <string>
#include <vector>

#include "grading/submission.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Describes the exam and edits the student's `name`. Returns true when the student starts the exam, which
/// requires a name, and a student `number` if the exam asks for one.
bool draw_name_form(Context& context, const Rect& area, const grading::Assignment& assignment,
                    std::string& name, std::string& number);

/// Shows the score and the result code to hand in. In an LMS package, the LMS gets the score instead.
/// `missed_kinds` has the kind of each question without a correct answer; a student who fails gets its
/// lesson.
void draw_receipt(Context& context, const Rect& area, const grading::Submission& submission,
                  const std::vector<uint32_t>& missed_kinds);

}  // namespace paxoscope::ui
