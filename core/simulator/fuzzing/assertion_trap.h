// Turns a failed assertion into a result, so that its run can be reported, minimized and traced.
#pragma once

#include <functional>
#include <optional>
#include <string>

namespace paxoscope {

/// Runs `body`, and returns "file:line: condition" if an assertion in it fails. The library is built without
/// exceptions, so the local variables of `body` are then leaked. What it was changing may only be destroyed.
std::optional<std::string> trap_assertion(const std::function<void()>& body);

}  // namespace paxoscope
