// Exactly-once semantics for any state machine (Raft dissertation, section 6.3). The table is replicated
// state: it depends only on the log, and snapshots include it.
#pragma once

#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <unordered_map>

#include "node/storage.h"

namespace paxoscope::native {

class SessionTable {
 public:
  /// Beyond either limit, the least recently used sessions expire.
  static constexpr size_t kMaxSessions = 10'000;
  static constexpr size_t kMaxReplyBytes = size_t{16} << 20;

  struct Session {
    uint64_t id = 0;
    uint64_t sequence = 0;  ///< The number of the latest command that was applied.
    std::string reply;      ///< The state machine's reply to that command.
  };

  bool empty() const { return by_age_.empty(); }
  /// Returns null if the session has expired or never existed.
  const Session* find(uint64_t id) const;
  /// Adds or replaces a session, which becomes the most recently used one.
  void put(Session session);

  /// Returns the table as it is now, followed by the parts of `machine`.
  std::unique_ptr<Parts> snapshot_before(std::unique_ptr<Parts> machine) const;
  /// Reads the table from the front of such a snapshot. Returns false if the parts are something else.
  bool restore(Parts& parts);

 private:
  void erase(uint64_t id);

  std::list<Session> by_age_;  ///< The least recently used session comes first.
  std::unordered_map<uint64_t, std::list<Session>::iterator> by_id_;
  size_t reply_bytes_ = 0;
};

template <class A>
void fields(A& a, SessionTable::Session& m) {
  a(m.id, m.sequence, m.reply);
}

}  // namespace paxoscope::native
