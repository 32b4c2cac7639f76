#include "node/store/glob.h"

#include <algorithm>

namespace paxoscope::native {

namespace {

/// Matches `byte` against the set that starts at `at`, just after its `[`, and moves `at` past the set.
/// As in Redis, a set without `]` extends to the end of the pattern.
bool glob_set_matches(std::string_view pattern, size_t& at, unsigned char byte) {
  const bool negated = at < pattern.size() && pattern[at] == '^';
  if (negated) ++at;
  bool found = false;
  for (; at < pattern.size() && pattern[at] != ']'; ++at) {
    const bool escaped = pattern[at] == '\\' && at + 1 < pattern.size();
    if (escaped) ++at;
    const auto first = static_cast<unsigned char>(pattern[at]);
    if (!escaped && at + 2 < pattern.size() && pattern[at + 1] == '-') at += 2;
    const auto last = static_cast<unsigned char>(pattern[at]);
    found = found || (std::min(first, last) <= byte && byte <= std::max(first, last));
  }
  if (at < pattern.size()) ++at;
  return found != negated;
}

/// Matches `byte` against the element at `at`, which is not `*`, and moves `at` past the element.
bool glob_element_matches(std::string_view pattern, size_t& at, char byte) {
  const char element = pattern[at++];
  if (element == '?') return true;
  if (element == '[') return glob_set_matches(pattern, at, static_cast<unsigned char>(byte));
  if (element == '\\' && at < pattern.size()) return pattern[at++] == byte;
  return element == byte;
}

}  // namespace

bool glob_matches(std::string_view pattern, std::string_view text) {
  // After a mismatch only the most recent star needs to absorb another byte, which avoids exponential
  // backtracking.
  size_t after_star = std::string_view::npos, absorbed_to = 0;
  size_t at = 0;
  for (size_t next = 0; next < text.size();) {
    if (at < pattern.size() && pattern[at] == '*') {
      after_star = ++at;
      absorbed_to = next;
    } else if (at < pattern.size() && glob_element_matches(pattern, at, text[next])) {
      ++next;
    } else if (after_star != std::string_view::npos) {
      at = after_star;
      next = ++absorbed_to;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of('*', at) == std::string_view::npos;
}

}  // namespace paxoscope::native
