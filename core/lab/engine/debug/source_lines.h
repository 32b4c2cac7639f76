// Leads from an event to the C++ that it ran. Only native builds know where their hooks stand.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "engine/run/run_types.h"

namespace paxoscope {

/// One hook that an event has reached.
struct SourceLine {
  /// The place to read: that of `condition`, or else the hook's. It is relative to the checkout, if it lies
  /// in core/.
  std::string file;
  int line = 0;
  std::string hook_file;  ///< The call that has reached the hook, at which a debugger stops.
  int hook_line = 0;
  /// The C++ statement that decides a condition or tests a switch. Empty for other lines, and if the source
  /// does not tell.
  std::string condition = {};
  std::string rule = {};    ///< Empty if its line of pseudo-code names none.
  std::string code = {};    ///< That line's text.
  std::string values = {};  ///< What it read or wrote, and the result of a condition.
};

/// Runs the current event again on a copy, and returns its hooks in order. `at_hook` gets the position of
/// each, while its handler is on the stack.
std::vector<SourceLine> source_lines(const Run& run, const std::function<void(size_t)>& at_hook = {});

}  // namespace paxoscope
