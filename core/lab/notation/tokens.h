// The tokenizer of every typed question, for both the translators and the parsers of the plain notation.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope::notation {

enum class TokenKind : uint8_t {
  /// A letter of any script, and then letters, digits and primes: "P1", "e'". "P_1", "P_{1}" and "P₁" become
  /// "P1"; "e_1^2" and "e₁²" become "e1^2"; "e_{1,2}" becomes "e1,2".
  word,
  /// "12" or "1.5", without a sign. "1st" is a number and a word.
  number,
  /// "->" and "<-" for arrows of any shape and length, "-/->", ":=", "||", "..", a run of dashes, or any
  /// other single character. Angle brackets become "<" and ">". A control character or invalid byte becomes
  /// U+FFFD.
  mark,
};

struct Token {
  TokenKind kind = TokenKind::mark;
  std::string text = {};
  bool is_spaced = false;  ///< It begins its line or follows white space.
  uint32_t begin = 0;      ///< Its first column as typed, from 0. A tab advances to a multiple of 8.
  uint32_t end = 0;        ///< The column after it.
  std::string typed = {};  ///< With its typography, but without markup.

  /// Returns whether it is among the lower-case `words`, which single spaces separate. Case is ignored.
  [[nodiscard]] bool is(std::string_view words) const;
};

struct Line {
  uint32_t number = 0;  ///< From 1.
  std::vector<Token> tokens = {};
  std::vector<uint32_t> tabs = {};  ///< The column at which each tab begins.

  /// Returns the token at `at`, or a spaced mark with empty text if there is none.
  [[nodiscard]] const Token& operator[](size_t at) const;
  /// Returns the tokens from `first` up to `last`, with a space wherever there was one.
  [[nodiscard]] std::string text(size_t first = 0, size_t last = SIZE_MAX) const;
  /// Returns whether it asks something, and so states nothing.
  [[nodiscard]] bool is_question() const;
  /// Returns the error "line 3: `cause`".
  [[nodiscard]] tl::unexpected<Error> refuse(std::string_view cause) const;
};

/// A position in a line.
struct Cursor {
  const Line* line = nullptr;
  size_t at = 0;

  [[nodiscard]] const Token& peek(size_t ahead = 0) const { return (*line)[at + ahead]; }
  [[nodiscard]] bool done() const { return at >= line->tokens.size(); }
  /// Moves past the next token if it is among `words`.
  bool take(std::string_view words);
  /// Takes a word of the plain notation, as it was typed. It is in quotation marks, or else ends at a space
  /// or at one of the `ends`.
  std::string take_word(std::string_view ends = ": , ( )");
  /// Returns the error that says what the plain notation needs here.
  [[nodiscard]] tl::unexpected<Error> expected(std::string_view what) const;
};

/// Returns every token of one line, including its comment and its bullet.
Line tokenize_line(std::string_view typed, uint32_t number = 0);
/// Omits blank lines, code fences, comments after "#" or "//", leading bullets, and Markdown's and LaTeX's
/// marks.
std::vector<Line> tokenize(std::string_view text);

}  // namespace paxoscope::notation
