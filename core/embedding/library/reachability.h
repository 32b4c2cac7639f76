// Tells whether the members of a proposed configuration are running. A stop-sign cannot be undone, so a
// configuration without a quorum of running members would end the log.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "base/result.h"
#include "base/text.h"
#include "base/types.h"
#include "storage/stop_sign.h"

namespace paxoscope::omnipaxos::detail {

/// A probe and its reply are a HeartbeatRequest and a HeartbeatReply of this configuration, which no server
/// runs. Every replica answers a probe, even a spare.
inline constexpr ConfigurationId kProbeConfiguration = 0;

/// Returns the IDs as "1, 2, 4".
inline std::string list_servers(ServerSet servers) {
  std::string text;
  for (const ServerId server : servers_in(servers)) text += concat(text.empty() ? "" : ", ", server);
  return text;
}

/// A server is reachable if any message from it has arrived in this period or in the previous one. A spare
/// sends nothing by itself, so the members of a refused configuration are probed once per period.
class Reachability {
 public:
  /// The servers in `presumed` count as reachable during the first period.
  Reachability(ServerId self, uint32_t period_ticks, ServerSet presumed)
      : self_(server_bit(self)), period_ticks_(period_ticks), heard_before_(presumed) {}

  void record_message(ServerId from) {
    if (from != 0 && from <= kMaxServerId) heard_ |= server_bit(from);
  }

  void tick(uint32_t ticks) {
    elapsed_ticks_ += ticks;
    if (elapsed_ticks_ < period_ticks_) return;
    elapsed_ticks_ = 0;
    heard_before_ = std::exchange(heard_, 0);
    due_ = probed_;
  }

  /// Fails unless enough of `members` are reachable to elect a leader and to decide. It then probes them
  /// until a later check succeeds, or until stop_probing().
  Result<void> check_quorum(ServerSet members, const ConfigurationOptions& options) {
    const uint32_t majority = count_of(members) / 2 + 1;
    const uint32_t quorum = std::max({majority, options.read_quorum, options.write_quorum});
    const ServerSet silent = members & ~(self_ | heard_ | heard_before_);
    if (count_of(members & ~silent) >= quorum) {
      stop_probing();
      return {};
    }
    const ServerSet others = members & ~self_;
    if (std::exchange(probed_, others) != others) due_ = others;
    return fail(concat("the new cluster needs ", quorum, " running members, but ",
                       count_of(silent) == 1 ? "server " : "servers ", list_servers(silent),
                       count_of(silent) == 1 ? " has" : " have",
                       " not answered; start each new server with Paxos::spare or Driver::start_spare, let "
                       "it exchange messages with this one, and propose the reconfiguration again"));
  }

  [[nodiscard]] bool is_probing() const { return probed_ != 0; }
  void stop_probing() { probed_ = due_ = 0; }
  /// Returns the servers that must be sent a probe now.
  ServerSet take_due_probes() { return std::exchange(due_, 0); }
  void forget_presumed() { heard_before_ = 0; }

 private:
  ServerSet self_;
  uint32_t period_ticks_;
  uint64_t elapsed_ticks_ = 0;
  ServerSet heard_ = 0;
  ServerSet heard_before_;
  ServerSet probed_ = 0;
  ServerSet due_ = 0;
};

}  // namespace paxoscope::omnipaxos::detail
