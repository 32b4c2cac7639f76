// Passes the leadership to a server that answers, before the leader stops or is removed.
//
// The successor is chosen by its answers to fresh probes. The handover ends only when an entry has committed
// under another leader. If the successor falls silent before that, this server tries to take the leadership
// back and choose again, so that nobody waits for an election timeout.
//
// A follower outside that entry's quorum may still need this server's messages to learn of the new leader,
// and a server that stops discards what it has not sent. So it also waits for the followers that answer.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/host/common/deadline.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/replies.h"
#include "node/host/peers/peer_liveness.h"

namespace paxoscope::native {

class LeaderHandover {
 public:
  static constexpr int64_t kTimeoutMs = 1'000;
  /// A successor counts as silent after this time, or after four of its round trips if that is longer.
  static constexpr int64_t kSilenceMs = 150;
  /// After the first answer, a server that has caught up gets this long to beat those that lag.
  static constexpr int64_t kChoiceMs = 50;

  /// What the handover asks of the host.
  struct Actions {
    /// Commits an entry that has no effect.
    std::function<void(NodeCore::Done)> commit;
    /// Begins a transfer. Returns false if the replica cannot do that yet.
    std::function<bool(ServerId to)> transfer;
    /// Fires the election timer, at which a leader aborts its transfer and any other server campaigns.
    std::function<void()> fire_election;
  };

  /// The state of the replica after a round.
  struct Status {
    bool leads = false;
    ServerId leader = 0;       ///< 0 if none is known. It may be this server before `leads` is true.
    ServerSet candidates = 0;  ///< The other voters that are to remain members.
    LogIndex applied = 0;
  };

  LeaderHandover(ServerId self, Actions actions, PeerLiveness liveness, ReplyQueue& replies,
                 PathCounters& paths)
      : self_(self),
        actions_(std::move(actions)),
        liveness_(std::move(liveness)),
        replies_(replies),
        paths_(paths) {}

  /// Begins a handover, unless one is under way. `done` gets its outcome within kTimeoutMs.
  void start(NodeCore::Done done, int64_t now_ms);
  /// `progress` is the index up to which the peer has stored and applied the log.
  void probe_answered(ServerId from, uint64_t number, LogIndex progress, int64_t now_ms);
  /// Reports a part of a long message from `from`.
  void heard_from(ServerId from, int64_t now_ms) { liveness_.record_traffic(from, now_ms); }
  /// Makes the transition that is due. Requires active().
  void advance(const Status& status, int64_t now_ms);
  /// Ends the handover, if one is under way. A transfer that has begun may still take effect.
  void abort(const std::string& reason);

  [[nodiscard]] bool active() const { return state_ != State::idle; }
  [[nodiscard]] int64_t deadline_ms() const { return active() ? wake_ms_ : kNoDeadline; }

 private:
  enum class State : uint8_t {
    idle,
    committing,    ///< It waits for an entry, which shows who leads and that a majority follows.
    choosing,      ///< It waits for answers to probes.
    transferring,  ///< It waits for the successor to become the leader.
    reclaiming,    ///< The successor is silent or stuck, and this server campaigns.
    draining,      ///< Another server leads, and this one waits for the followers to catch up.
  };
  enum class Entry : uint8_t { unproposed, open, committed, failed };

  void enter(State state);
  void commit(const Status& status);
  void choose(const Status& status, int64_t now_ms);
  void reclaim(const Status& status, int64_t now_ms);
  void drain(const Status& status, int64_t now_ms);
  [[nodiscard]] ServerId best_candidate(ServerSet candidates, int64_t now_ms) const;
  /// Returns whether a server that answers could take the successor's place.
  [[nodiscard]] bool has_alternative(const Status& status, int64_t now_ms) const;
  [[nodiscard]] bool is_other(ServerId server) const { return server != 0 && server != self_; }
  [[nodiscard]] int64_t patience_ms(ServerId peer) const;
  [[nodiscard]] bool is_silent(ServerId peer, int64_t now_ms) const;
  void end(const Ending& ending);

  ServerId self_;
  Actions actions_;
  PeerLiveness liveness_;
  ReplyQueue& replies_;
  PathCounters& paths_;
  std::vector<NodeCore::Done> waiting_;
  State state_ = State::idle;
  uint64_t transitions_ = 0;  ///< Tells the outcome of the current state's entry from earlier ones.
  Entry entry_ = Entry::unproposed;
  std::map<ServerId, LogIndex> progress_;  ///< The answers since choosing or draining began.
  LogIndex caught_up_index_ = 0;
  ServerId successor_ = 0;
  ServerSet passed_over_ = 0;  ///< The successors that answered, but did not take over.
  /// Choosing: when any answer will do. Transferring: when to try another server. Reclaiming: when to
  /// campaign.
  int64_t step_ms_ = kNoDeadline;
  int64_t timeout_ms_ = kNoDeadline;
  int64_t wake_ms_ = kNoDeadline;
};

}  // namespace paxoscope::native
