#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "base/assert.h"
#include "supervisor/calls.h"
#include "supervisor/launcher.h"
#include "supervisor/lifecycle.h"
#include "supervisor/signals.h"
#include "supervisor/step_aborted.h"
#include "supervisor/tick_timer.h"
#include "supervisor/virtual_node.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

// Threads that keep waking each other form a busy loop together.
constexpr int kMaxSwitchesPerStep = 1000;

}  // namespace

VirtualNode::VirtualNode(const NodeSeed& seed, NodeStreams streams)
    : waiter_([this] { check_limits(); }), node_(seed, std::move(streams)) {}

VirtualNode::~VirtualNode() {
  const TickTimer::Scope ticks;
  kill_all_processes(node_);
}

Result<void> VirtualNode::start(const NodeLaunch& launch) {
  const TickTimer::Scope ticks;
  const Result<Tracee> tracee = launch_tracee(launch, node_.streams.node_ends(), waiter_);
  if (!tracee) return tl::unexpected(tracee.error());
  Thread& thread = node_.tasks.add_process(*tracee);
  try {
    if (const int64_t result = execute_program(node_, thread); result != 0) {
      errno = static_cast<int>(-result);
      return system_call_failure("start " + launch.arguments[0]);
    }
  } catch (const StepAborted& aborted) {
    if (!aborted.end) return tl::unexpected(aborted.end.error());
    return fail("Cannot start " + launch.arguments[0] + ": it was killed before its first instruction.");
  }
  node_.scheduler.yield(thread);
  return {};
}

void VirtualNode::write(std::string_view bytes) {
  node_.streams.queue_input(bytes);
  fill_input_pipe();
  plan_next_step();
}

Result<void> VirtualNode::run(Nanos now, NodeOutput& output) {
  PAXO_ASSERT(!end_ && next_step_ <= now);
  try {
    run_threads(now);
  } catch (const StepAborted& aborted) {
    if (!aborted.end) return tl::unexpected(aborted.end.error());
    end_ = *aborted.end;
  }
  node_.streams.take_output(output);
  output.end = end_;
  plan_next_step();
  return {};
}

void VirtualNode::run_threads(Nanos now) {
  Scheduler& scheduler = node_.scheduler;
  node_.clock.advance_to(now);
  fire_timers(node_, now);
  scheduler.wake_for_events();
  scheduler.wake_expired(now);

  for (int switches = 0;; ++switches) {
    for (const TaskId id : std::exchange(node_.killed, {})) {
      if (Process* process = node_.tasks.find_process(id)) {
        kill(process->real_id, SIGKILL);
        handle_process_end(*process, SIGKILL);
      }
    }
    if (end_ || node_.streams.full()) return;
    if (switches == kMaxSwitchesPerStep) {
      paused_until_ = node_.clock.now() + kForcedPause;
      break;
    }
    scheduler.wake_signaled(is_interrupted);
    if (Thread* thread = scheduler.next()) {
      run_thread(*thread);
      continue;
    }
    fill_input_pipe();
    if (!scheduler.wake_for_events()) break;
  }
  limits_.end_step();
}

void VirtualNode::run_thread(Thread& thread) {
  node_.clock.allow_readings(reading_allowance(node_, thread));
  for (;;) {
    if (thread.attempt) {
      handle_call(node_, thread);
      if (thread.state != Thread::State::running) {
        // Only a write that has filled its buffer is ready to run and still unfinished.
        const bool unfinished = thread.state == Thread::State::ready && !thread.tracee.finished();
        thread.attempt = unfinished ? std::optional(Attempt::retry) : std::nullopt;
        return;
      }
      thread.attempt.reset();
      if (node_.streams.full()) return node_.scheduler.yield_but_stay_first(thread);
    }

    const Stop stop = thread.tracee.resume();
    switch (stop.kind) {
      case Stop::Kind::call:
        thread.attempt = Attempt::first;
        thread.bytes_written = 0;
        break;
      case Stop::Kind::signal:
        receive_signal(node_, thread);
        break;
      case Stop::Kind::exiting:
        return handle_exit(thread);
      default:
        abort_as_killed();
    }
  }
}

void VirtualNode::handle_exit(Thread& thread) {
  const int status = thread.tracee.event_message();
  const bool only_this_thread = WIFEXITED(status) && thread.tracee.registers().orig_rax == SYS_exit;
  if (only_this_thread && thread.process->threads.size() > 1)
    end_thread(node_, thread);
  else
    handle_process_end(*thread.process, status);
}

void VirtualNode::handle_process_end(Process& process, int status) {
  if (node_.tasks.is_root(process)) {
    end_ = WIFEXITED(status) ? NodeEnd{NodeEnd::Kind::exit, WEXITSTATUS(status)}
                             : NodeEnd{NodeEnd::Kind::signal, WTERMSIG(status)};
  }
  end_process(node_, process);
}

void VirtualNode::fill_input_pipe() {
  if (node_.streams.fill_input_pipe()) node_.scheduler.post(kInputArrived);
}

void VirtualNode::plan_next_step() {
  next_step_ =
      std::max(std::min(node_.scheduler.next_deadline(), node_.timers.next_deadline()), paused_until_);
}

void VirtualNode::check_limits() {
  if (auto running = check_not_stopped(); !running) throw StepAborted{tl::unexpected(running.error())};
  StepLimits::Sample sample = {.processes = node_.tasks.processes().size(),
                               .starting = !node_.streams.has_answered()};
  for (const auto& [id, process] : node_.tasks.processes()) {
    const ProcessUsage usage =
        process_usage(process.real_id, /*with_children=*/true).value_or(ProcessUsage{});
    sample.usage.user_ms += usage.user_ms;
    sample.usage.system_ms += usage.system_ms;
    if (limits_.is_idle() && has_ready_thread(process.real_id)) sample.ready = true;
    // The child of a vfork() has no memory of its own.
    if (process.vfork_parent == 0) sample.usage.resident_bytes += usage.resident_bytes;
  }
  if (std::optional<NodeEnd> exceeded = limits_.check(sample)) throw StepAborted{std::move(*exceeded)};
}

}  // namespace paxoscope::testing::supervisor

#endif
