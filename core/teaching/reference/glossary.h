// The glossary. It is the single source for the tooltips in lessons, the reference, the search and the
// manual.
#pragma once

#include <span>
#include <string_view>

namespace paxoscope {

struct GlossaryTerm {
  /// The lower-case words that lessons underline, separated by spaces. Empty for most terms.
  std::string_view words;
  /// The protocols in which `words` have this meaning, such as "raft vr". Empty means all of them.
  std::string_view protocols;
  std::string_view sentence;       ///< The definition, in one or two sentences of plain text.
  std::string_view term = {};      ///< The headword: "Election timeout".
  std::string_view synonyms = {};  ///< Other names for the same concept, separated by ", ".
};

/// Returns all terms of data/glossary.txt in alphabetical order; none until the page has fetched it.
std::span<const GlossaryTerm> glossary();
/// Returns the term that explains the lower-case `word` in a lesson about `protocol`, or null if there is
/// none.
const GlossaryTerm* explain(std::string_view word, std::string_view protocol);

}  // namespace paxoscope
