// Leads from an event to the C++ that it ran. Only native builds know where their hooks stand.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/run/run_types.h"

namespace paxoscope {

/// One hook that an event has reached.
struct SourceLine {
  std::string file;  ///< Relative to the checkout, if it lies in core/.
  int line = 0;
  std::string rule = {};    ///< Empty if its line of pseudo-code names none.
  std::string code = {};    ///< That line's text.
  std::string values = {};  ///< What it read or wrote, and the result of a condition.
};

/// Runs the current event again on a copy, and returns its hooks in order. `at_hook` gets the position of
/// each, while its handler is on the stack.
std::vector<SourceLine> source_lines(const Run& run, const std::function<void(size_t)>& at_hook = {});

}  // namespace paxoscope
