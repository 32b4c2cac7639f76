#include "supervisor/virtual_time.h"

#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR
#include "base/text.h"
#include "supervisor/fatal_calls.h"
#include "supervisor/step_aborted.h"
#include "supervisor/virtual_runner.h"
#endif

namespace paxoscope::testing {

#if PAXOSCOPE_HAS_SUPERVISOR

Result<std::unique_ptr<NodeRunner>> make_virtual_runner(uint32_t servers, uint64_t seed) {
  auto runner = std::make_unique<supervisor::VirtualRunner>(servers, seed);
  if (!runner->usable()) return system_call_failure("create the timer that virtual time needs");
  return runner;
}

std::string check_virtual_time() {
  constexpr TimeUs kDeadlineUs = 1'000'000;
  if (const std::optional<std::string_view> call = supervisor::find_fatal_call())
    return supervisor::unavailable(concat("this system forbids ", *call, " (it kills a process that tries)"))
        .text;
  const auto runner = make_virtual_runner(1, 0);
  if (!runner) return runner.error().text;
  // The subshell tests that children are traced too.
  const NodeLaunch launch = {.arguments = {"/bin/sh", "-c", "(echo a); echo b"}, .directory = "/"};
  if (const Result<void> started = (*runner)->start(1, launch); !started) return started.error().text;

  std::string text;
  for (TimeUs now_us = 0; now_us < kDeadlineUs;) {
    std::vector<NodeOutput> outputs;
    const Result<TimeUs> reached = (*runner)->run_until(kDeadlineUs, outputs);
    if (!reached) return reached.error().text;
    now_us = *reached;
    for (const NodeOutput& output : outputs) text += output.standard_output;
  }
  if (text == "a\nb\n") return "";
  return "Virtual time cannot work here, because a traced shell did not run as it does on Linux.";
}

#else

std::string check_virtual_time() {
  return "Virtual time cannot work here, because it needs Linux on x86-64.";
}

Result<std::unique_ptr<NodeRunner>> make_virtual_runner(uint32_t /*servers*/, uint64_t /*seed*/) {
  return fail(check_virtual_time());
}

#endif

}  // namespace paxoscope::testing
