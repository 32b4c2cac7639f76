#include "node/platform/background_writer.h"

#include <poll.h>
#include <pthread.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <mutex>
#include <string_view>
#include <utility>

namespace paxoscope::native {

namespace {

uint64_t count_lines(std::string_view lines) {
  return static_cast<uint64_t>(std::ranges::count(lines, '\n'));
}

/// Returns the first lines that a pipe takes atomically, so that no other writer can split one of them. A
/// longer line is returned alone.
std::string_view first_atomic_lines(std::string_view lines) {
  size_t end = lines.rfind('\n', PIPE_BUF - 1);
  if (end == std::string_view::npos) end = std::min(lines.find('\n'), lines.size() - 1);
  return lines.substr(0, end + 1);
}

/// Waits for as long as it takes, even if another process has made the descriptor non-blocking.
bool write_or_wait(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written > 0) {
      bytes.remove_prefix(static_cast<size_t>(written));
    } else if (written < 0 && errno == EAGAIN) {
      pollfd writable{descriptor, POLLOUT, 0};
      ::poll(&writable, 1, -1);
    } else if (written == 0 || errno != EINTR) {
      return false;
    }
  }
  return true;
}

}  // namespace

struct BackgroundWriter::Queue {
  explicit Queue(Options given) : options(std::move(given)) {}

  void run() {
    const int descriptor = options.open();
    std::unique_lock lock(mutex);
    for (;;) {
      changed.wait(lock, [this] { return closed || !waiting.empty(); });
      if (closed) break;
      const std::string batch = std::move(waiting.front());
      waiting.pop_front();
      waiting_bytes -= batch.size();
      writing_bytes = batch.size();
      for (std::string_view rest = batch; !rest.empty() && !closed;) {
        const std::string_view lines = first_atomic_lines(rest);
        rest.remove_prefix(lines.size());
        write_unlocked(descriptor, lines, lock);
      }
    }
    if (descriptor >= 0) ::close(descriptor);
  }

  void write_unlocked(int descriptor, std::string_view lines, std::unique_lock<std::mutex>& lock) {
    const uint64_t missing = options.drop_notice ? dropped - reported : 0;
    lock.unlock();
    const bool has_reported = missing == 0 || write_or_wait(descriptor, options.drop_notice(missing));
    const bool has_written = has_reported && write_or_wait(descriptor, lines);
    lock.lock();
    if (has_reported) reported += missing;
    if (!has_written) dropped += count_lines(lines);
    writing_bytes -= lines.size();
    ++writes;
    changed.notify_all();
  }

  const Options options;
  std::mutex mutex;  ///< Guards the members below. It is never held during a write.
  std::condition_variable changed;
  std::deque<std::string> waiting;
  size_t waiting_bytes = 0;
  size_t writing_bytes = 0;  ///< What remains of the batch that the thread has taken.
  uint64_t writes = 0;
  uint64_t dropped = 0;
  uint64_t reported = 0;  ///< How many of the dropped lines a notice has covered.
  bool closed = false;
};

BackgroundWriter::BackgroundWriter(Options options) : queue_(std::make_shared<Queue>(std::move(options))) {
  // The thread inherits this mask. Its writes then raise neither SIGPIPE, which would end the process, nor
  // SIGTTOU, which would suspend a background job.
  sigset_t all, previous;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &previous);
  thread_ = std::thread([queue = queue_] { queue->run(); });
  ::pthread_sigmask(SIG_SETMASK, &previous, nullptr);
}

BackgroundWriter::~BackgroundWriter() {
  const bool is_idle = flush(queue_->options.exit_patience);
  {
    const std::lock_guard lock(queue_->mutex);
    queue_->closed = true;
    queue_->changed.notify_all();
    // A thread that has never written may still be waiting in `open`.
    if (!is_idle || queue_->writes == 0) thread_.detach();
  }
  if (thread_.joinable()) thread_.join();
}

void BackgroundWriter::write(std::string lines) {
  if (lines.empty()) return;
  Queue& queue = *queue_;
  const std::lock_guard lock(queue.mutex);
  queue.waiting_bytes += lines.size();
  queue.waiting.push_back(std::move(lines));
  while (queue.waiting_bytes > queue.options.max_queued_bytes && queue.waiting.size() > 1) {
    queue.waiting_bytes -= queue.waiting.front().size();
    queue.dropped += count_lines(queue.waiting.front());
    queue.waiting.pop_front();
  }
  queue.changed.notify_all();
}

bool BackgroundWriter::flush(std::chrono::milliseconds patience) {
  constexpr int kMaxPatiences = 5;
  Queue& queue = *queue_;
  const auto deadline = std::chrono::steady_clock::now() + kMaxPatiences * patience;
  std::unique_lock lock(queue.mutex);
  while (queue.waiting_bytes + queue.writing_bytes != 0) {
    const auto now = std::chrono::steady_clock::now();
    const uint64_t writes = queue.writes;
    if (now >= deadline || !queue.changed.wait_until(lock, std::min(deadline, now + patience),
                                                     [&] { return queue.writes != writes; }))
      return false;
  }
  return true;
}

size_t BackgroundWriter::queued_bytes() const {
  const std::lock_guard lock(queue_->mutex);
  return queue_->waiting_bytes + queue_->writing_bytes;
}

uint64_t BackgroundWriter::dropped_lines() const {
  const std::lock_guard lock(queue_->mutex);
  return queue_->dropped;
}

}  // namespace paxoscope::native
