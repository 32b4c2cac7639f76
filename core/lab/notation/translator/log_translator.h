// The last stage of translating logs: it writes each server's name, entries and state in the plain notation.
#pragma once

#include <set>

#include "notation/translator/log_draft.h"
#include "notation/translator/log_layout.h"
#include "notation/translator/log_reader.h"

namespace paxoscope::log_syntax {

struct LogTranslation {
  std::vector<std::string> lines = {};  ///< After an error, those that were translated before it.
  std::vector<Place> places = {};       ///< One for each line.
  std::optional<Finding> error = {};
  std::vector<Finding> doubts = {};
  std::string warning = {};
};

/// Removes the Word::id of each word of a remark from `understood`.
LogTranslation translate_logs(const Layout& layout, StateSubject subject, std::set<uint32_t>& understood);

}  // namespace paxoscope::log_syntax
