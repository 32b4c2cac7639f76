// The bar above an exam or a round of practice, and the menu with which an exam is ended early.
#pragma once

#include <cstdint>

#include "ui/chrome/top_bar_view.h"
#include "ui/kit/view.h"
#include "ui/screens/practice/exam_attempt.h"

namespace paxoscope::ui {

enum class ExamBarChoice : uint8_t { none, open_lab, leave, end_early };

ExamBarChoice draw_exam_bar(Context& context, const Rect& area, TopBarView& view, const ExamAttempt& attempt,
                            bool offers_lab);
/// Draws the menu that the bar opens as TopMenu::more.
ExamBarChoice draw_exam_end_menu(Context& context, const Rect& view, TopBarView& bar,
                                 const ExamAttempt& attempt);

}  // namespace paxoscope::ui
