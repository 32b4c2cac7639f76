// Reduces English text to the terms by which questions are matched: no stop words, one stem for all forms of
// a word, and the field's word for an everyday one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/text_match.h"

namespace paxoscope::reference {

struct SearchTerm {
  std::string stem;  ///< Need not be a real word. It is the same for "dies", "goes down" and "crashed".
  TextRange source;  ///< The word or phrase in the original text.
  /// The word is common in questions on any subject ("need", "work"), however rare it is in the lessons.
  bool generic = false;
};

/// Returns the terms of `text` in order, including repetitions.
std::vector<SearchTerm> search_terms(std::string_view text);

/// Returns the stem of each everyday word, with the stem by which search_terms() replaces it.
std::vector<std::pair<std::string, std::string>> everyday_stems();

/// What a question's wording asks for.
enum class QuestionIntent : uint8_t {
  explanation,
  definition,    ///< "What is …", "What does … mean"
  instructions,  ///< "How do I …"
  reason,        ///< "Why …", "When may …": a cause or a condition
};

QuestionIntent intent_of(std::string_view question);

}  // namespace paxoscope::reference
