#include "notation/tokens.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/typography.h"
#include "base/words.h"
#include "notation/normalizer.h"
#include "notation/vocabulary.h"

namespace paxoscope::notation {
namespace {

/// Returns the length in bytes of the letter that begins `text`, or 0.
size_t letter_length(std::string_view text) {
  if (text.empty()) return 0;
  uint32_t code = 0;
  const std::string_view bytes = take_character(text, code);
  const bool is_letter = is_ascii_letter(bytes[0]) || (code >= 0xc0 && code < 0x2000 && code != 0xd7) ||
                         (code >= 0x3040 && code < 0xd800) || (code >= 0x1d6a8 && code < 0x1d7ce);
  return is_letter ? bytes.size() : 0;
}

size_t run_length(std::string_view text, std::string_view characters, size_t from = 0) {
  return std::min(text.find_first_not_of(characters, from), text.size());
}

/// Removes a word from `rest`, and returns it without the marks of its subscripts.
std::string take_word(std::string_view& rest) {
  std::string word;
  while (!rest.empty()) {
    const char next = rest.size() > 1 ? rest[1] : ' ';
    size_t length = is_ascii_digit(rest[0]) ? 1 : letter_length(rest);
    if (rest[0] == '\'' || (rest[0] == '^' && is_ascii_alphanumeric(next))) length = 1;
    if (length != 0) {
      word += rest.substr(0, length);
    } else if (rest[0] == '_' && is_ascii_alphanumeric(next)) {
      // "e1_2" is not "e12".
      if (is_ascii_digit(word.back()) && is_ascii_digit(next)) word += '_';
      length = 1;
    } else if ((rest[0] == '_' || rest[0] == '^') && next == '{' && rest.find('}') < 10) {
      length = rest.find('}') + 1;
      if (rest[0] == '^' || is_ascii_digit(word.back())) word += rest[0];
      for (const char c : rest.substr(2, length - 3))
        if (c != ' ' && c != '\t') word += c;
    } else {
      break;
    }
    rest.remove_prefix(length);
  }
  return word;
}

/// Removes a number or a mark from `rest`.
void take_symbol(std::string_view& rest, Token& token) {
  constexpr std::string_view kDigits = "0123456789";
  size_t length = run_length(rest, kDigits);
  if (length != 0) {
    token.kind = TokenKind::number;
    if (length + 1 < rest.size() && rest[length] == '.' && is_ascii_digit(rest[length + 1]))
      length = run_length(rest, kDigits, length + 1);
  } else if (rest.starts_with("-/->")) {
    length = 4;
  } else if (rest[0] == '-') {
    length = run_length(rest, "-");
    if (rest.substr(length).starts_with('>')) {
      token.text = "->";
      ++length;
    }
  } else if (rest.starts_with("=>")) {
    token.text = "->";
    length = 2;
  } else if (rest.starts_with("<-") || rest.starts_with("..")) {
    token.text = rest.substr(0, 2);
    length = run_length(rest, rest.substr(1, 1), 1);
  } else if (rest.starts_with(":=") || rest.starts_with("||")) {
    length = 2;
  } else {
    uint32_t code = 0;
    std::string_view copy = rest;
    length = take_character(copy, code).size();
  }
  if (token.text.empty()) token.text = rest.substr(0, length);
  rest.remove_prefix(length);
}

/// Removes a comment, a bullet, and the marks of LaTeX's formulas and Markdown's emphasis.
void remove_markup(Line& line) {
  std::vector<Token> kept;
  bool is_spaced = false;
  for (size_t at = 0; at < line.tokens.size(); ++at) {
    const Token &token = line[at], &next = line[at + 1];
    const char before = token.is_spaced ? ' ' : line[at - 1].text.back(),
               after = next.is_spaced ? ' ' : next.text[0];
    is_spaced |= token.is_spaced;
    if (is_spaced && ((token.is("#") && !is_ascii_digit(after)) || (token.is("/") && after == '/'))) break;
    const bool is_bullet = kept.empty() && (token.is(kBullet) || (token.is("- * >") && after == ' '));
    // The marks in "2*3", "2 * 3" and "3_2" are not emphasis.
    const bool is_emphasis = token.is("* _") && (before != ' ' || after != ' ') &&
                             !(is_ascii_alphanumeric(before) && is_ascii_alphanumeric(after));
    if (is_bullet || is_emphasis || token.is("$")) continue;
    kept.push_back(token);
    kept.back().is_spaced = std::exchange(is_spaced, false);
  }
  line.tokens = std::move(kept);
}

}  // namespace

bool Token::is(std::string_view words) const {
  return is_listed(text, words);
}

const Token& Line::operator[](size_t at) const {
  static const Token kEnd{.is_spaced = true};
  return at < tokens.size() ? tokens[at] : kEnd;
}

std::string Line::text(size_t first, size_t last) const {
  std::string joined;
  for (size_t at = first; at < std::min(last, tokens.size()); ++at)
    append_item(joined, tokens[at].is_spaced ? " " : "", tokens[at].text);
  return joined;
}

bool Line::is_question() const {
  return tokens.back().is("?") || tokens[0].is(kQuestionWords) ||
         (tokens[0].is(kQuestionLabels) && (*this)[1].is(":"));
}

bool Cursor::take(std::string_view words) {
  const bool matches = peek().is(words);
  if (matches) ++at;
  return matches;
}

tl::unexpected<Error> Line::refuse(std::string_view cause) const {
  return fail(concat("line ", number, ": ", cause));
}

std::string Cursor::take_word(std::string_view ends) {
  const bool is_quoted = take("\"");
  std::string word;
  for (; !done() && !peek().is(is_quoted ? "\"" : ends) && (word.empty() || !peek().is_spaced); ++at)
    word += peek().typed;
  return !is_quoted || take("\"") ? word : std::string();
}

tl::unexpected<Error> Cursor::expected(std::string_view what) const {
  return fail(
      concat("expected ", what, done() ? " at the end of " : " at ", quote(line->text(done() ? 0 : at))));
}

Line tokenize_line(std::string_view typed, uint32_t number) {
  const NormalLine normal = normalize(typed);
  const std::string_view text = normal.text;
  Line line{number};
  for (std::string_view rest = text; !rest.empty();) {
    const size_t at = text.size() - rest.size();
    const char before = at == 0 ? ' ' : text[at - 1];
    if (rest[0] == '\t') line.tabs.push_back(normal.columns[at]);
    if (take_prefix(rest, " ") || take_prefix(rest, "\t")) continue;
    Token token{.is_spaced = before == ' ' || before == '\t', .begin = normal.columns[at]};
    if (letter_length(rest) != 0) {
      token.kind = TokenKind::word;
      token.text = take_word(rest);
      // The quote that closes 'a' is not a prime.
      if (before == '\'' && token.text.back() == '\'' && text[text.size() - rest.size() - 1] == '\'') {
        token.text.pop_back();
        rest = text.substr(text.size() - rest.size() - 1);
      }
    } else {
      take_symbol(rest, token);
    }
    token.end = std::max(normal.columns[text.size() - rest.size()], token.begin + 1);
    token.typed = normal.as_typed(at, text.size() - rest.size());
    line.tokens.push_back(std::move(token));
  }
  return line;
}

std::vector<Line> tokenize(std::string_view text) {
  std::vector<Line> lines;
  for (uint32_t number = 1; !text.empty(); ++number) {
    const std::string_view typed = take_line(text);
    Line line = tokenize_line(is_file_syntax(typed) ? "" : typed, number);
    remove_markup(line);
    if (!line.tokens.empty()) lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace paxoscope::notation
