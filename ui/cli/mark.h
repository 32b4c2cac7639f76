// `paxoscope mark`, which marks the hand-in codes of an assignment.
#pragma once

#include <string>
#include <vector>

namespace paxoscope::command {

struct MarkArguments {
  std::string assignment;          ///< Its link, or a file that holds the link.
  std::vector<std::string> paths;  ///< Files and directories; "-" is standard input.
  std::string class_list;          ///< A file, or empty.
  bool csv = false;
  bool json = false;
};
int mark_codes(const MarkArguments& arguments);

}  // namespace paxoscope::command
