// Finds the system calls for which a seccomp policy would kill the supervisor, instead of failing the call.
#pragma once

#include <optional>
#include <string_view>

namespace paxoscope::testing::supervisor {

/// Tries each call that only virtual time needs in a child process, with arguments that make it do nothing.
/// Returns the name of the first one that kills the child.
std::optional<std::string_view> find_fatal_call();

}  // namespace paxoscope::testing::supervisor
