// Decides whether "(1,1)" in an initial log is one entry, written as (index, term), or a list of two terms.
#pragma once

#include <span>
#include <string>

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

enum class PairReading : uint8_t {
  terms,
  presumed_terms,  ///< Nothing decides it. Saved scenarios may mean two terms, so they keep that meaning.
  entry,
  ambiguous,  ///< The text uses these brackets in both ways.
};

/// Returns whether `words` begin with an opening bracket and two whole numbers.
bool begins_with_two_numbers(std::span<const Word> words);

/// How a text uses each kind of bracket. A single pair is read as the rest of the text is.
class PairStyle {
 public:
  explicit PairStyle(std::span<const Row> lines);

  /// Returns the meaning of the start of `words`, which stands at `index` of its log. `follows_pair` says
  /// that the previous entry was a pair.
  [[nodiscard]] PairReading reading(std::span<const Word> words, size_t index, bool follows_pair) const;

 private:
  void learn_from(std::span<const Word> words);

  std::string pair_brackets_;  ///< The brackets that certainly hold an entry somewhere.
  std::string list_brackets_;  ///< Those that certainly hold a list of terms somewhere.
  bool has_indexes_ = false;   ///< Some entry has its index, in whichever form.
};

}  // namespace paxoscope::log_syntax
