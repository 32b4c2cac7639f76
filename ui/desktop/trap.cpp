#include "ui/desktop/trap.h"

#include <csignal>
#include <cstdio>

namespace paxoscope::ui {

void trap_into_debugger(const std::string& reason) {
  std::fprintf(stderr, "paxoscope-desktop: %s\n", reason.c_str());
  // A debugger sees a signal before its handler does. Without one, the handler keeps SIGTRAP from being
  // fatal.
  const auto previous = std::signal(SIGTRAP, [](int) {});
  std::raise(SIGTRAP);
  std::signal(SIGTRAP, previous);
}

}  // namespace paxoscope::ui
