// The session table behind exactly-once commands (Raft dissertation, section 6.3).
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>

#include "base/assert.h"
#include "node/store/rows.h"

namespace paxoscope::native {

/// How a command relates to the latest one that its session has applied.
enum class SequenceCheck : uint8_t {
  no_session,  ///< The session has expired or never existed. The command must not be applied.
  stale,       ///< A later command has been applied, so this one must not be, and its reply is gone.
  repeat,      ///< It has been applied, and the session holds its reply.
  next,        ///< It is to be applied.
};

/// Beyond either limit, the least recently used sessions expire.
struct SessionLimits {
  size_t sessions = 0;
  size_t reply_bytes = std::numeric_limits<size_t>::max();  ///< The newest session is kept in any case.
};

/// Sessions by ID, the least recently used first. The table is replicated state, so it depends only on the
/// order of the calls. The store and `Node` each keep their own kind of `Session`, because their snapshot
/// formats differ. `kSequence` is the number of its latest command, and its size() is that of its reply.
template <class Session, uint64_t Session::*kSequence>
class SessionRows : public Rows<uint64_t, Session> {
  using Base = Rows<uint64_t, Session>;

 public:
  SequenceCheck check(uint64_t id, uint64_t sequence) const {
    const Session* session = Base::find(id);
    if (session == nullptr) return SequenceCheck::no_session;
    if (sequence < session->*kSequence) return SequenceCheck::stale;
    return sequence == session->*kSequence ? SequenceCheck::repeat : SequenceCheck::next;
  }

  /// Adds or replaces a session, which becomes the most recently used one.
  void put(uint64_t id, Session session) {
    erase(id);
    reply_bytes_ += session.size();
    Base::put(id, std::move(session));
  }

  /// Returns false if there is no such session.
  bool erase(uint64_t id) {
    const Session* session = Base::find(id);
    if (session == nullptr) return false;
    PAXO_ASSERT(reply_bytes_ >= session->size());
    reply_bytes_ -= session->size();
    return Base::erase(id);
  }

  /// Removes the least recently used session for as long as a limit is exceeded or `is_idle(session)` holds.
  template <class IsIdle>
  void expire(const SessionLimits& limits, const IsIdle& is_idle) {
    while (Base::size() != 0) {
      const uint64_t oldest = Base::oldest();
      const bool is_over_limit =
          Base::size() > limits.sessions || (reply_bytes_ > limits.reply_bytes && Base::size() > 1);
      if (!is_over_limit && !is_idle(*Base::find(oldest))) break;
      erase(oldest);
    }
    PAXO_ASSERT(Base::size() <= limits.sessions && (Base::size() != 0 || reply_bytes_ == 0));
  }

 private:
  size_t reply_bytes_ = 0;
};

}  // namespace paxoscope::native
