#include "notation/translator/log_pairs.h"

#include "notation/translator/log_layout.h"

namespace paxoscope::log_syntax {
namespace {

bool begins_with_pair(std::span<const Word> words) {
  return begins_with_two_numbers(words) && words[1].closes;
}

/// Returns whether the pair at the start of `words` is an entry, however the other logs are written.
bool is_certain_entry(std::span<const Word> words) {
  if (words[0].is_nested) return true;
  size_t next = 2;
  while (next < words.size() && words[next].keyword == Keyword::nothing) ++next;
  return begins_with_two_numbers(words.subspan(next)) &&
         (words[next + 1].closes || (next + 2 < words.size() && begins_with_letter(words[next + 2].text)));
}

bool has_bracket(const std::string& brackets, char bracket) {
  return brackets.find(bracket) != std::string::npos;
}

void add_bracket(std::string& brackets, char bracket) {
  if (!has_bracket(brackets, bracket)) brackets += bracket;
}

}  // namespace

bool begins_with_two_numbers(std::span<const Word> words) {
  return words.size() > 1 && words[0].bracket != 0 && !words[0].closes && words[1].bracket == 0 &&
         words[1].index == 0 && whole_number(words[0].text) && whole_number(words[1].text);
}

PairStyle::PairStyle(std::span<const Row> lines) {
  for (const Row& line : lines)
    for (size_t i = 0; i < line.words.size(); ++i)
      if (i == 0 || !is_state(line.words[i - 1].keyword)) learn_from(std::span(line.words).subspan(i));
}

void PairStyle::learn_from(std::span<const Word> words) {
  const Word& first = words[0];
  has_indexes_ |= numbering_named(first.text) ||
                  (begins_with_digit(first.text) && first.text.find('.') != std::string_view::npos);
  if (first.bracket == 0 || !is_entry(first.text)) return;
  const bool has_command = words.size() > 2 && begins_with_letter(words[2].text) && !is_entry(words[2].text);
  if (begins_with_pair(words) ? is_certain_entry(words) : begins_with_two_numbers(words) && has_command) {
    add_bracket(pair_brackets_, first.bracket);
    has_indexes_ = true;
  } else if (!begins_with_pair(words) &&
             (first.closes || (words.size() > 1 && !begins_with_letter(words[1].text)))) {
    add_bracket(list_brackets_, first.bracket);
  }
}

PairReading PairStyle::reading(std::span<const Word> words, size_t index, bool follows_pair) const {
  using enum PairReading;
  if (!begins_with_pair(words)) return terms;
  if (follows_pair || is_certain_entry(words)) return entry;
  const char bracket = words[0].bracket;
  const bool holds_pairs = has_bracket(pair_brackets_, bracket);
  const bool fits = whole_number(words[0].text) == index;
  if (has_bracket(list_brackets_, bracket)) return holds_pairs && fits ? ambiguous : terms;
  const bool fills_cell = words[0].index != 0 && bracket != '[' && bracket != '{';
  if (holds_pairs || fills_cell || bracket == '<' || (bracket == '(' && has_indexes_)) return entry;
  return bracket == '(' && fits ? presumed_terms : terms;
}

}  // namespace paxoscope::log_syntax
