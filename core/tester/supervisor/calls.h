// The table of the system calls at which a node stops, and the seccomp filter that is made from it.
#pragma once

#include <linux/filter.h>

#include <cstdint>
#include <vector>

#include "supervisor/node_state.h"

namespace paxoscope::testing::supervisor {

/// A handler does one of three things: it finishes the call, it starts a wait and runs again when that ends,
/// or it leaves the call to the kernel. The kernel must never get a call that would block.
using CallHandler = void (*)(NodeState& node, Thread& thread);

/// Limits a rule to some values of one argument. Other uses of the call do not stop the node.
struct CallCondition {
  enum class Test : uint8_t { always, equals, has_bits };
  Test test = Test::always;
  uint32_t argument = 0;
  uint32_t value = 0;
};

struct CallRule {
  long call = 0;
  CallHandler handler = nullptr;
  CallCondition condition = {};
};

using CallRules = std::vector<CallRule>;

/// Each of these is defined in the file of its name.
CallRules descriptor_calls();
CallRules futex_calls();
CallRules machine_calls();
CallRules poll_calls();
CallRules process_calls();
CallRules signal_calls();
CallRules time_calls();
CallRules timer_calls();

/// Fires the timers that are due.
void fire_timers(NodeState& node, Nanos now);
/// Returns what one of the thread's descriptors refers to.
FileKind file_kind(NodeState& node, Thread& thread, int descriptor);

/// Runs the handler of the thread's call, for `thread.attempt`.
void handle_call(NodeState& node, Thread& thread);

const std::vector<sock_filter>& seccomp_filter();

}  // namespace paxoscope::testing::supervisor
