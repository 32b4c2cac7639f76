// paxoscope check-trace
#pragma once

#include <string>
#include <vector>

namespace paxoscope::command {

struct CheckTraceArguments {
  std::vector<std::string> files;  ///< The traces of one cluster; "-" is standard input.
  bool json = false;
};

/// Returns kNotHeld if the events prove that an invariant was violated, and kHeld otherwise.
int check_trace(const CheckTraceArguments& arguments);

}  // namespace paxoscope::command
