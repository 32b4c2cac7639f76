// Reads a typed question, and describes the result in one line.
#pragma once

#include <string>

#include "base/text.h"
#include "solve/solve.h"

namespace paxoscope::test::typed_question {

inline Result<solve::Solution> solved(const solve::Question& question) {
  return solve::solve_question(question, solve::Depth::answers);
}

/// Returns the plain notation with " | " between its lines, followed by any skipped text; or the error.
inline std::string understood(solve::QuestionKind kind, const std::string& text, bool is_stored = false) {
  const Result<solve::Solution> solution =
      solve::solve_question({.kind = kind, .text = text, .is_stored = is_stored}, solve::Depth::questions);
  if (!solution) return solution.error().text;
  std::string all;
  for (const std::string& line : solution->plain) append_item(all, " | ", line);
  for (const notation::SkippedText& skipped : solution->skipped)
    all += concat(" [", skipped.line, ": ", skipped.text, "]");
  return all;
}

inline std::string verdicts(const solve::Solution& solution) {
  std::string all;
  for (const solve::Answer& answer : solution.answers) append_item(all, "; ", answer.verdict);
  return all;
}

}  // namespace paxoscope::test::typed_question
