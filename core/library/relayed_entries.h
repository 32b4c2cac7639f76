// Brings decided entries to a replica that reaches the leader only through relays (rule F9).
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "library/decided.h"
#include "omnipaxos/messages.h"

namespace paxoscope::omnipaxos {

/// A relay reports that a proposal is decided, but the proposer's log stays behind. This class fetches the
/// entries up to that proposal, so that they can be delivered before its future resolves. They go to the
/// application only: the log changes through Sequence Paxos alone.
///
/// It uses the messages of log migration, which any server answers with entries that it knows to be decided.
template <class T>
class RelayedEntries {
 public:
  /// What the replica knows at the time of a call.
  struct Position {
    ServerId pid = 0;
    ConfigurationId configuration = 0;
    ServerId relay = 0;      ///< The next server on the way to the leader, or 0.
    uint64_t round = 0;      ///< The heartbeat round. A request is repeated once per round.
    LogIndex delivered = 0;  ///< The application has, or can fetch, everything up to this index.
  };

  /// Asks for the entries up to `index`, none of which may be a stop-sign. `reporter` said they are decided.
  void want(LogIndex index, ServerId reporter) {
    wanted_ = std::max(wanted_, index);
    reporter_ = reporter;
  }

  /// Adds the request that is due, if any, to `out`.
  void request(const Position& here, std::vector<Message<T>>& out) {
    if (here.delivered >= wanted_) return;
    const Request next{here.delivered + 1, wanted_ + 1, here.round};
    if (std::exchange(own_request_, next) == next) return;
    out.emplace_back(here.pid, here.relay != 0 ? here.relay : reporter_, here.configuration,
                     SegmentRequest{here.configuration, next.from, next.to});
  }

  /// Passes on a request that this replica cannot answer, because it is cut off from the leader too.
  void forward_request(const Position& here, ServerId from, const SegmentRequest& request,
                       std::vector<Message<T>>& out) {
    if (here.relay == 0 || here.relay == from) return;
    // Ignoring repeats within a round keeps a request from circling while routes change.
    const Request next{request.from, request.to, here.round};
    if (std::exchange(forwarded_[from], next) == next) return;
    out.emplace_back(here.pid, here.relay, here.configuration, request);
  }

  /// Passes a reply back to the servers whose requests it answers.
  void forward_reply(const Position& here, const Segment<T>& segment, std::vector<Message<T>>& out) {
    std::erase_if(forwarded_, [&](const auto& asked) {
      const auto& [server, request] = asked;
      const bool answers = segment.snapshot ? request.from < segment.from : request.from == segment.from;
      if (answers) out.emplace_back(here.pid, server, here.configuration, segment);
      return answers;
    });
  }

  /// Appends the wanted entries that follow `cursor` to `out`, and advances `cursor` past them.
  /// `sealed_configurations` is the number of stop-signs up to `cursor`.
  void deliver(const Segment<T>& segment, size_t sealed_configurations, LogIndex& cursor,
               std::vector<Decided<T>>& out) const {
    if (cursor >= wanted_) return;
    if (const SnapshotRef<T>& snapshot = segment.snapshot) {
      // A snapshot that covers a further stop-sign arrives again when this replica learns of that
      // configuration.
      if (!snapshot->has_state) return;  // A late answer to an earlier migration (C9).
      if (snapshot->index <= cursor || snapshot->sealed.size() > sealed_configurations) return;
      cursor = snapshot->index;
      out.emplace_back(decided::Snapshot<T>{cursor, {snapshot, &snapshot->state}});
      return;
    }
    if (segment.from > cursor + 1) return;
    for (; cursor < wanted_ && cursor + 1 - segment.from < segment.entries.size(); ++cursor)
      out.emplace_back(
          decided::Normal<T>{cursor + 1, segment.entries[static_cast<uint32_t>(cursor + 1 - segment.from)]});
  }

 private:
  struct Request {
    LogIndex from = 0;
    LogIndex to = 0;
    uint64_t round = 0;
    bool operator==(const Request&) const = default;
  };

  LogIndex wanted_ = 0;
  ServerId reporter_ = 0;
  Request own_request_;
  std::map<ServerId, Request> forwarded_;  ///< By the server that asked.
};

}  // namespace paxoscope::omnipaxos
