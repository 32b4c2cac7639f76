#include "notation/vocabulary.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"

namespace paxoscope::notation {

std::string series_name(std::string_view first, uint64_t number) {
  std::string name(first.substr(0, first.find_last_not_of("0123456789") + 1));
  const std::string digits = concat(number);
  if (name.size() + digits.size() < first.size()) name.resize(first.size() - digits.size(), '0');
  return name + digits;
}

bool is_listed(std::string_view word, std::string_view words) {
  while (!words.empty()) {
    const std::string_view listed = take_until(words, ' ');
    if (!listed.empty() && std::equal(word.begin(), word.end(), listed.begin(), listed.end(),
                                      [](char typed, char lower) { return ascii_lower(typed) == lower; }))
      return true;
  }
  return false;
}

bool equal_ignoring_case(std::string_view a, std::string_view b) {
  return a.size() == b.size() && ascii_lowercase(a) == ascii_lowercase(b);
}

bool is_among(const std::vector<std::string>& names, std::string_view name) {
  return std::any_of(names.begin(), names.end(),
                     [&](const std::string& one) { return equal_ignoring_case(one, name); });
}

}  // namespace paxoscope::notation
