#include "fuzzing/assertion_trap.h"

#include <csetjmp>
#include <string_view>
#include <utility>

#include "base/assertion_hook.h"
#include "base/text.h"

namespace paxoscope {

namespace {

struct TrappedAssertion {
  const char* condition = nullptr;
  std::string_view file;
  int line = 0;
};

thread_local std::jmp_buf* innermost_trap = nullptr;
thread_local TrappedAssertion trapped_assertion;

void jump_to_trap(const char* condition, const char* file, int line) {
  trapped_assertion = {condition, file, line};
  std::longjmp(*innermost_trap, 1);
}

/// Has no local variable that a jump could clobber.
bool runs_to_its_end(const std::function<void()>& body) {
  if (setjmp(*innermost_trap) != 0) return false;
  body();
  return true;
}

}  // namespace

std::optional<std::string> trap_assertion(const std::function<void()>& body) {
  std::jmp_buf trap;
  std::jmp_buf* const outer_trap = std::exchange(innermost_trap, &trap);
  const detail::AssertionHook outer_hook = detail::set_assertion_hook(jump_to_trap);
  const bool ended = runs_to_its_end(body);
  detail::set_assertion_hook(outer_hook);
  innermost_trap = outer_trap;
  if (ended) return std::nullopt;
  const std::string_view file = trapped_assertion.file;
  return concat(file.substr(file.rfind('/') + 1), ":", trapped_assertion.line, ": ",
                trapped_assertion.condition);
}

}  // namespace paxoscope
