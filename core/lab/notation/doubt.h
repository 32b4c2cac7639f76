// Text that a reader has understood in one way, although its author may have meant another.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "notation/skipped_text.h"

namespace paxoscope::notation {

/// New input is refused for its first doubt. A link or saved work keeps its reading, and shows the doubt as a
/// warning.
struct Doubt {
  uint32_t line = 0;      ///< From 1.
  std::string text = {};  ///< Names the cause and shows the plain form. It has no full stop.
};

/// Adds a doubt for each skipped text that may state a fact, and so is more than a title or a question.
/// `names` are those of the servers or processes, and `advice` says how to type their facts.
void doubt_skipped_facts(std::span<const SkippedText> skipped, const std::vector<std::string>& names,
                         std::string_view advice, std::vector<Doubt>& doubts);

/// Returns the doubt with the lowest line. `doubts` must not be empty.
const Doubt& first_doubt(std::span<const Doubt> doubts);

}  // namespace paxoscope::notation
