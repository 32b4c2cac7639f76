#include "maelstrom/real_time_runner.h"

#include <sys/resource.h>

#include <algorithm>
#include <cerrno>
#include <mutex>
#include <utility>

#include "base/assert.h"

namespace paxoscope::testing {
namespace {

constexpr TimeUs kSampleIntervalUs = 200'000;
constexpr TimeUs kShortPollUs = 10'000;
// Shorter delays than these happen on any machine, and disturb no protocol.
constexpr TimeUs kHarmlessLatenessUs = 20'000;
constexpr TimeUs kHarmlessDelayPercent = 20;
constexpr TimeUs kMaxLagPercent = 99;  // A limit that leaves out the lag must still expire.
// A node that has not answered counts as starting until it has been idle for a while.
constexpr TimeUs kStartIdleUs = 1'000'000, kMaxStartUs = 120'000'000;
constexpr size_t kPipesPerNode = 3;

/// Each node takes four descriptors, and macOS allows only 256 by default.
void raise_descriptor_limit() {
  constexpr rlim_t kWanted = 10'240;
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= kWanted) return;
  limit.rlim_cur = std::min(kWanted, limit.rlim_max);
  setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace

RealTimeRunner::RealTimeRunner(uint32_t servers) : nodes_(servers + 1) {
  static std::once_flag raised;
  std::call_once(raised, raise_descriptor_limit);
}

Result<void> RealTimeRunner::start(ServerId server, const NodeLaunch& launch) {
  PAXO_ASSERT(nodes_[server] == nullptr);
  Result<std::unique_ptr<PipedNode>> node = PipedNode::start(launch);
  if (!node) return tl::unexpected(node.error());
  nodes_[server] = std::move(*node);
  return {};
}

void RealTimeRunner::kill(ServerId server) {
  nodes_[server].reset();
  killed_ |= server_bit(server);
}

void RealTimeRunner::write(ServerId server, std::string_view bytes) {
  if (nodes_[server] == nullptr) return;
  nodes_[server]->write(bytes);
  if (is_starting(server)) last_start_activity_us_ = machine_time_us();
}

size_t RealTimeRunner::backlog(ServerId server) const {
  return nodes_[server] != nullptr ? nodes_[server]->unread_bytes() : 0;
}

Result<TimeUs> RealTimeRunner::run_until(TimeUs deadline_us, std::vector<NodeOutput>& outputs) {
  deadline_us = std::max(deadline_us, now_us_);
  const size_t earlier_outputs = outputs.size();
  do {
    const TimeUs left_us = deadline_us == now_us_ ? 0
                           : clock_runs_          ? clock_origin_us_ + deadline_us - machine_time_us()
                                                  : kShortPollUs;
    if (auto waited = wait(std::min(left_us, sampled_us_ + kSampleIntervalUs - machine_time_us())); !waited)
      return tl::unexpected(waited.error());
    const bool samples = machine_time_us() >= sampled_us_ + kSampleIntervalUs;
    if (samples) sample();
    collect(samples, outputs);
    // An interrupt kills the nodes, which must not look like their own fault.
    if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
    if (deadline_us > now_us_) advance_clock(deadline_us);
  } while (outputs.size() == earlier_outputs && now_us_ < deadline_us);
  return now_us_;
}

TimeUs RealTimeRunner::machine_time_us() const {
  return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - created_)
      .count();
}

Result<void> RealTimeRunner::wait(TimeUs timeout_us) {
  pipes_.clear();
  for (const std::unique_ptr<PipedNode>& node : nodes_) {
    if (node == nullptr) continue;
    node->flush();
    node->add_pipes(pipes_);
    if (node->is_ending()) timeout_us = std::min(timeout_us, kShortPollUs);
  }
  const auto timeout_ms = static_cast<int>((std::max<TimeUs>(timeout_us, 0) + 999) / 1000);
  if (poll(pipes_.data(), static_cast<nfds_t>(pipes_.size()), timeout_ms) < 0 && errno != EINTR)
    return system_call_failure("wait for the nodes");
  return {};
}

void RealTimeRunner::collect(bool from_every_node, std::vector<NodeOutput>& outputs) {
  auto pipes = pipes_.begin();
  for (ServerId server = 1; server < nodes_.size(); ++server) {
    if (nodes_[server] == nullptr) continue;
    const bool ready =
        std::any_of(pipes, pipes + kPipesPerNode, [](const pollfd& p) { return p.revents != 0; });
    pipes += kPipesPerNode;
    if (!ready && !from_every_node && !nodes_[server]->is_ending()) continue;
    NodeOutput output{.server = server};
    nodes_[server]->read(output);
    if (output.end) kill(server);
    if (output.end || !output.standard_output.empty() || !output.standard_error.empty())
      outputs.push_back(std::move(output));
  }
}

void RealTimeRunner::sample() {
  const TimeUs interval_us = machine_time_us() - sampled_us_;
  sampled_us_ += interval_us;
  // While this thread waits, a node may be blocked on a full pipe, or lack the input that it should answer.
  const TimeUs earlier_delay_us = std::exchange(own_delay_us_, own_run_queue_delay_us());
  TimeUs worst_delay_us = std::min(own_delay_us_ - earlier_delay_us, interval_us);
  load_.resident_bytes = 0;
  for (ServerId server = 1; server < nodes_.size(); ++server) {
    if (nodes_[server] == nullptr) continue;
    const PipedNode::Activity activity = nodes_[server]->sample(interval_us);
    (clock_runs_ ? load_.running_ms : load_.start_ms) += activity.processor_ms;
    load_.resident_bytes += activity.resident_bytes;
    // The delays of several threads overlap, and a node that runs is not held up by its own threads.
    const TimeUs not_running_us = interval_us - activity.processor_ms * 1000;
    worst_delay_us = std::max(worst_delay_us,
                              std::min(activity.starved ? interval_us : activity.delay_us, not_running_us));
    const bool active = activity.processor_ms != 0 || activity.delay_us != 0 || activity.starved;
    if (active && is_starting(server)) last_start_activity_us_ = sampled_us_;
  }
  const TimeUs harmful_us = worst_delay_us > interval_us * kHarmlessDelayPercent / 100 ? worst_delay_us : 0;
  const TimeUs passed_us = now_us_ - std::exchange(clock_at_sample_us_, now_us_);
  lag_us_ += std::min(harmful_us + std::exchange(late_us_, 0), passed_us * kMaxLagPercent / 100);
}

bool RealTimeRunner::is_starting(ServerId server) const {
  return nodes_[server] != nullptr && !contains(killed_, server) && nodes_[server]->owes_first_reply();
}

void RealTimeRunner::advance_clock(TimeUs deadline_us) {
  bool pauses = false;
  if (sampled_us_ < std::min(last_start_activity_us_ + kStartIdleUs, kMaxStartUs))
    for (ServerId server = 1; server < nodes_.size(); ++server) pauses = pauses || is_starting(server);
  if (pauses) {
    clock_runs_ = false;
    return;
  }
  if (!clock_runs_) {
    sample();
    clock_runs_ = true;
    clock_origin_us_ = machine_time_us() - now_us_;
  }
  const TimeUs reached_us = machine_time_us() - clock_origin_us_;
  const TimeUs late_us = std::max<TimeUs>(0, reached_us - deadline_us - kHarmlessLatenessUs);
  clock_origin_us_ += late_us;
  late_us_ += late_us;
  now_us_ = std::clamp(reached_us, now_us_, deadline_us);
}

}  // namespace paxoscope::testing
