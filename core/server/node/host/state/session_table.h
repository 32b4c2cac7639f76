// The sessions that `Node` and `MachineDriver` keep for any state machine: their rules, their limits and
// their part of a snapshot.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "node/storage.h"
#include "node/store/session_rows.h"

namespace paxoscope::native {

/// The table stays within its limits, except that the newest session is always kept. A copy or a snapshot
/// holds every session in order of use, so that all servers expire the same ones.
class SessionTable {
 public:
  /// Beyond either limit, the least recently used sessions expire.
  static constexpr size_t kMaxSessions = 10'000;
  static constexpr size_t kMaxReplyBytes = size_t{16} << 20;

  struct Session {
    uint64_t id = 0;
    uint64_t sequence = 0;  ///< The number of the latest command that was applied.
    std::string reply;      ///< The state machine's reply to that command.

    size_t size() const { return reply.size(); }
  };

  /// How a command has ended.
  struct Outcome {
    SequenceCheck check = SequenceCheck::next;
    std::string text = {};  ///< The state machine's reply, or why the command was refused.

    bool is_refusal() const { return check == SequenceCheck::no_session || check == SequenceCheck::stale; }
  };

  SessionTable() = default;
  SessionTable(const SessionTable& other) { *this = other; }
  SessionTable& operator=(const SessionTable& other);
  ~SessionTable() = default;

  bool empty() const { return rows_->size() == 0; }
  /// Returns null if the session has expired or never existed.
  const Session* find(uint64_t id) const { return rows_->find(id); }
  SequenceCheck check(uint64_t id, uint64_t sequence) const { return rows_->check(id, sequence); }
  /// Adds or replaces a session, which becomes the most recently used one.
  void put(Session session);
  /// Calls `apply_command` if `sequence` is new in session `id`, and keeps its reply. A repeated number gets
  /// the kept reply instead, and any other is refused. Fails only if `apply_command` does.
  Result<Outcome> apply_once(uint64_t id, uint64_t sequence,
                             const std::function<Result<std::string>()>& apply_command);

  /// Returns the table as it is now, followed by the parts of `machine`.
  std::unique_ptr<Parts> snapshot_before(std::unique_ptr<Parts> machine) const;
  /// Reads the table from the front of such a snapshot. Returns false if the parts are something else.
  bool restore(Parts& parts);

 private:
  using Table = SessionRows<Session, &Session::sequence>;

  /// Returns every session, the least recently used first.
  std::vector<Session> sessions() const;
  void assign(std::vector<Session> sessions);

  std::unique_ptr<Table> rows_ = std::make_unique<Table>();
};

template <class A>
void fields(A& a, SessionTable::Session& m) {
  a(m.id, m.sequence, m.reply);
}
template <class A>
void fields(A& a, SessionTable::Outcome& m) {
  a(m.check, m.text);
}

}  // namespace paxoscope::native
