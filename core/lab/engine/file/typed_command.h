// Checks the command of a `propose` action that the user has just written. The simulator takes any text as a
// command, so links and saved work replay without this check.
#pragma once

#include <string_view>

#include "base/result.h"
#include "replica/protocol_info.h"

namespace paxoscope {

/// Fails if `command` has a comment, or looks like an operation on a key but does something else. With
/// `is_single_value`, the protocol decides one value, which may be any text without a comment.
Result<void> check_typed_command(std::string_view command, bool is_single_value);
inline Result<void> check_typed_command(std::string_view command, const ProtocolTraits& traits) {
  return check_typed_command(command, traits.decides_one_value);
}

}  // namespace paxoscope
