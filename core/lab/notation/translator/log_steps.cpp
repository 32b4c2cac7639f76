#include "notation/translator/log_steps.h"

#include <algorithm>

#include "base/ascii.h"
#include "world/action.h"
#include "world/initial_logs.h"

namespace paxoscope::log_syntax {

TypedStep step_at(std::span<const Word> words, bool all_forms) {
  const std::string_view word = words[0].text;
  if (word.empty()) return {};
  const char kind = all_forms ? ascii_lowercase(word)[0] : word[0];
  // Without brackets, "promise 3" is a part of a state, which has no order.
  const bool is_spelled_out =
      all_forms && words.size() > (kind == 'a' ? 2U : 1U) &&
      (is_listed(word, "prepare accept") || (is_listed(word, "promise") && words[1].bracket != 0));
  std::string_view rest = is_spelled_out ? words[1].text : word.substr(1);
  const std::string_view digits = rest.substr(0, rest.find_first_not_of("0123456789"));
  rest.remove_prefix(digits.size());
  TypedStep step{.length = 1, .round = whole_number(digits).value_or(0)};
  if (all_forms && rest.starts_with('.') && begins_with_digit(rest.substr(1))) {
    step.owner = static_cast<uint32_t>(rest[1] - '0');
    rest.remove_prefix(2);
  }
  if (begins_with_digit(rest) || (is_spelled_out && !rest.empty())) return {};
  step.value = rest;
  if (is_spelled_out) {
    step.length = kind == 'a' ? 3 : 2;
    if (kind == 'a' && !words[1].closes) step.value = words[2].typed;
    if (words[1].bracket != 0 && !words[step.length - 1].closes) return {};
  }
  // The value in "a3vA" only looks like the keyword "va".
  const Keyword keyword = keyword_of(step.value);
  if (step.round == 0 || step.round > kMaxInitialTerm || kind != (step.value.empty() ? 'p' : 'a') ||
      step.value.size() > Command::kMaxText ||
      !std::all_of(step.value.begin(), step.value.end(), is_name_character) ||
      (keyword != Keyword::none && !(all_forms && keyword == Keyword::value)))
    return {};
  return step;
}

}  // namespace paxoscope::log_syntax
