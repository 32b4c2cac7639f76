#include "notation/translator/log_tuples.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/words.h"

namespace paxoscope::log_syntax {
namespace {

/// Returns the number of words of the acceptor's state that begins at `at`, or 0 if none does.
size_t unnamed_state_length(std::span<const Word> words, size_t at) {
  const Word& word = words[at];
  const Word* next = at + 1 < words.size() ? &words[at + 1] : nullptr;
  if (word.empty_cells != 0) return 0;
  // In "(na=3, va=x), (na=2, va=y)", each pair of brackets holds a state.
  if (word.bracket != 0 && is_state(word.keyword) && (at == 0 || word.follows_comma)) {
    size_t end = at + 1;
    while (end < words.size() && !words[end - 1].closes) ++end;
    if (end > at + 3 && (end == words.size() || words[end].follows_comma)) return end - at;
  }
  if (at == 0 && word.keyword == Keyword::term)
    return next != nullptr && (begins_with_digit(next->text) || is_absent(*next)) ? words.size() : 0;
  if (const size_t length = tuple_length(words.subspan(at)); length != 0) return length;
  const bool may_be_bullet =
      at == 0 && word.text == "-" && next != nullptr && next->cell == word.cell && !next->follows_comma;
  return (word.keyword == Keyword::nothing && !may_be_bullet) || is_down_word(word.text) ? 1 : 0;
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

bool is_absent(const Word& word) {
  return word.keyword == Keyword::nothing || word.text == "-1";
}

size_t tuple_length(std::span<const Word> words) {
  if (words.empty() || words[0].bracket == 0) return 0;
  size_t numbers = 0, values = 0;
  for (size_t i = 0; i < std::min<size_t>(words.size(), 3); ++i) {
    const Word& word = words[i];
    // "(5, (3, x))" is a tuple, but "[empty, (3, x)]" is a list.
    if (i > 0 && word.bracket != 0 && (i > 1 || numbers == 0)) return 0;
    if (begins_with_digit(word.text))
      ++numbers;
    else if (!is_absent(word) && (word.keyword != Keyword::none || ++values > 1))
      return 0;
    if (word.closes) return i > 0 && (numbers > 0 || (values == 0 && words[0].bracket != '[')) ? i + 1 : 0;
  }
  return 0;
}

Layout name_acceptors(std::span<const Row> lines) {
  constexpr std::string_view kLetters = "ABCDEFGHIJKLMNOPQ";
  Layout layout;
  std::vector<Row>& named = layout.logs;
  for (const Row& line : lines) {
    if (!line.error.empty()) return {};
    const std::span<const Word> words = line.words;
    for (size_t at = 0; at < words.size() && !line.is_comment;) {
      const Word& word = words[at];
      if (is_listed(word.text, named.empty() ? "• acceptors state states" : "• and")) {
        layout.framing_words.push_back(word.id);
        ++at;
        continue;
      }
      const size_t length = unnamed_state_length(words, at);
      if (length == 0) return {};
      const bool describes_previous = !named.empty() && at > 0 && is_down_word(word.text) &&
                                      !word.follows_comma && word.cell == words[at - 1].cell;
      if (!describes_previous) {
        const Word name{.text = kLetters.substr(std::min<size_t>(named.size(), kMaxServers), 1),
                        .has_colon = true,
                        .place = line.place};
        named.push_back({.words = {name}, .place = line.place, .is_table_row = true});
      }
      for (const Word& part : words.subspan(at, length)) named.back().words.push_back(part);
      at += length;
    }
  }
  return layout;
}

}  // namespace paxoscope::log_syntax
