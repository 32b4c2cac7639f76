// Splits text into the passages that the search quotes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/text_match.h"

namespace paxoscope::reference {

/// How well a passage serves as an excerpt, from best to worst.
enum class PassageKind : uint8_t {
  statement,  ///< It holds in general, and can be read by itself.
  example,    ///< It is about one run, or one line of a listing.
  label,      ///< It is a title, a question or a fragment, which is searched but not quoted.
};

/// A searchable piece of a document's text.
struct Passage {
  std::string text;
  NormalizedText normalized;
  size_t step_number = 0;  ///< For a lesson's caption, its step, counted from 1. Otherwise 0.
  PassageKind kind = PassageKind::statement;
};

/// Appends `marked` as one passage, without its bold and code markers.
void add_passage(std::vector<Passage>& passages, std::string_view marked,
                 PassageKind kind = PassageKind::statement, size_t step_number = 0);

/// Appends a passage for each sentence of `marked`. A sentence that refers back ("It then …") stays with the
/// one before it, so that no passage begins in mid-thought.
void add_sentences(std::vector<Passage>& passages, std::string_view marked, size_t step_number = 0);

/// Appends a passage for each point of a summary. One that refers back begins with the point before it.
void add_points(std::vector<Passage>& passages, const std::vector<std::string>& points);

/// Returns the passage to quote for a match in `passages[matched]`. For a label, that is the next passage of
/// the same step, or else the first one that is not a label.
const Passage& quoted_passage(const std::vector<Passage>& passages, size_t matched);

}  // namespace paxoscope::reference
