// The phrases of a typed history: operations, times and the names of processes. Each take_ function moves the
// cursor past its phrase, or leaves it alone if there is none.
#pragma once

#include <optional>

#include "notation/tokens.h"
#include "notation/vocabulary.h"
#include "solve/plain/typed_history.h"

namespace paxoscope::solve::history {

using notation::Cursor;

struct TimePhrase {
  uint64_t start = 0;
  uint64_t end = 0;
  std::string unit = {};  ///< "ms", "s" or empty.
};

struct LabelPhrase {
  std::string name = {};  ///< Empty for a heading such as "History 2:".
  bool has_colon = false;
  bool is_plain = false;  ///< It is a name even without a colon: "P1", "A" or "client 2".
};

std::optional<OperationPhrase> take_operation(Cursor& cursor);
/// `accepts_bare_pair` admits two numbers with nothing but a separator between them, as in a table.
std::optional<TimePhrase> take_time(Cursor& cursor, bool accepts_bare_pair);
std::optional<LabelPhrase> take_label(Cursor& cursor);
/// Returns the empty string if there is no value. Unless `accepts_words`, the only words are single letters.
std::string take_value(Cursor& cursor, bool accepts_words);

/// Returns the columns of the bars, if the tokens from `first` up to `last` are drawn like "|--Wx1--|".
std::optional<TimePhrase> drawn_time(const notation::Line& line, size_t first, size_t last);

bool is_word(const notation::Token& token);
bool is_number(const notation::Token& token);
bool is_verb(const notation::Token& token);
/// Returns whether the token only separates or decorates operations.
bool is_separator(const notation::Token& token);
/// Returns whether `value` is NIL or one of its synonyms.
bool is_nil(const std::string& value);
/// Returns whether a read's result says that the key does not exist, as "KeyNotFound" does.
bool is_missing_key(const std::string& value);
/// Returns "C1" for "Client 1", and "A" for "Client A".
std::string short_name(const notation::Token& title, const notation::Token& name);
/// Returns the digits at the end of `name`.
std::string_view number_in(std::string_view name);

inline constexpr std::string_view kInitialWords =
    "initial initially init initialized initialised initialize originally";

}  // namespace paxoscope::solve::history
