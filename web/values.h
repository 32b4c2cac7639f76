// Simulation values as plain JavaScript objects. Names are camelCase, times are microseconds as numbers, hashes and
// seeds are strings (64 bits do not fit a number).
#pragma once

#include <emscripten/val.h>

#include <string>
#include <vector>

#include "engine/run/run_types.h"
#include "view/line_recorder.h"

namespace paxoscope::web {

/// Returns an array with `convert(item)` for each item.
template <class Range, class Convert>
emscripten::val list(const Range& range, Convert convert) {
  emscripten::val result = emscripten::val::array();
  unsigned at = 0;
  for (const auto& item : range) result.set(at++, convert(item));
  return result;
}

/// Use this instead of val::array(strings), whose thread-local storage Emscripten 3.1.6 cannot link.
inline emscripten::val list(const std::vector<std::string>& strings) {
  return list(strings, [](const std::string& one) { return one; });
}

emscripten::val to_value(const Observation& observation);
emscripten::val to_value(const std::vector<PendingItem>& pending);
emscripten::val to_value(const std::vector<Violation>& violations);
emscripten::val to_value(const std::vector<LessonStep>& lesson);
emscripten::val to_value(const PseudoCode& code);
/// `lines` must have been located in `code`.
emscripten::val to_value(const std::vector<ExecutedLine>& lines, const PseudoCode& code);
/// With the keys that `paxoscope run --json` prints.
emscripten::val to_value(const RunSummary& summary);

/// {error: sentence}
emscripten::val error_value(const std::string& sentence);

}  // namespace paxoscope::web
