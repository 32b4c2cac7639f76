// Builds the client history of the current cluster, and mirrors it in the trace.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node_simulation/workload/client_history.h"
#include "node_simulation/workload/testbed.h"

namespace paxoscope::native::sim::workload {

class HistoryRecorder {
 public:
  /// Identifies an operation until the next begin_history().
  using Handle = size_t;

  HistoryRecorder(Testbed& testbed, bool traces) : testbed_(testbed), traces_(traces) {}

  /// Returns a value that no other write has. For a list, it is an element.
  std::string unique_value(Key key);
  /// Returns the next order number.
  uint64_t tick() { return ++clock_; }

  /// `connection` is 0 for an operation that may be sent on several.
  Handle invoke(MachineId machine, ConnectionId connection, std::vector<Access> accesses);
  /// Records the reply to an operation. `results` has one reply for each access, or is empty if `reply` is an
  /// error. A reply that does not fit its command fails the run. Returns whether the operation succeeded.
  bool complete(Handle handle, const ServerReply& reply, const std::vector<const ServerReply*>& results);
  /// Records that the operation had no effect.
  void refuse(Handle handle) { end(handle, Operation::Outcome::failed); }
  [[nodiscard]] const Operation& operation(Handle handle) const { return history_.operations[handle]; }
  /// Marks a read that was sent after the faults had stopped.
  void mark_final(Handle handle) { history_.operations[handle].is_final = true; }

  /// Checks the history so far, and fails the run if that fails.
  void check();
  /// Records a backup that holds `values`. It counts as a read from the order number `began` until now.
  void record_backup(const std::vector<std::string>& values, uint64_t began);
  /// Begins the history of a cluster that was restored from a backup with these values.
  void begin_history(const std::vector<std::string>& values);
  [[nodiscard]] const ClientHistory& history() const { return history_; }
  [[nodiscard]] bool undecided() const { return undecided_; }

 private:
  void end(Handle handle, Operation::Outcome outcome);

  Testbed& testbed_;
  bool traces_;
  ClientHistory history_;
  std::vector<MachineId> machines_;  ///< By handle.
  uint64_t clock_ = 0;
  uint32_t values_ = 0, operations_ = 0;
  bool undecided_ = false;
};

/// Returns the command that performs an access. A large value is padded here, and nowhere else.
CommandWords command_for(const Access& access);
/// Returns the value in a reply to GET without its padding, or nothing if the reply is something else.
std::optional<std::string> value_in(const ServerReply& reply, Key key);

}  // namespace paxoscope::native::sim::workload
