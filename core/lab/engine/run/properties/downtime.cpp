#include "engine/run/properties/downtime.h"

#include <algorithm>
#include <utility>

#include "replica/protocol_kind.h"
#include "world/connectivity.h"
#include "world/placement.h"
#include "world/world.h"

namespace paxoscope {
namespace {

/// Returns a generous bound on the time that an operation takes if no message is lost. The longest path is
/// that of a forwarded three-phase commit, and a follower may learn of a commit only with the next heartbeat.
TimeUs ordinary_latency_us(const World& world) {
  constexpr TimeUs kMaxHops = 8, kMaxWrites = 6;
  const WorldConfig& config = world.config();
  TimeUs link_us = 0, disk_us = 0, timeout_us = config.election_timeout_us;
  for (const World::Host& from : world.hosts()) {
    if (from.status != ServerStatus::up) continue;
    // A disk that has become slow is a fault, so waiting for it is downtime.
    if (from.disk.slow_us() == 0) disk_us = std::max(disk_us, world.disk_latency(from).max_us);
    timeout_us = std::max(timeout_us, settings_of(config, identity_of(from.id)).election_timeout_us);
    for (const World::Host& to : world.hosts())
      if (to.status == ServerStatus::up && link_works(world, from.id, to.id))
        link_us = std::max(link_us, world.link(from.id, to.id).latency.max_us);
  }
  return kMaxHops * link_us + kMaxWrites * disk_us + timeout_us + config.batch_wait_us;
}

bool is_able_to_serve(const World& world) {
  const Connectivity network(world, Flapping::cut);
  return world.kind().elects_leaders ? established_leader(world, network) != 0
                                     : network.possible_leaders() != 0;
}

}  // namespace

void DowntimeMeter::observe(const World& world, bool is_action, bool is_disturbed) {
  wait_until(world.now_us());
  if (is_disturbed && std::exchange(is_starting_, false))
    wait_us_ = serving_wait_us_ > allowed_us_ ? serving_wait_us_ : 0;
  read_history(world);
  const bool changes_faults = is_action || world.event() == 0;
  if (changes_faults) {
    ordinary_us_ = ordinary_latency_us(world);
    allowed_us_ = std::max(allowed_us_, ordinary_us_);
  }
  if (changes_epochs(world) || changes_faults) can_serve_ = is_able_to_serve(world);
}

TimeUs DowntimeMeter::downtime_us(TimeUs until_us) const {
  const bool waits = open_ > 0 && until_us > clock_us_;
  const TimeUs wait_us = wait_us_ + (waits ? until_us - clock_us_ : 0);
  // Until the first answer, only a wait that is far longer than an election is more than the start-up.
  constexpr TimeUs kStartUpFactor = 10;
  // But once the cluster can serve, the start-up is over for the operations that wait.
  const TimeUs served_us = serving_wait_us_ + (waits && can_serve_ ? until_us - clock_us_ : 0);
  if (is_starting_ && served_us > allowed_us_ && wait_us <= kStartUpFactor * allowed_us_) return served_us;
  const bool is_outage = is_starting_ ? wait_us > kStartUpFactor * allowed_us_
                                      : was_unable_ || (waits && !can_serve_) || wait_us > allowed_us_;
  return std::max(longest_us_, is_outage ? wait_us : 0);
}

void DowntimeMeter::wait_until(TimeUs time_us) {
  if (open_ > 0 && time_us > clock_us_) {
    wait_us_ += time_us - clock_us_;
    if (is_starting_ && can_serve_) serving_wait_us_ += time_us - clock_us_;
    was_unable_ |= !can_serve_ && !is_starting_;
  }
  clock_us_ = time_us;
}

void DowntimeMeter::read_history(const World& world) {
  const History& history = world.history();
  while (history_read_ < history.length()) {
    const HistoryEvent& event = history.at(++history_read_);
    if (event.kind == HistoryEventKind::invoked) ++open_;
    if (event.ends() && open_ > 0) --open_;
    if (event.kind != HistoryEventKind::ok) continue;
    ++completed_;
    if (!std::exchange(is_starting_, false))
      longest_us_ = downtime_us(clock_us_);
    else if (serving_wait_us_ > allowed_us_)
      longest_us_ = serving_wait_us_;
    wait_us_ = 0;
    was_unable_ = false;
    allowed_us_ = ordinary_us_;
  }
  // A full history no longer records responses, so its open operations may well have completed.
  if (history.full()) open_ = 0;
}

bool DowntimeMeter::changes_epochs(const World& world) {
  const World::Host* host = world.host(world.touched());
  if (host == nullptr) return false;
  const Epochs now{host->facts.promised, host->facts.leads};
  return std::exchange(epochs_[identity_of(host->id)], now) != now;
}

}  // namespace paxoscope
