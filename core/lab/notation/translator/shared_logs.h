// Finds the servers that one log is given for, as in "A, B and C: 1 1", "S1-S3: 1" or "A and B are down".
#pragma once

#include "notation/translator/log_words.h"

namespace paxoscope::log_syntax {

struct SharedLog {
  std::vector<std::string> names = {};  ///< Empty unless there are several.
  size_t length = 0;                    ///< The number of their words.
};
SharedLog shared_log(std::span<const Word> words);

}  // namespace paxoscope::log_syntax
