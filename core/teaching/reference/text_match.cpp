#include "reference/text_match.h"

#include <algorithm>

#include "base/ascii.h"

namespace paxoscope::reference {
namespace {

/// Returns whether the word at `position` is the "s" of a possessive such as "leader's".
bool is_possessive(std::string_view text, size_t position, size_t end) {
  const std::string_view before = text.substr(0, position);
  return text.substr(position, end - position) == "s" && (before.ends_with("'") || before.ends_with("’"));
}

void strip_plural(std::string& word) {
  if (word.size() <= 3) return;
  if (word.ends_with("ies")) {
    word.replace(word.size() - 3, 3, "y");
  } else if (word.ends_with("shes") || word.ends_with("ches") || word.ends_with("xes") ||
             word.ends_with("sses")) {
    word.resize(word.size() - 2);
  } else if (word.ends_with("s") && !word.ends_with("ss") && !word.ends_with("us") && !word.ends_with("is")) {
    word.pop_back();
  }
}

/// The result need not be a real word. It only has to be the same for all spellings of one.
std::string normalize_word(std::string_view source) {
  std::string word;
  for (const char c : ascii_lowercase(source)) {
    if (c == 'l' && word.ends_with('l')) continue;  // cancelled, canceled
    word += c == 'z' ? 's' : c;                     // linearizable, linearisable
  }
  strip_plural(word);
  if (word.size() > 5 && word.ends_with("our")) word.erase(word.size() - 2, 1);  // neighbour, neighbor
  return word;
}

}  // namespace

NormalizedText::NormalizedText(std::string_view text) {
  for (size_t begin = 0; begin < text.size();) {
    size_t end = begin;
    while (end < text.size() && is_ascii_alphanumeric(text[end])) ++end;
    if (end > begin && !is_possessive(text, begin, end)) {
      const size_t first_letter = letters_.size();
      letters_ += normalize_word(text.substr(begin, end - begin));
      words_.push_back({{first_letter, letters_.size()}, {begin, end}});
    }
    begin = end + 1;
  }
}

std::string_view NormalizedText::word(size_t index) const {
  const TextRange range = words_[index].letters;
  return std::string_view(letters_).substr(range.begin, range.end - range.begin);
}

std::vector<TextRange> NormalizedText::word_ranges() const {
  std::vector<TextRange> ranges;
  ranges.reserve(words_.size());
  for (const Word& word : words_) ranges.push_back(word.source);
  return ranges;
}

std::vector<TextRange> NormalizedText::find(const NormalizedText& phrase, bool allow_prefix) const {
  std::vector<TextRange> found;
  if (phrase.empty()) return found;
  const size_t length = phrase.letters_.size();
  // Require a few letters of an unfinished word, or "note" would match "not every".
  const size_t min_tail = std::min<size_t>(3, length - phrase.words_.back().letters.begin);
  const bool prefix_ok = allow_prefix && length >= kMinPrefixLength;
  for (auto first = words_.begin(); first != words_.end(); ++first) {
    if (letters_.compare(first->letters.begin, length, phrase.letters_) != 0) continue;
    const size_t end = first->letters.begin + length;
    auto last = first;
    while (last->letters.end < end) ++last;
    if (last->letters.end == end || (prefix_ok && end - last->letters.begin >= min_tail))
      found.push_back({first->source.begin, last->source.end});
  }
  return found;
}

std::vector<std::string_view> split_list(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (size_t begin = text.find_first_not_of(' '); begin < text.size();) {
    const size_t end = std::min(text.find(separator, begin), text.size());
    if (end > begin) parts.push_back(text.substr(begin, end - begin));
    begin = text.find_first_not_of(' ', end + 1);
  }
  return parts;
}

}  // namespace paxoscope::reference
