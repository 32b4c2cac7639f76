// Linearizable reads that bypass the log (M7). The leader tells a reader which slot it must wait for, once a
// round of heartbeats has shown that there is no newer leader.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "multipaxos/safety_rules.h"
#include "multipaxos/server_state.h"

namespace paxoscope::multipaxos::detail {

template <class T>
class Reads {
 public:
  /// Returns the round that heartbeats ask the acceptors to confirm, or 0 if no read waits.
  [[nodiscard]] uint64_t open_round() const { return waiting_.empty() ? 0 : round_; }
  void abandon() { waiting_.clear(); }

  /// Returns whether the read starts a round, for which the caller must send heartbeats.
  bool add(ServerState<T>& server, ServerId from, const Read& read, LogIndex inherited) {
    const auto is_same = [&](const WaitingRead& other) { return other.name == read.name; };
    const bool is_ignored = !server.own.leads() || std::any_of(waiting_.begin(), waiting_.end(), is_same);
    server.observer.report(ReadChecked{read, is_ignored});
    if (is_ignored || waiting_.size() >= kMaxRequests) return false;

    ++round_;
    server.observer.report(ReadRoundStarted{server.decided(), inherited, round_});
    waiting_.push_back({from, read.name, read_index(server.decided(), inherited, server.rules), round_});
    return true;
  }

  void handle_heartbeat_answer(ServerState<T>& server, ServerId from, const HeartbeatAnswer& answer) {
    if (!server.own.leads() || answer.ballot != server.own.ballot) return;
    server.observer.report(ConfirmationCounted{from, answer});
    uint64_t& confirmed = confirmed_[place_in(server.config.members, from)];
    confirmed = std::max(confirmed, answer.round);
    answer_confirmed(server);
  }

  /// A phase 2 quorum suffices, because one of its members would have promised any newer leader's ballot.
  void answer_confirmed(ServerState<T>& server) {
    PAXO_ASSERT(server.own.leads());
    const Config& config = server.config;
    confirmed_[place_in(config.members, config.id)] =
        server.stable().promised == server.own.ballot ? round_ : 0;
    std::erase_if(waiting_, [&](const WaitingRead& read) {
      uint32_t confirmations = 0;
      for (const uint64_t round : confirmed_) confirmations += round >= read.round ? 1 : 0;
      if (read.index > server.decided() || confirmations < config.accepts) return false;
      server.observer.report(ReadConfirmed{confirmations, config.accepts, read.index, server.decided()});
      server.send(read.from, ReadAnswer{read.name, read.index});
      return true;
    });
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(waiting_, round_, confirmed_)); }

 private:
  struct WaitingRead {
    ServerId from = 0;
    Origin name;
    LogIndex index = 0;  ///< The last slot that it must see.
    uint64_t round = 0;  ///< The first round that began after it arrived.

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(from, name, index, round)); }
  };

  std::vector<WaitingRead> waiting_;
  uint64_t round_ = 0;
  std::array<uint64_t, kMaxServers> confirmed_{};  ///< The latest round that each member has confirmed.
};

}  // namespace paxoscope::multipaxos::detail
