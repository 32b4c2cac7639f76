// Lets a simulator take over when an assertion fails, so that it can report the run that led there.
#pragma once

namespace paxoscope::detail {

/// If the hook returns, the program prints the assertion and aborts as usual.
using AssertionHook = void (*)(const char* condition, const char* file, int line);

/// Sets the calling thread's hook, which may be null, and returns the previous one.
AssertionHook set_assertion_hook(AssertionHook hook);

}  // namespace paxoscope::detail
