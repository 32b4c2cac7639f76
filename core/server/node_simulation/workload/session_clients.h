// Clients that write exactly once. Each retries its write, at one server after another, until it gets a
// result. Some use the store's sessions, and others those of `Node`.
#pragma once

#include <array>
#include <deque>
#include <optional>
#include <set>

#include "base/rng.h"
#include "node_simulation/workload/history_recorder.h"
#include "node_simulation/workload/inventory.h"

namespace paxoscope::native::sim::workload {

class SessionClients {
 public:
  SessionClients(Testbed& testbed, const Inventory& inventory, HistoryRecorder& recorder, FrontEnd front_end)
      : testbed_(testbed), inventory_(inventory), recorder_(recorder), front_end_(front_end) {}

  /// Opens `count` sessions on a connection. The client continues with the last one, unless it is busy.
  void open(uint32_t client, ConnectionId connection, uint32_t count);
  /// Appends to a list under ONCE, after the client's earlier writes. It opens a session if it has none.
  void write(const CaseStep& step);
  [[nodiscard]] bool is_idle() const;

  /// Stops all retries, because the cluster is about to be replaced.
  void suspend() { ++generation_; }
  /// Sends each client's latest write to the restored cluster, whose backup was taken between the two order
  /// numbers.
  void resume_after_restore(uint64_t backup_began, uint64_t backup_ended);

 private:
  struct Session {
    /// Whether the current cluster must know the session, which depends on when its backup was taken.
    enum class Existence : uint8_t { certain, possible, impossible };
    int64_t id = 0;
    uint64_t sequence = 0;
    Existence existence = Existence::certain;
    uint64_t requested = 0, confirmed = 0;  ///< The order numbers between which it was opened.
    bool restored = false;                  ///< It has not been used since a restore.
    CommandWords previous = {};             ///< The last write that is known to have succeeded.
  };
  struct Write {
    Access access;
    std::optional<HistoryRecorder::Handle> operation = {};  ///< Set while it is open in the history.
    uint64_t length = 0;                                    ///< The result, if it is known.
    bool repeat = false;                                    ///< Send it once more after it has succeeded.
  };
  struct Client {
    std::optional<Session> session = {};
    std::optional<Write> latest = {};  ///< The write with the session's current sequence number.
    std::deque<CaseStep> queued = {};
    bool busy = false;
    Rng random;
  };

  void start_next(Client& client);
  /// Sends one command on a new connection, and gives up on the reply after a random time.
  void attempt(Client& client, MachineId machine, const CommandWords& words,
               ClientConnections::OnReply on_reply);
  void later(Client& client, void (SessionClients::*job)(Client&));
  void request_session(Client& client);
  /// Returns nothing if the command failed.
  std::optional<Session> session_in(const ServerReply& reply, uint64_t requested);
  [[nodiscard]] static CommandWords latest_command(const Client& client);
  void send_write(Client& client);
  /// Sends a write again although a later one has succeeded, as a delayed message would. It must be refused.
  void send_stale_write(Client& client, const CommandWords& words);
  void receive_result(Client& client, const ServerReply& reply);

  Testbed& testbed_;
  const Inventory& inventory_;
  HistoryRecorder& recorder_;
  FrontEnd front_end_;
  std::array<Client, kMaxCaseClients> clients_;
  std::set<int64_t> issued_;  ///< The session IDs that all clusters of the run have issued.
  uint32_t generation_ = 0;   ///< Callbacks from an earlier generation do nothing.
};

}  // namespace paxoscope::native::sim::workload
