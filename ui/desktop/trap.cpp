#include "ui/desktop/trap.h"

#include <csignal>
#include <cstdio>

#include "base/text.h"
#include "engine/debug/source_lines.h"
#include "engine/run/run.h"

// paxoscope_gdb.py breaks at this function, sets the flag, and arranges a stop in the handler that called the
// hook.
extern "C" {
volatile int paxoscope_gdb_will_stop = 0;
[[gnu::noinline]] int paxoscope_request_stop() {
  return paxoscope_gdb_will_stop;
}
}

namespace paxoscope::ui {
namespace {

#ifdef __APPLE__
constexpr char kDebuggerCommand[] = "lldb -o run --";
#else
constexpr char kDebuggerCommand[] = "gdb -x ui/desktop/paxoscope_gdb.py -ex run --args";
#endif

/// Returns whether a debugger took the signal. Without one, the handler keeps it from being fatal.
bool raise_trap() {
  static volatile std::sig_atomic_t was_delivered = 0;
  was_delivered = 0;
  const auto previous = std::signal(SIGTRAP, [](int) { was_delivered = 1; });
  std::raise(SIGTRAP);
  std::signal(SIGTRAP, previous);
  return was_delivered == 0;
}

}  // namespace

void trap_into_debugger(const std::string& reason) {
  std::fprintf(stderr, "paxoscope-desktop: %s\n", reason.c_str());
  raise_trap();
}

Result<void> debug_event(const Run& run, size_t position) {
  const std::vector<SourceLine> lines = source_lines(run);
  if (position >= lines.size()) return fail(concat("No handler runs in event ", run.event(), "."));
  std::string listing = concat("Event ", run.event(), ": ", run.observe({}).event.title, "\n");
  for (const SourceLine& line : lines)
    listing += concat(&line == &lines[position] ? "=> " : "   ", line.hook_file, ":", line.hook_line, ": ",
                      line.code, "  ", line.values, "\n");
  std::fputs(listing.c_str(), stderr);
  bool has_debugger = false;
  source_lines(run, [&](size_t reached) {
    paxoscope_gdb_will_stop = 0;
    if (reached == position) has_debugger = paxoscope_request_stop() != 0 || raise_trap();
  });
  if (has_debugger) return {};
  return fail(concat("No debugger is attached. To continue under one, close this window and run `",
                     kDebuggerCommand, " build/debug/paxoscope-desktop --resume`"));
}

}  // namespace paxoscope::ui
