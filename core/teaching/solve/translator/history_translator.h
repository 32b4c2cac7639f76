// The stages that translate a typed history.
#pragma once

#include "solve/translator/history_notation.h"

namespace paxoscope::solve::history {

/// Returns the operations in the order of the text, for plain_lines() to write.
Result<History> translate_history(std::string_view text);

/// A part of a line that is not a list of operations.
struct Remark {
  const notation::Line* line = nullptr;
  size_t first = 0;
  size_t last = 0;
};

/// Returns whether the tokens explain a notation, so that their operations are only examples.
bool is_legend(const Remark& remark);
/// Numbers the variables, and sets their initial values. Refuses an operation whose variable or value is in
/// doubt, and a remark that may hold an operation.
Result<void> resolve_values(const std::vector<Remark>& remarks, History& history);
/// Says why the tokens from `at` on are not an operation.
tl::unexpected<Error> refuse_phrase(const notation::Line& line, size_t at);

}  // namespace paxoscope::solve::history
