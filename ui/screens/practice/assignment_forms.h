// The first and the last screen of an exam that a teacher has set.
#pragma once

#include <string>

#include "scenarios/grading/submission.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Describes the exam and edits the student's `name`. Returns true when the student starts the exam, which
/// requires a name.
bool draw_name_form(Context& context, const Rect& area, const grading::Assignment& assignment,
                    std::string& name);

/// Shows the score and the result code to hand in. In an LMS package, the LMS gets the score instead.
void draw_receipt(Context& context, const Rect& area, const grading::Submission& submission, size_t correct);

}  // namespace paxoscope::ui
