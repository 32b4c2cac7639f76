#include "swarm/echo_watch.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope {

namespace {

/// A broadcast is wide but shallow, and a log repair is deep but narrow. Only a storm is both.
constexpr uint32_t kDeepEcho = 16, kMaxDeepWidth = 200;
constexpr uint32_t kMaxEchoDepth = 64;

/// Repairing a log may take one round trip for each entry.
uint64_t repair_depth(const World& world) {
  LogIndex longest = 0;
  for (const World::Host& host : world.hosts()) longest = std::max(longest, host.storage().facts().length);
  return 2 * longest;
}

}  // namespace

std::optional<std::string> EchoWatch::after_event(const World& world, uint64_t sent_event) {
  echoes_.resize(world.event() + 1);
  const bool has_progressed = record_progress(world);
  Echo& echo = echoes_.back();
  if (sent_event == 0 || has_progressed) {
    echo = {static_cast<uint32_t>(world.event()), 0};
    return std::nullopt;
  }
  echo = {echoes_[sent_event].origin, echoes_[sent_event].depth + 1};
  if (echo.depth < kDeepEcho) return std::nullopt;
  if (++widths_[{echo.origin, echo.depth}] > kMaxDeepWidth)
    return concat("traffic keeps growing without new requests: ", echo.depth, " replies after event ",
                  echo.origin, ", over ", kMaxDeepWidth, " messages answer each other");
  if (echo.depth > kMaxEchoDepth && echo.depth > kMaxEchoDepth + repair_depth(world))
    return concat("traffic continues without new requests: messages have answered each other ", echo.depth,
                  " times since event ", echo.origin, ", and no server has made progress");
  return std::nullopt;
}

bool EchoWatch::record_progress(const World& world) {
  const World::Host* host = world.host(world.touched());
  if (host == nullptr) return false;
  const Progress now{host->facts.promised, host->facts.decided, host->facts.length, host->facts.waiting};
  return std::exchange(progress_[host->id], now) != now;
}

}  // namespace paxoscope
