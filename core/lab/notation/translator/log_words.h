// The first stage of translating logs: it joins a line's tokens into words, and notes each word's brackets
// and cell. log_layout.h is the second stage.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <forward_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "notation/vocabulary.h"
#include "world/log_names.h"

namespace paxoscope::log_syntax {

using notation::is_listed;

/// The keywords from `term` to `decided` introduce a part of a server's state.
enum class Keyword : uint8_t {
  none,
  filler,
  nothing,
  server,
  term,
  vote,
  accepted,
  value,
  commit,
  decided,
  down
};

/// The characters that can separate a table's cells, from the strongest to the weakest.
inline constexpr std::string_view kDelimiters = "|\t;,";
inline constexpr size_t kTab = 1;
inline constexpr size_t kSemicolon = 2;
inline constexpr size_t kComma = 3;

/// The position of a row in the input.
struct Place {
  size_t text = 0;  ///< Which of the input's texts, from 0.
  size_t line = 0;  ///< Its line within that text, from 1; 0 if the text has only one line.
};

/// A word, and the punctuation around it.
struct Word {
  std::string_view text = {};   ///< In plain characters.
  std::string_view typed = {};  ///< Without normalization. A Paxos value keeps its spelling.
  Keyword keyword = Keyword::none;
  /// The opening bracket before it, or 0. In "1,1", the first number has ',' instead.
  char bracket = 0;
  bool is_nested = false;  ///< Its bracket is the first thing in a list, as in "[(1,1)]".
  bool closes = false;     ///< A closing bracket follows it.
  bool has_colon = false;  ///< A colon or an equals sign follows it.
  bool is_name = false;    ///< Its position in a table shows that it names a server.
  uint32_t column = 0;     ///< The number of characters before it in its line.
  uint32_t spaces = 0;     ///< The number of spaces directly before it, or before its bracket.
  uint32_t tabs = 0;       ///< The number of tabs since the previous word.
  /// The number of empty cells since the previous word.
  uint32_t empty_cells = 0;
  uint32_t index = 0;        ///< The log index that a heading gives it, or 0.
  uint32_t index_above = 0;  ///< The index above it in a heading that skips one, such as "index 1 2 4".
  /// Its cell, from 0, if the line is split at each of kDelimiters.
  std::array<uint32_t, kDelimiters.size()> cell = {};
  Place place = {};
  bool follows_comma = false;
  /// If it comes from a table's column of remarks, the number of words in its cell; otherwise 0.
  uint32_t remark_words = 0;
  uint32_t id = 0;  ///< Counts the text's words from 1. It is 0 for a word that a stage has made up.
  bool follows_equals = false;  ///< Only spaces stand between an equals sign and it.
  bool is_quoted = false;
  bool follows_state = false;  ///< A part of the state stands between it and the previous entry.
};

struct Row {
  std::vector<Word> words = {};
  Place place = {};
  uint32_t pipes = 0;          ///< The number of pipes, without one that begins the line.
  bool has_delimiter = false;  ///< It contains one of kDelimiters.
  bool has_border = false;     ///< It begins with a pipe.
  bool is_comment = false;     ///< It begins with "# " or "//".
  bool is_unfinished = false;  ///< It ends inside brackets, or like "A: 1,".
  bool is_table_row = false;   ///< The second stage has assembled it from a table's cells.
  std::string error = {};      ///< Why the second stage stopped here; empty if it did not.
  std::string doubt = {};      ///< Why the second stage finds two readings in it.
  std::string_view text = {};  ///< The whole line in plain characters.
};

/// A position among words.
struct WordCursor {
  std::span<const Word> words = {};
  size_t at = 0;

  /// Past either end, a word has no text.
  [[nodiscard]] const Word& peek(size_t ahead = 0) const;
  [[nodiscard]] const Word& previous() const { return peek(SIZE_MAX); }
  [[nodiscard]] bool done() const { return at >= words.size(); }
  [[nodiscard]] std::span<const Word> rest() const { return words.subspan(std::min(at, words.size())); }
  const Word& take();
  /// Moves past the `listed` words. Returns whether there was one.
  bool skip(std::string_view listed);
};

/// Owns the text to which words point.
using TextPool = std::forward_list<std::string>;

/// Returns the lines of `texts`, without blank lines and code fences. After too many lines it stops, and the
/// last line has an error.
std::vector<Row> split_into_rows(std::span<const std::string_view> texts, TextPool& pool);

/// Returns whether the line asks something. A log whose last entry is "?" does not.
bool is_question(const Row& line);

/// Case, underscores and the hyphens within a word do not matter.
Keyword keyword_of(std::string_view word);
bool begins_with_digit(std::string_view text);

/// Returns whether `word` begins with a letter, and is neither a keyword nor an entry.
bool is_plain_word(const Word& word);
/// Returns whether `word` looks like an entry: "2", "3.2" or "t2".
bool is_entry(std::string_view word);
/// Returns whether `word` is one of OmniPaxos's names for the accepted ballot.
bool is_accepted_round(const Word& word);
/// Returns whether `word` looks like a step of an acceptor's history, in either case: "p3" or "a3x".
bool is_acceptor_step(std::string_view word);
/// Returns whether `word` says that a server is down. It is no keyword, because it is a valid name or value.
bool is_down_word(std::string_view word);
/// Returns whether `word` is a part of a sentence or a status, and so a value only in quotes.
bool is_reserved(std::string_view word);
inline constexpr std::string_view kRoleWords =
    "leader follower candidate primary backup learner master replica server node peer acceptor";
/// Returns whether `name` contains a role, as "OldLeader" does.
bool is_role(std::string_view name);
/// Returns whether `word` only draws a line, as "---" does.
bool is_rule(std::string_view word);

inline bool is_state(Keyword keyword) {
  return keyword >= Keyword::term && keyword <= Keyword::decided;
}

}  // namespace paxoscope::log_syntax
