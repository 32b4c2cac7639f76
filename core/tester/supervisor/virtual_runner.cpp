#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/rng.h"
#include "supervisor/virtual_runner.h"

namespace paxoscope::testing::supervisor {
namespace {

/// A server keeps its clocks when it restarts, and gets new process IDs and a new random stream.
NodeSeed derive_node_seed(uint64_t seed, ServerId server, uint64_t starts) {
  // The date is in the past, so that a build tool never takes its cache for too old and deletes it.
  constexpr Nanos kEpoch = 1'700'000'000 * kSecond;
  // Clocks differ by whole milliseconds, so that nodes that seed a generator from them do not act in step.
  // The skew stays as small as that of synchronized machines.
  constexpr Nanos kSkewPerServer = 3 * kMillisecond;
  constexpr TaskId kIdsPerServer = 100'000;

  Rng run(seed);
  const Nanos date = kEpoch + run.between(0, 1'000'000 * kSecond);
  Rng machine(run.next() + server);
  NodeSeed derived;
  derived.clock_offsets.realtime = date + server * kSkewPerServer + machine.between(0, kSkewPerServer / 2);
  derived.clock_offsets.monotonic = machine.between(1000 * kSecond, 100'000 * kSecond);
  Rng start(machine.next() + starts);
  derived.first_id =
      kOutsideTask + static_cast<TaskId>(server * kIdsPerServer + start.below(kIdsPerServer / 2));
  derived.random = start.next();
  return derived;
}

}  // namespace

Result<void> VirtualRunner::start(ServerId server, const NodeLaunch& launch) {
  Slot& place = slot(server);
  PAXO_ASSERT(place.node == nullptr);
  if (auto running = check_not_stopped(); !running) return running;
  Result<NodeStreams> streams = NodeStreams::open();
  if (!streams) return tl::unexpected(streams.error());
  auto node =
      std::make_unique<VirtualNode>(derive_node_seed(seed_, server, place.starts++), std::move(*streams));
  if (auto started = node->start(launch); !started) return started;
  place.node = std::move(node);
  return {};
}

void VirtualRunner::write(ServerId server, std::string_view bytes) {
  if (const auto& node = slot(server).node) node->write(bytes);
}

size_t VirtualRunner::backlog(ServerId server) const {
  const auto& node = slots_.at(server - 1).node;
  return node ? node->backlog() : 0;
}

std::string VirtualRunner::inexact_reason() const {
  if (!started_by_go_) return "";
  return "The node starts through the go command, whose timing varies from run to run. Build the program "
         "first with 'go build', and test the executable.";
}

Nanos VirtualRunner::next_step() const {
  Nanos next = kNever;
  for (const Slot& place : slots_)
    if (place.node) next = std::min(next, place.node->next_step());
  return next;
}

Result<TimeUs> VirtualRunner::run_until(TimeUs deadline_us, std::vector<NodeOutput>& outputs) {
  deadline_us = std::max(deadline_us, now_us_);
  std::optional<TickTimer::Scope> ticks;
  for (const size_t reported = outputs.size(); outputs.size() == reported;) {
    if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
    const Nanos next = next_step();
    const TimeUs next_us = next == kNever ? 0 : static_cast<TimeUs>((next + kMicrosecond - 1) / kMicrosecond);
    if (next == kNever || next_us > deadline_us) return now_us_ = deadline_us;
    now_us_ = std::max(now_us_, next_us);
    const Nanos now = static_cast<Nanos>(now_us_) * kMicrosecond;

    if (!ticks) ticks.emplace();
    for (ServerId server = 1; server <= slots_.size(); ++server) {
      std::unique_ptr<VirtualNode>& node = slot(server).node;
      if (!node || node->next_step() > now) continue;
      NodeOutput output = {.server = server};
      const Result<void> ran = node->run(now, output);
      started_by_go_ |= node->started_by_go();
      if (!ran || output.end) node.reset();
      if (!ran) return tl::unexpected(ran.error());
      if (output.end || !output.standard_output.empty() || !output.standard_error.empty())
        outputs.push_back(std::move(output));
    }
  }
  return now_us_;
}

}  // namespace paxoscope::testing::supervisor

#endif
