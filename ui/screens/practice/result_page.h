// The page after an exam's last question: the score, a row for each answer, and the result code.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "ui/kit/view.h"
#include "ui/screens/practice/exam_attempt.h"

namespace paxoscope::ui {

/// What the user has done on the page in one frame.
struct ResultPageInput {
  std::optional<size_t> question = {};  ///< The one whose explanation to show.
  bool copied_code = false;
};

/// `due` has the kinds of question that are due for review.
ResultPageInput draw_result_page(Context& context, const Rect& area, const ExamAttempt& attempt,
                                 const std::vector<uint32_t>& due);

}  // namespace paxoscope::ui
