// Fetches decided entries for a server that reaches the leader only through relays (rule F9).
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/reconfiguration/migration.h"

namespace paxoscope::omnipaxos {

/// What the replica knows at the time of a call.
struct RelayPosition {
  ServerId pid = 0;
  ConfigurationId configuration = 0;
  ServerId relay = 0;      ///< The next server on the way to the leader, or 0.
  uint64_t round = 0;      ///< The heartbeat round. A request is repeated once per round.
  LogIndex delivered = 0;  ///< The application has, or can fetch, everything up to this index.
};

/// A relay reports that a proposal is decided, but the proposer's log stays behind. This class requests the
/// entries up to that proposal, and passes on the requests of servers that are farther from the leader. The
/// entries are for the state machine only: the log changes through Sequence Paxos alone.
///
/// It uses the messages of log migration, which any server answers with entries that it knows to be decided.
template <class T>
class RelayedFetch {
 public:
  /// Requires that `service` runs a configuration.
  template <class Service>
  static RelayPosition position_of(const Service& service, LogIndex delivered) {
    return {service.config().pid, service.configuration(), service.instance()->paxos().route().next,
            service.instance()->election().round(), delivered};
  }

  /// Asks for the entries up to `index`, none of which may be a stop-sign. `reporter` said they are decided.
  void want(LogIndex index, ServerId reporter) {
    wanted_ = std::max(wanted_, index);
    reporter_ = reporter;
  }
  /// Asks for the entries up to `index` in place of earlier ones, and only while there is a relay.
  void want_only(LogIndex index) {
    wanted_ = index;
    reporter_ = 0;
  }
  [[nodiscard]] LogIndex wanted() const { return wanted_; }

  [[nodiscard]] bool is_request_due(const RelayPosition& here) const {
    if (here.delivered >= wanted_ || source(here) == 0) return false;
    const Request next = next_request(here);
    if (next.from != own_request_.from || next.round != own_request_.round) return true;
    // A reply holds at most one piece, so asking for even more would only fetch the same entries again.
    const bool is_full = own_request_.to - own_request_.from >= Migration<T>::kMaxPiece;
    return next.to < own_request_.to || (next.to > own_request_.to && !is_full);
  }
  /// Adds the request that is due, if any, to `out`.
  void request(const RelayPosition& here, std::vector<Message<T>>& out) {
    if (!is_request_due(here)) return;
    own_request_ = next_request(here);
    out.emplace_back(here.pid, source(here), here.configuration,
                     SegmentRequest{here.configuration, own_request_.from, own_request_.to});
  }

  /// Passes on a request that this replica cannot answer, because it is cut off from the leader too.
  void forward_request(const RelayPosition& here, ServerId from, const SegmentRequest& request,
                       std::vector<Message<T>>& out) {
    if (here.relay == 0 || here.relay == from) return;
    // Ignoring repeats within a round keeps a request from circling while routes change.
    const Request next{request.from, request.to, here.round};
    if (std::exchange(forwarded_[from], next) == next) return;
    out.emplace_back(here.pid, here.relay, here.configuration, request);
  }

  /// Passes a reply back to the servers whose requests it answers.
  void forward_reply(const RelayPosition& here, const Segment<T>& segment, std::vector<Message<T>>& out) {
    std::erase_if(forwarded_, [&](const auto& asked) {
      const auto& [server, request] = asked;
      const bool answers = segment.snapshot ? request.from < segment.from : request.from == segment.from;
      if (answers) out.emplace_back(here.pid, server, here.configuration, segment);
      return answers;
    });
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(wanted_, reporter_, own_request_, forwarded_));
  }

 private:
  struct Request {
    LogIndex from = 0;
    LogIndex to = 0;
    uint64_t round = 0;
    bool operator==(const Request&) const = default;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(from, to, round)); }
  };

  [[nodiscard]] ServerId source(const RelayPosition& here) const {
    return here.relay != 0 ? here.relay : reporter_;
  }
  [[nodiscard]] Request next_request(const RelayPosition& here) const {
    return {here.delivered + 1, wanted_ + 1, here.round};
  }

  LogIndex wanted_ = 0;
  ServerId reporter_ = 0;
  Request own_request_;
  std::map<ServerId, Request> forwarded_;  ///< By the server that asked.
};

}  // namespace paxoscope::omnipaxos
