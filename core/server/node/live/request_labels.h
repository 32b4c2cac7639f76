// Labels the key-value store's commands and log entries for a trace.
#pragma once

#include <string>
#include <string_view>

#include "node/store/resp.h"

namespace paxoscope::native {

/// Returns whether the command is a SET without options.
bool is_plain_set(resp::Words words);
/// Shows the command's name and its first argument, which is a key or a session.
std::string label_of_command(resp::Words words);
/// Returns a short label, such as "x=1", for an encoded Request.
std::string label_of_request(std::string_view entry);

}  // namespace paxoscope::native
