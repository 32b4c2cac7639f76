// Reading, writing, closing and locking descriptors.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>

#include "supervisor/calls.h"
#include "supervisor/lifecycle.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr long kCloseRangeCall = 436;

/// An iovec in the node.
struct RemoteBuffer {
  Address address = 0;
  uint64_t size = 0;
};

/// Returns the buffers of a read(), readv(), write() or writev().
std::optional<std::vector<RemoteBuffer>> call_buffers(const Tracee& tracee) {
  if (tracee.call() == SYS_read || tracee.call() == SYS_write)
    return std::vector<RemoteBuffer>{{tracee.argument(1), tracee.argument(2)}};
  if (tracee.argument(2) > IOV_MAX) return std::nullopt;
  std::vector<RemoteBuffer> buffers(tracee.argument(2));
  if (!tracee.memory().read_bytes(tracee.argument(1), buffers.data(), buffers.size() * sizeof(RemoteBuffer)))
    return std::nullopt;
  return buffers;
}

/// Runs a call on a pipe, socket or eventfd. A blocking one is tried without blocking until it succeeds.
void transfer(NodeState& node, Thread& thread, Events success_events) {
  Tracee& tracee = thread.tracee;
  const auto written = static_cast<int64_t>(thread.bytes_written);
  if (thread.attempt == Attempt::signal) {
    node.scheduler.post(success_events);
    return written > 0 ? tracee.finish(written) : tracee.execute_own_call();
  }
  const std::optional<int> flags = read_descriptor_flags(tracee.id(), tracee.int_argument(0));
  if (written == 0 && (!flags || (*flags & O_NONBLOCK) != 0)) return node.scheduler.post(success_events);

  Arguments arguments = tracee.arguments();
  const bool writes_everything = tracee.call() == SYS_write || tracee.call() == SYS_sendto;
  if (writes_everything) {
    arguments[1] += thread.bytes_written;
    arguments[2] -= thread.bytes_written;
  }
  const auto old_flags = static_cast<uint64_t>(flags.value_or(0));
  tracee.execute(SYS_fcntl, {arguments[0], F_SETFL, old_flags | O_NONBLOCK});
  const int64_t result = tracee.execute(tracee.call(), arguments);
  tracee.execute(SYS_fcntl, {arguments[0], F_SETFL, old_flags});

  if (result != -EAGAIN) {
    node.scheduler.post(success_events);
    if (result < 0) return tracee.finish(written > 0 ? written : result);
    if (!writes_everything || static_cast<uint64_t>(result) == arguments[2])
      return tracee.finish(written + result);
    thread.bytes_written += static_cast<uint64_t>(result);
  }
  start_wait(node, thread, {.events = kDescriptorChanged | kSignalSent});
}

void read_input(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  if (thread.attempt == Attempt::signal) return tracee.execute_own_call();
  if (tracee.argument(2) == 0 || node.streams.has_input()) {
    thread.empty_polls = 0;
  } else if (node.streams.input_blocks()) {
    start_wait(node, thread, {.events = kInputArrived});
  } else {
    tracee.finish(-EAGAIN);
    if (count_empty_poll(thread)) force_pause(node, thread, kInputArrived);
  }
}

void read_random(Thread& thread) {
  const auto buffers = call_buffers(thread.tracee);
  if (!buffers) return thread.tracee.finish(-EFAULT);
  uint64_t total = 0;
  for (const RemoteBuffer& buffer : *buffers) {
    const uint64_t size = std::min(buffer.size, kMaxRandomBytes - total);
    if (!write_random_bytes(thread, buffer.address, size)) return thread.tracee.finish(-EFAULT);
    total += size;
  }
  thread.tracee.finish(static_cast<int64_t>(total));
}

/// Copies the bytes to `stream`. When that is full, the call continues after the runner has emptied it.
void write_output(NodeState& node, Thread& thread, std::string& stream) {
  Tracee& tracee = thread.tracee;
  const auto buffers = call_buffers(tracee);
  if (!buffers) return tracee.finish(-EFAULT);
  uint64_t skip = thread.bytes_written;
  for (const RemoteBuffer& buffer : *buffers) {
    const uint64_t skipped = std::min(skip, buffer.size), start = stream.size();
    skip -= skipped;
    const uint64_t size = std::min<uint64_t>(buffer.size - skipped, kMaxNodeOutputBytes - start);
    stream.resize(start + size);
    if (!tracee.memory().read_bytes(buffer.address + skipped, stream.data() + start, size)) {
      stream.resize(start);
      return tracee.finish(thread.bytes_written > 0 ? static_cast<int64_t>(thread.bytes_written) : -EFAULT);
    }
    thread.bytes_written += size;
    if (skipped + size < buffer.size) return node.scheduler.yield_but_stay_first(thread);
  }
  tracee.finish(static_cast<int64_t>(thread.bytes_written));
}

void on_read(NodeState& node, Thread& thread) {
  switch (file_kind(node, thread, thread.tracee.int_argument(0))) {
    case FileKind::input:
      return read_input(node, thread);
    case FileKind::random:
      return read_random(thread);
    case FileKind::channel:
      return transfer(node, thread, kDescriptorChanged);
    case FileKind::counter:
      return transfer(node, thread, 0);
    default:
      return;
  }
}

void on_write(NodeState& node, Thread& thread) {
  const FileKind kind = file_kind(node, thread, thread.tracee.int_argument(0));
  if (kind == FileKind::output || kind == FileKind::error)
    write_output(node, thread, node.streams.buffer(kind));
  if (kind == FileKind::channel) transfer(node, thread, kDescriptorChanged);
  if (kind == FileKind::counter) node.scheduler.post(kDescriptorChanged);
}

/// `kFlags` is the index of the argument that holds the MSG_ flags.
template <size_t kFlags>
void on_socket_transfer(NodeState& node, Thread& thread) {
  if ((thread.tracee.int_argument(kFlags) & MSG_DONTWAIT) != 0)
    return node.scheduler.post(kDescriptorChanged);
  transfer(node, thread, kDescriptorChanged);
}

void on_accept(NodeState& node, Thread& thread) {
  transfer(node, thread, kDescriptorChanged);
}

void on_socket_change(NodeState& node, Thread& /*thread*/) {
  node.scheduler.post(kDescriptorChanged);
}

/// `kClosed` is the index of the argument whose descriptor the call closes.
template <size_t kClosed>
void on_close(NodeState& node, Thread& thread) {
  const int descriptor = thread.tracee.int_argument(kClosed);
  thread.process->file_kinds.erase(descriptor);
  node.timers.remove({thread.process->id, TimerKey::Kind::descriptor, descriptor});
  node.scheduler.post(kDescriptorChanged);
}

void on_close_range(NodeState& node, Thread& thread) {
  thread.process->file_kinds.clear();
  node.scheduler.post(kDescriptorChanged);
}

/// Java's BufferedReader.ready() polls in this way.
void on_count_readable_bytes(NodeState& node, Thread& thread) {
  Tracee& tracee = thread.tracee;
  if (file_kind(node, thread, tracee.int_argument(0)) != FileKind::input || node.streams.has_input()) return;
  tracee.finish(tracee.memory().write(tracee.argument(2), 0) ? 0 : -EFAULT);
  if (count_empty_poll(thread)) force_pause(node, thread, kInputArrived);
}

/// Build tools lock their caches. The holder may be another node, which must get to run, or a process outside
/// this run, which needs real time.
void try_file_lock(NodeState& node, Thread& thread, const Arguments& without_blocking) {
  Tracee& tracee = thread.tracee;
  if (thread.attempt == Attempt::signal) return tracee.finish(-EINTR);
  const int64_t result = tracee.execute(tracee.call(), without_blocking);
  if (result != -EAGAIN) return tracee.finish(result);
  usleep(kForcedPause / kMicrosecond);
  start_wait(node, thread, {.deadline = node.clock.now() + kForcedPause});
}

void on_flock(NodeState& node, Thread& thread) {
  const Arguments arguments = thread.tracee.arguments();
  if ((arguments[1] & (LOCK_NB | LOCK_UN)) == 0)
    try_file_lock(node, thread, {arguments[0], arguments[1] | LOCK_NB});
}

void on_record_lock(NodeState& node, Thread& thread) {
  try_file_lock(node, thread, {thread.tracee.argument(0), F_SETLK, thread.tracee.argument(2)});
}

}  // namespace

FileKind file_kind(NodeState& node, Thread& thread, int descriptor) {
  std::map<int, FileKind>& known = thread.process->file_kinds;
  if (const auto found = known.find(descriptor); found != known.end()) return found->second;
  struct stat file = {};
  if (stat(proc_path(thread.tracee.id(), "fd/" + std::to_string(descriptor)).c_str(), &file) != 0)
    return FileKind::plain;
  return known[descriptor] = node.streams.classify(file);
}

CallRules descriptor_calls() {
  using Test = CallCondition::Test;
  return {{SYS_read, on_read},
          {SYS_readv, on_read},
          {SYS_write, on_write},
          {SYS_writev, on_write},
          {SYS_recvfrom, on_socket_transfer<3>},
          {SYS_sendto, on_socket_transfer<3>},
          {SYS_recvmsg, on_socket_transfer<2>},
          {SYS_sendmsg, on_socket_transfer<2>},
          {SYS_accept, on_accept},
          {SYS_accept4, on_accept},
          {SYS_connect, on_socket_change},
          {SYS_shutdown, on_socket_change},
          {SYS_close, on_close<0>},
          {SYS_dup2, on_close<1>},
          {SYS_dup3, on_close<1>},
          {kCloseRangeCall, on_close_range},
          {SYS_ioctl, on_count_readable_bytes, {Test::equals, 1, FIONREAD}},
          {SYS_flock, on_flock},
          {SYS_fcntl, on_record_lock, {Test::equals, 1, F_SETLKW}}};
}

}  // namespace paxoscope::testing::supervisor

#endif
