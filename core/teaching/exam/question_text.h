// A question as text, for what shares no memory with the page: a Worker that draws questions ahead.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "exam/exam.h"

namespace paxoscope::exam {

std::string write_question(Question question);
/// What write_question() wrote; nothing for any other text.
std::optional<Question> read_question(std::string_view text);

}  // namespace paxoscope::exam
