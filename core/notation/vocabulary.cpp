#include "notation/vocabulary.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/words.h"

namespace paxoscope::notation {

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
