#include "reference/glossary.h"

#include <algorithm>

#include "base/words.h"

namespace paxoscope {

namespace {

/// `name` is one of these words.
bool among(std::string_view words, std::string_view name) {
  const auto all = split_words(words);
  return std::find(all.begin(), all.end(), name) != all.end();
}

bool speaks(std::string_view protocols, std::string_view protocol) {
  return protocols.empty() || among(protocols, protocol.substr(0, protocol.find('-')));
}

}  // namespace

const GlossaryTerm* explain(std::string_view word, std::string_view protocol) {
  for (const GlossaryTerm& term : glossary())
    if (speaks(term.protocols, protocol) && among(term.words, word)) return &term;
  return nullptr;
}

}  // namespace paxoscope
