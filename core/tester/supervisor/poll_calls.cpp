// poll, select and epoll. Each is tried with a timeout of zero, at first and after every relevant event.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <vector>

#include "supervisor/calls.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr uint64_t kMaxPolledDescriptors = 1 << 16;
constexpr Events kAnyReadiness = kInputArrived | kDescriptorChanged | kSignalSent;
constexpr int64_t kFirstRestartCode = -512;  // The kernel's internal codes for an interrupted call.

/// The descriptors that one call waits for.
class PollSet {
 public:
  virtual ~PollSet() = default;
  /// Returns the call's result for a timeout of zero. If that is 0, the node's memory can still be probed
  /// again.
  virtual int64_t probe() = 0;
  /// Stores in the node's memory that no descriptor is ready.
  virtual void report_none() {}
  /// Returns the events that can change the result of the last probe.
  [[nodiscard]] virtual Events events() const = 0;
};

class PollArray final : public PollSet {
 public:
  PollArray(NodeState& node, Thread& thread) : node_(node), thread_(thread) {}

  int64_t probe() override {
    Tracee& tracee = thread_.tracee;
    const auto count = static_cast<uint32_t>(tracee.argument(1));
    if (count > kMaxPolledDescriptors) return -EINVAL;
    std::vector<pollfd> entries(count);
    if (!tracee.memory().read_bytes(tracee.argument(0), entries.data(), count * sizeof(pollfd)))
      return -EFAULT;
    int ready = 0;
    for (pollfd& entry : entries) {
      entry.revents = 0;
      if (entry.fd < 0) continue;
      const bool is_input = file_kind(node_, thread_, entry.fd) == FileKind::input;
      events_ |= is_input ? kInputArrived : kAnyReadiness;
      if (is_input && node_.streams.has_input()) entry.revents = entry.events & (POLLIN | POLLRDNORM);
      if (entry.revents != 0) ++ready;
    }
    if ((events_ & kDescriptorChanged) != 0) return tracee.execute(SYS_poll, {tracee.argument(0), count, 0});
    tracee.memory().write_bytes(tracee.argument(0), entries.data(), count * sizeof(pollfd));
    return ready;
  }
  [[nodiscard]] Events events() const override { return events_; }

 private:
  NodeState& node_;
  Thread& thread_;
  Events events_ = 0;
};

class SelectSets final : public PollSet {
 public:
  SelectSets(NodeState& node, Thread& thread)
      : node_(node),
        thread_(thread),
        count_(static_cast<size_t>(
            std::clamp<int64_t>(thread.tracee.int_argument(0), 0, kMaxPolledDescriptors))) {}

  int64_t probe() override {
    Tracee& tracee = thread_.tracee;
    std::array<Bits, 3> sets = {empty_set(), empty_set(), empty_set()};
    for (size_t set = 0; set < sets.size(); ++set)
      if (address(set) != 0 && !tracee.memory().read_bytes(address(set), sets[set].data(), bytes()))
        return -EFAULT;
    int inputs = 0;
    for (size_t descriptor = 0; descriptor < count_; ++descriptor) {
      const auto contains = [&](size_t set) {
        return (sets[set][descriptor / 64] >> descriptor % 64 & 1) != 0;
      };
      if (!contains(0) && !contains(1) && !contains(2)) continue;
      const bool is_input = file_kind(node_, thread_, static_cast<int>(descriptor)) == FileKind::input;
      events_ |= is_input ? kInputArrived : kAnyReadiness;
      if (is_input && contains(0)) ++inputs;
    }
    if ((events_ & kDescriptorChanged) == 0 && (inputs == 0 || !node_.streams.has_input())) return 0;

    const ScratchMemory zero = tracee.scratch(timeval{});
    const int64_t result =
        tracee.execute(SYS_select, {count_, address(0), address(1), address(2), zero.address()});
    if (result == 0)
      for (size_t set = 0; set < sets.size(); ++set) store(set, sets[set]);
    return result;
  }
  void report_none() override {
    for (size_t set = 0; set < 3; ++set) store(set, empty_set());
  }
  [[nodiscard]] Events events() const override { return events_; }

 private:
  using Bits = std::vector<uint64_t>;

  [[nodiscard]] Address address(size_t set) const { return thread_.tracee.argument(1 + set); }
  [[nodiscard]] size_t bytes() const { return (count_ + 63) / 64 * sizeof(uint64_t); }
  [[nodiscard]] Bits empty_set() const { return Bits(bytes() / sizeof(uint64_t)); }
  void store(size_t set, const Bits& bits) const {
    thread_.tracee.memory().write_bytes(address(set), bits.data(), bytes());
  }

  NodeState& node_;
  Thread& thread_;
  size_t count_;
  Events events_ = 0;
};

class EpollSet final : public PollSet {
 public:
  explicit EpollSet(Thread& thread) : thread_(thread) {}

  int64_t probe() override {
    Tracee& tracee = thread_.tracee;
    return tracee.execute(SYS_epoll_wait, {tracee.argument(0), tracee.argument(1), tracee.argument(2), 0});
  }
  [[nodiscard]] Events events() const override {
    return thread_.process->input_in_epoll ? kAnyReadiness : kDescriptorChanged | kSignalSent;
  }

 private:
  Thread& thread_;
};

/// `timeout` is kNever if there is none, and `mask` is the address of a signal set, or 0.
void wait_for_descriptors(NodeState& node, Thread& thread, PollSet&& set, Nanos timeout, Address mask) {
  Tracee& tracee = thread.tracee;
  if (thread.attempt == Attempt::signal) return tracee.execute_own_call();
  const int64_t result = thread.attempt == Attempt::timeout ? 0 : set.probe();
  if (result != 0 && result > kFirstRestartCode) return tracee.finish(result);

  if (thread.attempt == Attempt::retry) {
    thread.wait.events = set.events();
    return continue_wait(node, thread);
  }
  if (thread.attempt == Attempt::first && timeout != 0) {
    return start_wait(node, thread,
                      {.deadline = timeout == kNever ? kNever : node.clock.now() + timeout,
                       .events = set.events(),
                       .signal_mask = tracee.memory().read<SignalSet>(mask)});
  }
  set.report_none();
  tracee.finish(0);
  if (thread.attempt == Attempt::first && count_empty_poll(thread)) force_pause(node, thread, set.events());
}

/// Handles the calls whose timeout is a `Time` in memory, in which Linux leaves the time that remains.
template <class Time>
void wait_with_stored_timeout(NodeState& node, Thread& thread, PollSet&& set, Address address, Address mask,
                              Time (*convert)(Nanos)) {
  const TraceeMemory memory = thread.tracee.memory();
  const bool first = thread.attempt == Attempt::first;
  Nanos timeout = kNever;
  if (first && address != 0) {
    const auto time = memory.read<Time>(address);
    if (!time) return thread.tracee.finish(-EFAULT);
    timeout = to_nanos(*time);
  }
  wait_for_descriptors(node, thread, std::move(set), timeout, mask);
  if (!first && thread.state == Thread::State::running)
    memory.write(address, convert(time_left(node, thread)));
}

Nanos timeout_from_milliseconds(int milliseconds) {
  return milliseconds < 0 ? kNever : milliseconds * kMillisecond;
}

void on_poll(NodeState& node, Thread& thread) {
  const Nanos timeout = timeout_from_milliseconds(thread.tracee.int_argument(2));
  wait_for_descriptors(node, thread, PollArray(node, thread), timeout, 0);
}

void on_ppoll(NodeState& node, Thread& thread) {
  const Arguments arguments = thread.tracee.arguments();
  wait_with_stored_timeout(node, thread, PollArray(node, thread), arguments[2], arguments[3], to_timespec);
}

void on_select(NodeState& node, Thread& thread) {
  wait_with_stored_timeout(node, thread, SelectSets(node, thread), thread.tracee.argument(4), 0, to_timeval);
}

void on_pselect(NodeState& node, Thread& thread) {
  const Arguments arguments = thread.tracee.arguments();
  const Address mask = thread.tracee.memory().read<Address>(arguments[5]).value_or(0);
  wait_with_stored_timeout(node, thread, SelectSets(node, thread), arguments[4], mask, to_timespec);
}

void on_epoll_wait(NodeState& node, Thread& thread) {
  const Tracee& tracee = thread.tracee;
  wait_for_descriptors(node, thread, EpollSet(thread), timeout_from_milliseconds(tracee.int_argument(3)),
                       tracee.call() == SYS_epoll_pwait ? tracee.argument(4) : 0);
}

void on_epoll_ctl(NodeState& node, Thread& thread) {
  if (file_kind(node, thread, thread.tracee.int_argument(2)) == FileKind::input)
    thread.process->input_in_epoll = true;
  node.scheduler.post(kDescriptorChanged);
}

}  // namespace

CallRules poll_calls() {
  return {{SYS_poll, on_poll},          {SYS_ppoll, on_ppoll},           {SYS_select, on_select},
          {SYS_pselect6, on_pselect},   {SYS_epoll_wait, on_epoll_wait}, {SYS_epoll_pwait, on_epoll_wait},
          {SYS_epoll_ctl, on_epoll_ctl}};
}

}  // namespace paxoscope::testing::supervisor

#endif
