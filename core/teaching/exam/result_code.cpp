#include "exam/result_code.h"

#include "base/hash.h"
#include "base/hex.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::exam {

namespace {

std::string sum_of(std::string_view text) {
  Hasher hasher;
  for (char c : text) hasher.add(static_cast<unsigned char>(c));
  return to_hex(hasher.value(), 4);
}

}  // namespace

std::string result_code(const Plan& plan, const Ticks& ticks) {
  std::string text = plan_id(plan) + "~";
  for (const std::vector<bool>& one : ticks) {
    uint64_t mask = 0;
    for (size_t i = 0; i < one.size() && i < 8; ++i) mask |= one[i] ? uint64_t{1} << i : 0;
    text += to_hex(mask, 2);
  }
  return concat(text, "-", sum_of(text));
}

paxoscope::Result<Answers> read_result_code(std::string_view code) {
  const size_t mark = code.find('~');
  const auto bad = [&] { return fail(concat(quote(code), " is not a result code. A result code looks like exam-1.9-7-2~0104-4f2c.")); };
  if (mark == std::string_view::npos || code.size() < mark + 6 || code[code.size() - 5] != '-') return bad();
  const std::string_view told = code.substr(0, code.size() - 5), digits = told.substr(mark + 1);
  if (sum_of(told) != code.substr(code.size() - 4)) return fail("The result code contains a typo: its checksum (the last four characters) does not match.");
  const auto plan = read_plan(code.substr(0, mark));
  if (!plan) return tl::unexpected<Error>(plan.error());
  if (digits.size() % 2 != 0 || digits.size() > 2 * size_t{plan->count}) return bad();
  Answers answers{*plan, {}};
  for (size_t i = 0; i < digits.size(); i += 2) {
    const auto ticked = parse_integer<uint32_t>(digits.substr(i, 2), 16);
    if (!ticked) return bad();
    answers.ticked.push_back(*ticked);
  }
  return answers;
}

paxoscope::Result<Result> check_result(std::string_view code) {
  const auto answers = read_result_code(code);
  if (!answers) return tl::unexpected<Error>(answers.error());
  if (answers->ticked.size() < answers->plan.count) return fail("This exam is unfinished: the result code covers only some of its questions.");
  Result result{answers->plan, {}};
  std::vector<Question> asked;
  for (const uint32_t ticked : answers->ticked) {
    asked.push_back(next_question(answers->plan, asked));
    result.right.push_back(is_correct(asked.back(), ticked));
  }
  return result;
}

}  // namespace paxoscope::exam
