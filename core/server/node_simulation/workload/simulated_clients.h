// Sends a case's client requests at their times, without waiting for earlier replies.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/rng.h"
#include "node_simulation/workload/history_recorder.h"
#include "node_simulation/workload/inventory.h"
#include "node_simulation/workload/session_clients.h"

namespace paxoscope::native::sim::workload {

class SimulatedClients {
 public:
  SimulatedClients(const ServerCase& played, Testbed& testbed, const Inventory& inventory,
                   HistoryRecorder& recorder);

  /// The requests' times count from now.
  void start();
  /// Sends no further request of the case until resume(), which postpones the remaining ones accordingly.
  void hold();
  void resume();
  /// Returns whether every request has been sent, and every write in a session has its result.
  [[nodiscard]] bool is_finished() const;
  /// Stops the sessions' retries, because the cluster is about to be replaced.
  void suspend_sessions();
  /// See SessionClients::resume_after_restore().
  void resume_sessions(uint64_t backup_began, uint64_t backup_ended);

  /// Sends one round of a steady load on a list: an append at `writer`, and a read on `client`'s connection
  /// to every server. After the append's reply, every other server is read again.
  void append_and_read(uint32_t client, MachineId writer, Key list);

  /// Reads every key at one server, and waits for the replies. Returns whether all reads succeeded.
  bool read_everything(MachineId machine);

 private:
  /// A connection, and the machine at its other end.
  struct Route {
    MachineId machine;
    ConnectionId connection;
  };
  /// Called after the reply, with the operation as the history has it.
  using OnEnd = std::function<void(const Operation&)>;

  void schedule_next();
  void perform(const CaseStep& step);
  Route usual_route(uint32_t client, MachineId machine);
  Route new_route(MachineId machine);

  Key draw_register(Rng& random) const;
  Key draw_key(Rng& random) const;
  Access write_to(Key key);

  HistoryRecorder::Handle send_single(Route route, Access access, OnEnd on_end = {});
  void send_multi_key(Route route, const char* command, std::vector<Access> accesses);
  /// `watched` is the value that the first access's key had after WATCH, if the connection watches it.
  void send_transaction(Route route, std::vector<Access> accesses, std::optional<std::string> watched = {});
  void send_expecting_ok(Route route, const CommandWords& words);
  void send_pipeline(Route route, Rng& random);
  void write_then_read(Route route, Key key);
  void read_stale(MachineId machine, Key key);
  void watch_and_write(MachineId machine, Key key, TimeUs pause);

  Testbed& testbed_;
  const Inventory& inventory_;
  HistoryRecorder& recorder_;
  SessionClients sessions_;
  SessionClients library_sessions_;
  std::span<const CaseStep> requests_;
  bool has_log_;
  bool has_large_values_;
  size_t next_ = 0;
  TimeUs origin_ = 0;  ///< The time from which the requests' times count.
  TimeUs held_since_ = 0;
  uint32_t generation_ = 0;  ///< hold() cancels the timer of the next request by changing this.
  std::map<std::pair<uint32_t, MachineId>, ConnectionId> usual_connections_;
  std::map<Key, std::string> last_values_;  ///< What a compare-and-set expects.
};

}  // namespace paxoscope::native::sim::workload
