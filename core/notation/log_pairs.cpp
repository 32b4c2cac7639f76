#include "notation/log_pairs.h"

#include "notation/log_layout.h"

namespace paxoscope::log_syntax {
namespace {

bool begins_with_pair(std::span<const Token> tokens) {
  return begins_with_two_numbers(tokens) && tokens[1].closes;
}

/// Returns whether the pair at the start of `tokens` is an entry, however the other logs are written.
bool is_certain_entry(std::span<const Token> tokens) {
  if (tokens[0].is_nested) return true;
  size_t next = 2;
  while (next < tokens.size() && tokens[next].keyword == Keyword::nothing) ++next;
  return begins_with_two_numbers(tokens.subspan(next)) &&
         (tokens[next + 1].closes || (next + 2 < tokens.size() && begins_with_letter(tokens[next + 2].text)));
}

bool has_bracket(const std::string& brackets, char bracket) {
  return brackets.find(bracket) != std::string::npos;
}

void add_bracket(std::string& brackets, char bracket) {
  if (!has_bracket(brackets, bracket)) brackets += bracket;
}

}  // namespace

bool begins_with_two_numbers(std::span<const Token> tokens) {
  return tokens.size() > 1 && tokens[0].bracket != 0 && !tokens[0].closes && tokens[1].bracket == 0 &&
         tokens[1].index == 0 && whole_number(tokens[0].text) && whole_number(tokens[1].text);
}

PairStyle::PairStyle(std::span<const Line> lines) {
  for (const Line& line : lines)
    for (size_t i = 0; i < line.tokens.size(); ++i)
      if (i == 0 || !is_state(line.tokens[i - 1].keyword)) learn_from(std::span(line.tokens).subspan(i));
}

void PairStyle::learn_from(std::span<const Token> tokens) {
  const Token& first = tokens[0];
  has_indexes_ |= numbering_named(first.text) ||
                  (begins_with_digit(first.text) && first.text.find('.') != std::string_view::npos);
  if (first.bracket == 0 || !is_entry(first.text)) return;
  const bool has_command =
      tokens.size() > 2 && begins_with_letter(tokens[2].text) && !is_entry(tokens[2].text);
  if (begins_with_pair(tokens) ? is_certain_entry(tokens) : begins_with_two_numbers(tokens) && has_command) {
    add_bracket(pair_brackets_, first.bracket);
    has_indexes_ = true;
  } else if (!begins_with_pair(tokens) &&
             (first.closes || (tokens.size() > 1 && !begins_with_letter(tokens[1].text)))) {
    add_bracket(list_brackets_, first.bracket);
  }
}

PairReading PairStyle::reading(std::span<const Token> tokens, size_t index, bool follows_pair) const {
  using enum PairReading;
  if (!begins_with_pair(tokens)) return terms;
  if (follows_pair || is_certain_entry(tokens)) return entry;
  const char bracket = tokens[0].bracket;
  const bool holds_pairs = has_bracket(pair_brackets_, bracket);
  const bool fits = whole_number(tokens[0].text) == index;
  if (has_bracket(list_brackets_, bracket)) return holds_pairs && fits ? ambiguous : terms;
  const bool fills_cell = tokens[0].index != 0 && bracket != '[' && bracket != '{';
  if (holds_pairs || fills_cell || bracket == '<' || (bracket == '(' && has_indexes_)) return entry;
  return bracket == '(' && fits ? presumed_terms : terms;
}

}  // namespace paxoscope::log_syntax
