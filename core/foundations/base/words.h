// Small helpers for reading the one-line grammars of scenario files.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope {

/// Splits at spaces and tabs.
std::vector<std::string_view> split_words(std::string_view text);
/// Returns the text before the first `separator`, or all of it, and removes it and the separator from `text`.
std::string_view take_until(std::string_view& text, char separator);
/// Skips leading `separators`, then removes the text before the next one from `text` and returns it.
std::string_view take_field(std::string_view& text, std::string_view separators);
/// Removes `prefix` from `text`. Returns false, and changes nothing, if `text` does not begin with it.
bool take_prefix(std::string_view& text, std::string_view prefix);
/// Splits at each `separator`. Parts may be empty, but a final separator does not begin another one.
std::vector<std::string> split_at(std::string_view text, char separator);
/// Returns `text` without its leading and trailing spaces. Tabs stay.
std::string_view trim_spaces(std::string_view text);
/// Returns `text` without its leading and trailing spaces and tabs.
std::string_view trim_blanks(std::string_view text);

/// A line's words, taken one after the other.
class WordReader {
 public:
  explicit WordReader(std::string_view text) : words_(split_words(text)) {}
  bool done() const { return next_ == words_.size(); }
  /// The word after so many others; "" behind the last.
  std::string_view peek(size_t ahead = 0) const { return next_ + ahead < words_.size() ? words_[next_ + ahead] : std::string_view(); }
  std::string_view take() { return done() ? std::string_view() : words_[next_++]; }
  /// Takes all of these words if they come next; else none.
  bool take(std::string_view expected);
  /// The one that was taken last.
  std::string_view last() const { return words_[next_ - 1]; }
  /// Those that are left, with a blank between.
  std::string rest() const;

 private:
  std::vector<std::string_view> words_;
  size_t next_ = 0;
};

/// Puts a value into its place, or hands on why there is none.
template <class T, class Place>
Result<void> put(const Result<T>& value, Place& place) {
  if (!value) return tl::unexpected<Error>(value.error());
  place = *value;
  return {};
}

/// Returns the integer that all of `text` spells, or nothing if it is malformed or does not fit into `Integer`.
template <class Integer>
std::optional<Integer> parse_integer(std::string_view text, int base = 10) {
  Integer value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}
/// A decimal number without sign, at most `max`.
std::optional<uint64_t> read_number(std::string_view text, uint64_t max);
/// Returns the number of single-letter insertions, deletions and substitutions that turn `a` into `b`.
size_t edit_distance(std::string_view a, std::string_view b);
/// The candidate most like `word`, or "" when none is close.
std::string_view nearest(std::string_view word, const std::vector<std::string_view>& candidates);

}  // namespace paxoscope
