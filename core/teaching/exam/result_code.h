// What a person answered in an exam, as a short text that others can check without a server. Who knows how can write a better one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "exam/exam.h"

namespace paxoscope::exam {

/// By question: which options were ticked.
using Ticks = std::vector<std::vector<bool>>;

/// "exam-1.9-7-10~0a0401…-4f2c": the exam, two digits for each question, a sum against slips of the pen. Also of an exam that is not
/// over: of the questions that were answered.
std::string result_code(const Plan& plan, const Ticks& ticks);

struct Answers {
  Plan plan;
  std::vector<uint32_t> ticked;  ///< by question that was answered: bit i stands for option i
};
/// Fails with a sentence for what is no such code.
paxoscope::Result<Answers> read_result_code(std::string_view code);

struct Result {
  Plan plan;
  std::vector<bool> right;  ///< by question
};
/// Draws the questions again. Fails likewise, and where the exam is not over.
paxoscope::Result<Result> check_result(std::string_view code);

}  // namespace paxoscope::exam
