// The English words that say nothing about a typed state, and may therefore be skipped. Case is ignored.
#pragma once

#include <string_view>

namespace paxoscope::notation {

/// Returns whether `word` can begin a numbered heading, as in "Part B".
bool is_heading_word(std::string_view word);
/// Returns whether `word` is usual in a title, a column's label or a remark on a server's role.
bool is_title_word(std::string_view word);
/// Returns whether `word` is a title word, or one with which exams ask their questions.
bool is_question_word(std::string_view word);

}  // namespace paxoscope::notation
