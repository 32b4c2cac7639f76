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

}  // namespace paxoscope::notation
