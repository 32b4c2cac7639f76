// Splits a question about clocks into statements, and classifies their words.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "solve/plain/clock_execution.h"

namespace paxoscope::solve::clocks {

/// What a word is to the grammar. Each kind is a bit, so that a set of kinds is a Kinds.
enum Kind : uint64_t {
  kName = 1ULL << 0,   ///< A word that can only be a name: a, e12, P1.
  kWord = 1ULL << 1,   ///< Any other word outside the vocabulary.
  kOther = 1ULL << 2,  ///< A word or a mark that no phrase allows.
  kNumber = 1ULL << 3,
  kVector = 1ULL << 4,
  // The vocabulary in clock_statements.cpp lists the words of these.
  kSend = 1ULL << 5,
  kReceive = 1ULL << 6,
  kLocal = 1ULL << 7,
  kEventNoun = 1ULL << 8,
  kMessagesNoun = 1ULL << 9,
  kHas = 1ULL << 10,
  kTo = 1ULL << 11,
  kFrom = 1ULL << 12,
  kAt = 1ULL << 13,
  kAll = 1ULL << 14,
  kAfter = 1ULL << 15,
  kArrow = 1ULL << 16,
  kBackArrow = 1ULL << 17,
  kStart = 1ULL << 18,
  kIncrement = 1ULL << 19,
  kCompare = 1ULL << 20,
  kCut = 1ULL << 21,
  kAsk = 1ULL << 22,
  kTruth = 1ULL << 23,
  kCondition = 1ULL << 24,
  kSeparator = 1ULL << 25,
  kOpen = 1ULL << 26,
  kClose = 1ULL << 27,
  kColon = 1ULL << 28,
  kEquals = 1ULL << 29,
  kFiller = 1ULL << 30,  ///< A statement leaves these out.
  // A name gets one of these once the events are known.
  kEvent = 1ULL << 31,
  kProcess = 1ULL << 32,
  kMessage = 1ULL << 33,
  kEnd = 1ULL << 34,  ///< Any position outside the statement.
};
using Kinds = uint64_t;
inline constexpr Kinds kAnyName = kName | kWord;
inline constexpr Kinds kVerb = kSend | kReceive | kLocal;
inline constexpr Kinds kAnyArrow = kArrow | kBackArrow;
inline constexpr Kinds kAssignment = kColon | kEquals;

struct Word {
  Kind kind = kOther;
  std::string text = {};
  std::vector<uint32_t> numbers = {};  ///< The value of a number or a vector.
};

/// A line or a sentence, without its enumerator and without fillers such as "the".
struct Statement {
  uint32_t line = 0;
  std::string text = {};  ///< As typed, for error messages.
  std::vector<Word> words = {};
  std::string dropped_name = {};    ///< A filler that stands among names, where it could be one.
  uint32_t part = 0;                ///< Counts the lines before it that have only a label, such as "(b)".
  bool is_question = false;         ///< It asks for something, so it states no fact.
  bool has_question_label = false;  ///< It follows "Question:" or "Exercise 2".
  bool has_enumerator = false;      ///< It follows "(b)" or "3.".
  bool mentions_order = false;      ///< The word "order" is a filler, except in a question about one.
  bool begins_with_order = false;

  [[nodiscard]] size_t size() const { return words.size(); }
  /// Returns the kind of the word at `at`.
  [[nodiscard]] Kind operator[](size_t at) const { return at < size() ? words[at].kind : kEnd; }
  [[nodiscard]] bool is(size_t at, Kinds kinds) const { return ((*this)[at] & kinds) != 0; }
  [[nodiscard]] bool ends_with(Kinds kinds) const { return is(size() - 1, kinds); }
  /// Returns the position of the first word from `first` on that has one of `kinds`, or else size().
  [[nodiscard]] size_t find(Kinds kinds, size_t first = 0) const;
  [[nodiscard]] bool has(Kinds kinds) const { return find(kinds) < size(); }
  /// Returns whether any word is among the lower-case `listed`.
  [[nodiscard]] bool mentions(std::string_view listed) const;
  /// Returns whether a word from `first` to just before `end`, such as "after" or ">", puts what follows it
  /// before what precedes it.
  [[nodiscard]] bool reverses_order(size_t first, size_t end) const;
  /// Returns whether the words from `first` on begin as `phrase` does. kEnd matches the statement's end.
  [[nodiscard]] bool matches(std::initializer_list<Kinds> phrase, size_t first = 0) const;
  void erase(size_t at) { words.erase(words.begin() + static_cast<std::ptrdiff_t>(at)); }
  /// Removes every word that has one of `kinds`.
  void drop(Kinds kinds);
};

Result<std::vector<Statement>> split_statements(std::string_view text,
                                                std::vector<notation::SkippedText>& skipped);
/// Returns `name`, in quotes if it would otherwise be read as a keyword, a number or prose.
std::string as_name(const std::string& name);

/// Returns whether `name` is `letter`, in either case, followed by a number.
bool is_numbered(std::string_view name, char letter);
/// Returns whether `name` looks like "m", "M2" or "msg2".
bool is_message_name(std::string_view name);
bool is_capitalized(std::string_view name);
/// Returns whether two names follow one scheme, as P1 and P2, A and B, or Alice and Bob do.
bool resemble(std::string_view a, std::string_view b);

}  // namespace paxoscope::solve::clocks
