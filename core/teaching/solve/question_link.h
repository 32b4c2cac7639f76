// Links that share a typed question: "#solve/KIND[.PROTOCOL][[/strict]/LENGTH/TEXT]".
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"
#include "solve/solution.h"

namespace paxoscope::solve {

inline constexpr std::string_view kQuestionLinkStart = "#solve/";

/// The text is in base64url. Its length in bytes precedes it, so that a link that was cut off is refused
/// instead of asking another question. A question that Solve refuses because of a doubt is marked as
/// "strict", so that its link is refused too.
std::string question_link(const Question& question);
/// `link` may begin with the site's address. The question is stored unless the link is strict. An error is a
/// whole sentence.
Result<Question> read_question_link(std::string_view link);

}  // namespace paxoscope::solve
