#include "base/assert.h"

#include <cstdio>
#include <cstdlib>
#include <utility>

#include "base/assertion_hook.h"

namespace paxoscope::detail {

namespace {
thread_local AssertionHook assertion_hook = nullptr;
}

AssertionHook set_assertion_hook(AssertionHook hook) { return std::exchange(assertion_hook, hook); }

void assertion_failed(const char* condition, const char* file, int line) {
  if (assertion_hook != nullptr) assertion_hook(condition, file, line);
  std::fprintf(stderr, "%s:%d: assertion failed: %s\n", file, line, condition);
  std::abort();
}

}  // namespace paxoscope::detail
