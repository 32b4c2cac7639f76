// Which practice questions go with which lessons.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "exam/exam.h"

namespace paxoscope::exam {

/// Returns the kinds of question that practise a built-in lesson, starting with those whose answer it
/// teaches. The result is empty if no kind fits.
std::vector<const Kind*> kinds_for_lesson(std::string_view lesson_id);

/// Returns a practice session with the kinds of all these lessons, at least one of which must have a kind.
/// Any `entropy` is valid; it selects the questions.
Plan practice_for_lessons(std::span<const std::string_view> lesson_ids, uint64_t entropy);

}  // namespace paxoscope::exam
