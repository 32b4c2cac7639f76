// Ballot leader election (Omni-Paxos §5.2, Figure 4): finds a leader that is connected to a quorum.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/config/config.h"
#include "omnipaxos/election/election_rules.h"
#include "omnipaxos/election/one_way_links.h"
#include "omnipaxos/election/round_timer.h"
#include "omnipaxos/election/startup_grace.h"
#include "omnipaxos/explain/observer.h"
#include "omnipaxos/messages/messages.h"

namespace paxoscope::omnipaxos {

/// In each heartbeat round, a server asks all peers for their ballots and whether they are quorum-connected.
/// When the round ends, it elects the highest such ballot, or raises its own if the leader's was missing.
///
/// This class does no I/O. The host passes time through tick(), and sends the requests and the replies.
///
/// Invariants: the elected ballot never falls, and the server owns its own ballot.
class BallotLeaderElection {
 public:
  /// One peer's reply in one round. HeartbeatReply describes the members.
  struct Heard {
    bool replied = false;
    Ballot ballot;
    bool quorum_connected = false;
    Ballot gossip;
    Ballot hears = {};
    Ballot path = {};
    uint32_t path_hops = 0;
    Ballot orphaned = {};

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher,
                        add(replied, ballot, quorum_connected, gossip, hears, path, path_hops, orphaned));
    }
  };

  enum class Start : uint8_t {
    fresh,      ///< Nobody leads yet.
    restarted,  ///< The promised ballot counts as elected.
    named,      ///< The designated ballot is elected (C6).
  };

  /// `promised` is the promise on disk, or the designated ballot.
  BallotLeaderElection(const Config& config, Start start, const Ballot& promised);

  // ---- Rounds

  /// Ends the round and starts the next. Returns the ballot that it has newly elected, if any. `promised` is
  /// Sequence Paxos's current promise.
  std::optional<Ballot> end_round(const Ballot& promised, Notes& notes);
  /// Lets one tick pass, and calls end_round() if the round is over.
  std::optional<Ballot> tick(const Ballot& promised, Notes& notes) {
    timer_.advance(1);
    return timer_.has_expired() ? end_round(promised, notes) : std::nullopt;
  }
  /// Lets time pass in which no period ends.
  void skip_ticks(uint32_t ticks) { timer_.advance(ticks); }

  // ---- Heartbeats

  /// Returns whether a HeartbeatRequest must go to all peers.
  bool request_due() const { return request_due_; }
  bool take_request_due() { return std::exchange(request_due_, false); }
  /// Makes a request due without waiting for the first round to end.
  void ask_now() { request_due_ = true; }
  /// Records a peer's request, whether or not it is answered.
  void record_request(ServerId from);
  HeartbeatReply reply(const HeartbeatRequest& request) const;
  void handle_reply(ServerId from, const HeartbeatReply& reply);

  // ---- What the host and Sequence Paxos tell the election

  /// Takes a leader from an external election. This server's own ballot does not change.
  void raise_leader(const Ballot& ballot) { leader_ = std::max(leader_, ballot); }
  /// Takes a ballot from a NotAccepted, if that ballot's owner is unreachable. It counts as elected when this
  /// round ends (P9).
  void refused_by(const Ballot& ballot) { rejected_ = std::max(rejected_, ballot); }
  /// Reports that the configuration is starting now, with this designated leader (C6).
  void await_members(const Ballot& designated) { grace_ = StartupGrace(designated); }
  /// A server whose disk has stalled cannot persist a promise. It is then no candidate, and must not answer
  /// heartbeats, so that the others elect a leader among themselves (B2).
  void set_disk_stalled(bool stalled, Notes& notes);
  /// Sets the priority of later ballots. A higher one also applies to the current ballot, unless that is
  /// elected.
  void set_priority(uint32_t priority);
  /// Raises this server's ballot above every ballot that it knows of, elects it, and returns it.
  Ballot take_over(const Ballot& promised);

  // ---- State

  const Ballot& ballot() const { return ballot_; }
  const Ballot& leader() const { return leader_; }
  bool quorum_connected() const { return quorum_connected_; }
  bool disk_stalled() const { return disk_stalled_; }
  uint32_t round() const { return round_; }
  /// Returns the replies of the last complete round, in the order of Config::peers.
  const std::vector<Heard>& last_round() const { return last_round_; }
  /// Returns the replies of the current round, in the same order.
  const std::vector<Heard>& open_round() const { return open_round_; }
  /// Returns how many servers this one heard in the last round, including itself.
  uint32_t heard_count() const { return heard_count_; }
  /// Returns the peers whose replies were missing in the last round. None is missing before the first ends.
  ServerSet silent_peers() const;
  /// Returns whether the last round showed the owner of `ballot` as quorum-connected, with that ballot or a
  /// higher one. It is also true for a promise that is younger than that round, whose replies cannot tell.
  bool heard_owner_of(const Ballot& ballot) const;
  /// Returns whether the peer's requests keep arriving, but none of its replies (P9).
  bool is_one_way(ServerId peer) const { return one_way_links_.is_one_way(peer); }

  uint32_t elapsed_ticks() const { return timer_.elapsed_ticks(); }
  /// Returns this round's length: Config::election_ticks, or a multiple of it while replies arrive late.
  uint32_t round_ticks() const { return timer_.round_ticks(); }
  uint32_t ticks_to_round_end() const { return round_ticks() - elapsed_ticks(); }
  /// The host must tick at the end of each period, because replies are timed by the period in which they
  /// arrive.
  uint32_t ticks_to_period_end() const { return timer_.ticks_to_period_end(); }

  void trace_lines(LineTracer lines) { observer_.trace_lines(lines); }
  void keep_notes() { observer_.keep_notes(); }
  void add_to(Hasher& hasher) const;

 private:
  void adapt_round_length();
  void start_next_round(const Ballot& promised);
  std::optional<Ballot> elect(bool has_grace);
  Ballot highest_candidate() const;
  bool hears_leader() const;
  bool peer_hears_leader() const;

  std::optional<size_t> position_of(ServerId peer) const;
  /// Returns the reply of `peer` in `round`, or null.
  const Heard* reply_of(ServerId peer, const std::vector<Heard>& round) const;
  ServerSet repliers(const std::vector<Heard>& round) const;

  Config config_;
  detail::RuleSet rules_{config_.switches, config_.optimizations};
  detail::ObserverFor<Command> observer_{config_};

  // The paper's variables.
  Ballot ballot_;  ///< `b`. With number 0, it is no candidate.
  Ballot leader_;  ///< `l`
  bool quorum_connected_;
  uint32_t round_ = 0;
  std::vector<Heard> open_round_;
  std::vector<Heard> last_round_;
  uint32_t heard_count_ = 1;
  bool request_due_ = false;

  // What Sequence Paxos and the disk have told the election.
  Ballot promised_before_open_round_;
  Ballot promised_before_last_round_;
  Ballot rejected_;
  bool disk_stalled_ = false;

  detail::RoundTimer timer_{config_.election_ticks};
  OneWayLinks one_way_links_;
  StartupGrace grace_;
};

}  // namespace paxoscope::omnipaxos
