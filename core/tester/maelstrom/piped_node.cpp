#include "maelstrom/piped_node.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "base/text.h"

namespace paxoscope::testing {
namespace {

constexpr uint64_t kMaxNodeResidentBytes = uint64_t{1} << 30;
// A node may poll without ever waiting, so processor time alone proves nothing. These limits apply to a node
// that also leaves its input unread, leaves it unanswered, or has not finished starting.
constexpr int64_t kMaxDeafMs = 2000, kMaxSilentMs = 5000, kMaxStartMs = 10'000;
// A node that a signal has stopped for longer than this no longer counts as starved: it may never continue.
constexpr TimeUs kMaxStoppedUs = 30'000'000;

/// Appends what a pipe holds, up to the limit for one call, and closes the pipe at its end.
void drain_pipe(Descriptor& pipe, std::string& bytes) {
  std::array<char, size_t{64} << 10> buffer;
  while (pipe.number() >= 0 && bytes.size() < kMaxNodeOutputBytes) {
    const ssize_t size = read(pipe.number(), buffer.data(), buffer.size());
    if (size > 0) bytes.append(buffer.data(), static_cast<size_t>(size));
    if (size == 0) pipe = Descriptor();
    if (size < 0 && errno != EINTR) return;
  }
}

}  // namespace

Result<std::unique_ptr<PipedNode>> PipedNode::start(const NodeLaunch& launch) {
  Result<Pipe> input = Pipe::open(), output = Pipe::open(), errors = Pipe::open();
  for (const Result<Pipe>* pipe : {&input, &output, &errors})
    if (!*pipe) return tl::unexpected(pipe->error());
  for (const Descriptor* ours : {&input->write_end, &output->read_end, &errors->read_end})
    fcntl(ours->number(), F_SETFL, O_NONBLOCK);
  auto group = ProcessGroup::start(
      launch.directory,
      {.arguments = launch.arguments,
       .environment = launch.environment,
       .descriptors = {input->read_end.number(), output->write_end.number(), errors->write_end.number()}});
  if (!group) return tl::unexpected(group.error());
  auto node = std::make_unique<PipedNode>();
  node->input_ = std::move(*input);
  node->output_ = std::move(output->read_end);
  node->errors_ = std::move(errors->read_end);
  node->group_ = std::move(*group);
  return node;
}

void PipedNode::write(std::string_view bytes) {
  queued_.append(bytes);
  input_bytes_ += bytes.size();
  has_input_since_output_ = true;
}

void PipedNode::flush() {
  if (queued_.empty()) return;
  const ssize_t size = ::write(input_.write_end.number(), queued_.data(), queued_.size());
  if (size > 0) queued_.erase(0, static_cast<size_t>(size));
}

size_t PipedNode::unread_bytes() const {
  int in_pipe = 0;
  ioctl(input_.read_end.number(), FIONREAD, &in_pipe);
  return queued_.size() + static_cast<size_t>(in_pipe);
}

void PipedNode::add_pipes(std::vector<pollfd>& pipes) const {
  pipes.push_back({queued_.empty() ? -1 : input_.write_end.number(), POLLOUT, 0});
  pipes.push_back({output_.number(), POLLIN, 0});
  pipes.push_back({errors_.number(), POLLIN, 0});
}

void PipedNode::read(NodeOutput& output) {
  // In this order, nothing is missing that the node wrote before its end, or before its last message.
  output.end = find_end();
  if (output.end) group_.reset();
  drain_pipe(output_, output.standard_output);
  drain_pipe(errors_, output.standard_error);
  if (output.standard_output.empty()) return;
  has_written_output_ = true;
  has_input_since_output_ = false;
  silent_ms_ = deaf_ms_ = 0;
}

std::optional<NodeEnd> PipedNode::find_end() {
  const std::optional<int> status = group_->leader().poll();
  if (!status) return exceeded_limit_;
  return WIFEXITED(*status) ? NodeEnd{NodeEnd::Kind::exit, WEXITSTATUS(*status)}
                            : NodeEnd{NodeEnd::Kind::signal, WTERMSIG(*status)};
}

PipedNode::Activity PipedNode::sample(TimeUs interval_us) {
  ProcessUsage total;
  const std::vector<pid_t> processes = process_tree(group_->leader().id());
  for (const pid_t id : processes) {
    const ProcessUsage usage = process_usage(id).value_or(ProcessUsage{});
    total.user_ms += usage.user_ms;
    total.system_ms += usage.system_ms;
    total.resident_bytes += usage.resident_bytes;
  }
  // The totals fall when a process ends.
  const int64_t user_ms = total.user_ms - usage_.user_ms;
  Activity activity{.processor_ms = std::max<int64_t>(0, user_ms + total.system_ms - usage_.system_ms),
                    .resident_bytes = total.resident_bytes};
  usage_ = total;
  sample_threads(processes, interval_us, activity);
  check_for_endless_loop(user_ms);
  if (total.resident_bytes > kMaxNodeResidentBytes)
    exceeded_limit_ = NodeEnd{.kind = NodeEnd::Kind::memory_limit, .text = "the limit is 1 GB"};
  return activity;
}

// The kernel counts a wait for a processor only when it ends, so a long one shows as a lack of progress.
void PipedNode::sample_threads(const std::vector<pid_t>& processes, TimeUs interval_us, Activity& activity) {
  const auto has_work = [](const ThreadUsage& thread) { return thread.ready || thread.in_disk_wait; };
  std::map<pid_t, ThreadUsage> earlier = std::exchange(threads_, {});
  const TimeUs stopped_before_us = std::exchange(stopped_us_, 0);
  for (const pid_t process : processes)
    for (const ThreadUsage& thread : thread_usages(process)) {
      if (thread.stopped) stopped_us_ = stopped_before_us + interval_us;
      if (thread.stopped && stopped_us_ > kMaxStoppedUs) continue;
      const ThreadUsage& before = earlier[thread.id];
      activity.delay_us += std::max<TimeUs>(0, thread.run_queue_delay_us - before.run_queue_delay_us);
      if (has_work(before) && has_work(thread) && thread.progress == before.progress) activity.starved = true;
      threads_[thread.id] = thread;
    }
}

// A helper process that has ended, such as a compiler, takes its time with it. The kernel's time does not
// count, because it depends on the machine's free memory.
void PipedNode::check_for_endless_loop(int64_t user_ms) {
  const size_t unread = unread_bytes();
  const bool deaf = had_unread_input_ && input_bytes_ - unread == consumed_bytes_;
  had_unread_input_ = unread != 0;
  consumed_bytes_ = input_bytes_ - unread;
  deaf_ms_ = deaf ? std::max<int64_t>(0, deaf_ms_ + user_ms) : 0;
  silent_ms_ = has_input_since_output_ ? std::max<int64_t>(0, silent_ms_ + user_ms) : 0;

  const auto limit = [this](int64_t used_ms, int64_t max_ms) {
    if (used_ms <= max_ms) return;
    exceeded_limit_ = NodeEnd{.kind = NodeEnd::Kind::endless_loop,
                              .text = concat("it was stopped after ", max_ms / 1000, " s of processor time")};
  };
  limit(silent_ms_, has_written_output_ ? kMaxSilentMs : kMaxStartMs);
  if (has_written_output_) limit(deaf_ms_, kMaxDeafMs);
}

}  // namespace paxoscope::testing
