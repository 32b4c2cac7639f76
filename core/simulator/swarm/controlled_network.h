// Message-by-message control of a simulation, for faults that need an exact order of deliveries and restarts.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "world/action.h"
#include "world/world.h"

namespace paxoscope {

/// Delivers only the messages that its caller selects; all others stay in flight.
///
/// Deliveries take no simulated time, so no timer interferes with them. Time passes only while disk writes
/// complete. Everything is done through ordinary actions, so a scenario can replay the result.
class ControlledNetwork {
 public:
  /// How to act on the simulation that is being controlled.
  struct Simulation {
    const World& world;
    std::function<bool(const Action&)> perform;  ///< Returns false if the action was refused.
    std::function<void(TimeUs)> play_before;     ///< Plays all events before this time, then advances to it.
    std::function<bool()> failed;                ///< Whether an invariant has been violated.
  };
  /// A position in the sequence of sent messages. See `mark`.
  using Mark = uint64_t;
  using MessageIds = std::vector<uint64_t>;

  explicit ControlledNetwork(Simulation simulation) : simulation_(std::move(simulation)) {}

  const World& world() const { return simulation_.world; }
  /// Returns false if the action was refused. Does nothing once an invariant has been violated.
  bool perform(const Action& action);

  /// Separates the messages that are in flight from those that will be sent later.
  Mark mark() const;
  /// The messages in flight from `senders` to `receivers` that were sent after `since`, oldest first.
  MessageIds in_flight(Mark since, ServerSet senders, ServerSet receivers) const;

  /// Delivers those of `messages` that are still in flight. Does not wait for the writes that they cause.
  void deliver(const MessageIds& messages);
  /// Lets time pass until all pending disk writes have completed, holding back every message meanwhile.
  void finish_writes();
  /// Delivers the messages sent within `group` after `since`, then their replies, until the group is quiet.
  /// Returns duplicates of what was delivered to `recorded`; these stay in flight until passed to `deliver`.
  MessageIds exchange(Mark since, ServerSet group, ServerSet recorded = 0);
  /// Crashes a server and restarts it at once. Its unfinished writes are lost; its messages stay in flight.
  void restart(ServerId server);

 private:
  /// When the next disk write of a running server completes; negative if none is pending.
  TimeUs next_write_us() const;
  void hold_messages_due_by(TimeUs time_us);

  Simulation simulation_;
  MessageIds duplicates_;  ///< Ascending. `in_flight` leaves them out.
};

}  // namespace paxoscope
