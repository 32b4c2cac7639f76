// Traces a timeout back to the message that did not arrive, and to the fault that stopped it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/run/simulation.h"
#include "world/connectivity.h"

namespace paxoscope {

/// Why a server gave up waiting for another.
struct TimeoutCause {
  enum class Kind : uint8_t {
    lost_message,
    late_message,  ///< It was still in flight.
    peer_stopped,  ///< The peer was down or paused, and so sent nothing.
    peer_cut_off,  ///< The peer could be heard, but had lost its quorum.
  };

  Kind kind = Kind::lost_message;
  ServerId server = 0;
  ServerId peer = 0;
  uint64_t message_id = 0;   ///< The message between the two that was lost or late.
  uint64_t fault_event = 0;  ///< The action that is to blame; 0 if none is, as with random loss.
};

/// Answers questions about a simulation's computed events by replaying some of them. It remembers the network
/// around each action, so it is valid for one Simulation::revision().
class FaultHistory {
 public:
  using Condition = std::function<bool(const Connectivity&)>;

  explicit FaultHistory(const Simulation& simulation) : simulation_(&simulation) {}

  /// Returns the last action after event `since` and up to `event` that made `works` false, or 0.
  uint64_t last_break(const Condition& works, uint64_t since, uint64_t event);
  /// Returns the action that made `works` false, if it has been false ever since, up to `event`; or else 0.
  uint64_t lasting_break(const Condition& works, uint64_t event);
  /// Returns nothing unless `event` is a timeout that changed whom its server follows or which epoch it is
  /// in, and a missing message or a fault accounts for that.
  std::optional<TimeoutCause> explain_timeout(uint64_t event);

 private:
  /// Returns the events of all actions up to `event`.
  std::span<const uint64_t> actions_until(uint64_t event);
  /// Returns the network before and after an action.
  const std::pair<Connectivity, Connectivity>& around(uint64_t action, Flapping flapping);
  void blame_message(const ArrowRecord& message, uint64_t event, TimeoutCause& cause);

  const Simulation* simulation_;
  std::vector<uint64_t> actions_;
  uint64_t scanned_ = 0;  ///< `actions_` is complete up to this event.
  std::map<std::pair<uint64_t, Flapping>, std::pair<Connectivity, Connectivity>> networks_;
};

/// Returns the event at which the chain of messages and disk writes that led to `event` began.
uint64_t first_cause_of(const Timeline& timeline, uint64_t event);
/// Returns "Heartbeat from E to D was lost", without a full stop.
std::string describe_timeout_cause(const TimeoutCause& cause, const Timeline& timeline,
                                   const std::vector<std::string>& names);

}  // namespace paxoscope
