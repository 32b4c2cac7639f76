#include "notation/log_tuples.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

/// Returns the number of tokens of the acceptor's state that begins at `at`, or 0 if none does.
size_t unnamed_state_length(std::span<const Token> tokens, size_t at) {
  const Token& token = tokens[at];
  const Token* next = at + 1 < tokens.size() ? &tokens[at + 1] : nullptr;
  if (token.empty_cells != 0) return 0;
  // In "(na=3, va=x), (na=2, va=y)", each pair of brackets holds a state.
  if (token.bracket != 0 && is_state(token.keyword) && (at == 0 || token.follows_comma)) {
    size_t end = at + 1;
    while (end < tokens.size() && !tokens[end - 1].closes) ++end;
    if (end > at + 3 && (end == tokens.size() || tokens[end].follows_comma)) return end - at;
  }
  if (at == 0 && token.keyword == Keyword::term)
    return next != nullptr && (begins_with_digit(next->text) || is_absent(*next)) ? tokens.size() : 0;
  if (const size_t length = tuple_length(tokens.subspan(at)); length != 0) return length;
  const bool may_be_bullet =
      at == 0 && token.text == "-" && next != nullptr && next->cell == token.cell && !next->follows_comma;
  return (token.keyword == Keyword::nothing && !may_be_bullet) || is_down_word(token.text) ? 1 : 0;
}

}  // namespace

std::string with_empty_tuples(std::string_view text) {
  std::string filled(text.substr(0, text.find_last_not_of(". \r") + 1));
  for (const std::string_view empty : {"()", "[]", "{}", "<>", "⟨⟩"})
    for (size_t at = 0; (at = filled.find(empty, at)) != std::string::npos;)
      filled.insert(at += empty.size() / 2, "∅");
  return filled;
}

std::string with_usual_keywords(std::string_view text) {
  // Each rare word is followed by its replacement.
  std::string_view pairs =
      "n_h np nh np maxbal np rnd np maxvbal na vrnd na n na maxval va vval va v va nothing none state log";
  std::string usual(text);
  while (!pairs.empty()) {
    const std::string_view rare = take_until(pairs, ' '), keyword = take_until(pairs, ' ');
    const std::string before_pass = std::exchange(usual, {}), lower = ascii_lowercase(before_pass);
    for (size_t at = 0; at < lower.size();) {
      const bool matches = std::string_view(lower).substr(at).starts_with(rare);
      const char before = at == 0 ? ' ' : lower[at - 1], after = matches ? lower[at + rare.size()] : 'a';
      // A single letter is a keyword only in "n=3".
      const bool is_word =
          !is_name_character(before) && !is_name_character(after) && (rare.size() > 1 || after == '=');
      usual += is_word ? keyword : std::string_view(before_pass).substr(at, 1);
      at += is_word ? rare.size() : 1;
    }
  }
  return usual;
}

bool is_absent(const Token& token) {
  return token.keyword == Keyword::nothing || token.text == "-1";
}

size_t tuple_length(std::span<const Token> tokens) {
  if (tokens.empty() || tokens[0].bracket == 0) return 0;
  size_t numbers = 0, words = 0;
  for (size_t i = 0; i < std::min<size_t>(tokens.size(), 3); ++i) {
    const Token& token = tokens[i];
    // "(5, (3, x))" is a tuple, but "[empty, (3, x)]" is a list.
    if (i > 0 && token.bracket != 0 && (i > 1 || numbers == 0)) return 0;
    if (begins_with_digit(token.text))
      ++numbers;
    else if (!is_absent(token) && (token.keyword != Keyword::none || ++words > 1))
      return 0;
    if (token.closes) return i > 0 && (numbers > 0 || (words == 0 && tokens[0].bracket != '[')) ? i + 1 : 0;
  }
  return 0;
}

Layout name_acceptors(std::span<const Line> lines) {
  constexpr std::string_view kLetters = "ABCDEFGHIJKLMNOPQ";
  Layout layout;
  std::vector<Line>& named = layout.logs;
  for (const Line& line : lines) {
    if (!line.error.empty()) return {};
    const std::span<const Token> tokens = line.tokens;
    for (size_t at = 0; at < tokens.size() && !line.is_comment;) {
      const Token& token = tokens[at];
      if (is_listed(token.text, named.empty() ? "• acceptors state states" : "• and")) {
        layout.framing_words.push_back(token.id);
        ++at;
        continue;
      }
      const size_t length = unnamed_state_length(tokens, at);
      if (length == 0) return {};
      const bool describes_previous = !named.empty() && at > 0 && is_down_word(token.text) &&
                                      !token.follows_comma && token.cell == tokens[at - 1].cell;
      if (!describes_previous) {
        const Token name{.text = kLetters.substr(std::min<size_t>(named.size(), kMaxServers), 1),
                         .has_colon = true,
                         .place = line.place};
        named.push_back({.tokens = {name}, .place = line.place, .is_table_row = true});
      }
      for (const Token& part : tokens.subspan(at, length)) named.back().tokens.push_back(part);
      at += length;
    }
  }
  return layout;
}

}  // namespace paxoscope::log_syntax
