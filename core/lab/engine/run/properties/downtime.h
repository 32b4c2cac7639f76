// Measures a run's longest outage as its clients experienced it, in the same way for every protocol.
#pragma once

#include <array>
#include <cstdint>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

class World;  // world/world.h

inline constexpr char kDowntimeDefinition[] =
    "The longest time in which operations waited and none completed, unless it is only latency. The start-up "
    "does not count.";

/// A wait is the time between two completed operations during which some operation was open. It is an outage
/// if the cluster was unable to serve at some moment of it, or if it is longer than any operation should
/// take. The figures come from the client history, never from the log, which differs between protocols.
class DowntimeMeter {
 public:
  /// Takes in the event that has just been played, or the initial state. `is_disturbed`: there has been a
  /// fault.
  void observe(const World& world, bool is_action, bool is_disturbed);

  /// Returns the longest outage, if the operations that are still open wait until `until_us`.
  [[nodiscard]] TimeUs downtime_us(TimeUs until_us) const;
  /// Returns the number of operations that succeeded, including the user's own proposals.
  [[nodiscard]] uint64_t completed_operations() const { return completed_; }

 private:
  struct Epochs {
    Epoch promised;
    Epoch leads;
    bool operator==(const Epochs&) const = default;
  };

  void wait_until(TimeUs time_us);
  void read_history(const World& world);
  /// Returns whether the event changed what its server has promised or leads.
  bool changes_epochs(const World& world);

  uint64_t history_read_ = 0;
  uint64_t open_ = 0;
  uint64_t completed_ = 0;
  TimeUs clock_us_ = 0;
  TimeUs wait_us_ = 0;          ///< Since the last completed operation.
  TimeUs serving_wait_us_ = 0;  ///< The part of the first wait during which the cluster could serve.
  TimeUs longest_us_ = 0;
  TimeUs ordinary_us_ = 0;  ///< No operation should take longer on the present links and disks.
  TimeUs allowed_us_ = 0;   ///< The highest `ordinary_us_` during this wait.
  bool can_serve_ = false;
  bool was_unable_ = false;  ///< At some moment of this wait, the cluster could not serve.
  bool is_starting_ = true;  ///< There has been neither a completed operation nor a fault.
  std::array<Epochs, kMaxServers + 1> epochs_ = {};  ///< By server.
};

}  // namespace paxoscope
