// Recognizes how a leader is missed and replaced, or why nobody replaces it.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

/// An *election* begins with a campaign, and includes all rival ones. It ends when one of them wins, when no
/// message is left that could help any, or when a candidate starts again.
class ElectionDetector {
 public:
  /// Call this first, if the event has delivered a message.
  void note_vote(const ClusterChange& change, const MessageFacts& message);
  /// Call this next, for each server or twin that the event has touched.
  void note_leadership(const ClusterFacts& facts, const ServerFacts& server);
  /// Call this for each server that an event has changed, and then conclude().
  void observe(const ServerChange& change, Milestones& found);
  void conclude(const ClusterChange& change, Milestones& found);

  /// Returns the highest epoch that has had a leader.
  [[nodiscard]] const Epoch& leader() const { return leader_; }
  /// Returns the number of the election that is open or comes next.
  [[nodiscard]] uint32_t election() const { return election_; }
  [[nodiscard]] std::span<const LeaderTenure> takeovers() const { return takeovers_; }

 private:
  struct Candidacy {
    Epoch epoch;
    ServerId starter = 0;  ///< It differs from the epoch's owner where members lead in turn.
    bool is_poll = false;
    ServerSet supporters = 0;  ///< Its starter if that is the owner, and the granted replies to a poll.
    ServerSet opponents = 0;
  };

  /// The latest promise or vote of one server that has reached another.
  struct Vote {
    ServerId from = 0;
    ServerId to = 0;
    Epoch epoch;
  };

  /// Returns the servers whose support for `epoch` has reached `candidate`.
  [[nodiscard]] ServerSet voters(ServerId candidate, const Epoch& epoch) const;
  [[nodiscard]] ServerSet supporters(const Candidacy& candidacy) const;
  void observe_heartbeats(const ServerChange& change, Milestones& found);
  void observe_campaign(const ServerChange& change, Milestones& found);
  void observe_new_leader(const ServerChange& change, Milestones& found);
  void observe_delivery(const ClusterChange& change, const MessageFacts& message, Milestones& found);
  void open(const Candidacy& candidacy);
  /// Returns the servers that still wait for the outcome of their polls, or else of their campaigns.
  [[nodiscard]] ServerSet standing(const ClusterChange& change, bool in_polls) const;
  void add(Milestone milestone, Milestones& found) const;

  std::vector<LeaderTenure> takeovers_;
  std::vector<size_t> leading_;  ///< The positions of those that have not ended.
  std::vector<Vote> votes_;
  Epoch leader_;
  Epoch supported_;  ///< The latest one that a majority has joined.
  uint32_t election_ = 1;
  uint32_t won_election_ = 0;  ///< The one that `leader_` has won.
  std::vector<Candidacy> candidacies_;
  std::vector<Epoch> joined_;    ///< The latest epochs above `leader_` that some server has joined.
  LogIndex decided_before_ = 0;  ///< The highest index that was decided before `leader_` took over.
  LogIndex ever_decided_ = 0;    ///< By any server, even if a restart has made it forget that.
  bool has_decided_ = false;
  bool has_inherited_ = false;  ///< Its log had entries after that index.
  ServerSet disconnected_ = 0;  ///< With ballot leader election: these have heard too few servers.
  ServerSet informed_ = 0;      ///< These have heard that the leader is one of them.
  ServerSet raised_ = 0;        ///< These have raised their ballots in the open election.
  ServerSet missing_ = 0;       ///< These have missed the leader at the instant `missed_us_`.
  TimeUs missed_us_ = -1;
};

}  // namespace paxoscope
