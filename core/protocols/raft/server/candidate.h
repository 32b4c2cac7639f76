// The candidate (Figure 2): it asks for votes, and counts them.
#pragma once

#include "base/hash_members.h"
#include "raft/server/server_state.h"
#include "raft/state/election_state.h"

namespace paxoscope::raft::detail {

/// Runs an election, or the PreVote before it. The tally stays when that has ended, because views show it.
template <class Server>
class CandidateRole {
 public:
  /// Asks whether the server could win, without raising its term (R8).
  void start_pre_vote(Server& server) {
    server.role = Role::pre_candidate;
    server.leader = 0;
    server.observer.report(StepTaken<Server>{server, Move::follower});
    tally_.begin(server.config.id);
    server.observer.report(PreVoteStarted{server.term() + 1});
    for (const ServerId voter : server.other_voters())
      server.template send<PreVoteRequest>(voter, server.term() + 1) = {server.log.length(),
                                                                        server.log.last().term};
  }

  /// Votes for itself in the term that the server has just started. The requests leave once that is on disk
  /// (R1).
  void start_election(Server& server, bool is_transfer) {
    // §5.2: one vote per term. The last term has no successor.
    PAXO_ASSERT(server.log.voted_for() == 0 || server.term() == UINT32_MAX);
    server.backoff.start_election(server.term());
    server.role = Role::candidate;
    server.log.vote_for(server.config.id);
    tally_.begin(server.config.id);
    server.observer.report(StepTaken<Server>{server, Move::candidate});
    const Write write = server.persist();
    for (const ServerId voter : server.other_voters())
      server.send_after(write, voter, VoteRequest{server.log.length(), server.log.last().term, is_transfer});
  }

  /// Each of these two returns whether the reply was awaited.
  bool handle_vote(Server& server, ServerId voter, const VoteAnswer& reply) {
    const bool is_awaited = server.role == Role::candidate;
    if (is_awaited) tally_.record(voter, reply.granted);
    server.observer.report(VoteReceived{false, is_awaited, reply.granted, tally_});
    return is_awaited;
  }
  bool handle_pre_vote(Server& server, ServerId voter, Term term, const PreVoteAnswer& reply) {
    const bool is_awaited =
        server.role == Role::pre_candidate && (!reply.granted || term == server.term() + 1);
    if (is_awaited) tally_.record(voter, reply.granted);
    server.observer.report(VoteReceived{true, is_awaited, reply.granted, tally_});
    return is_awaited;
  }

  /// The candidate's own vote counts once it is on disk, like any other. `follows_reply` is only reported.
  VoteResult count_votes(Server& server, bool follows_reply) const {
    const bool counts_own_vote = server.role == Role::pre_candidate ||
                                 server.log.is_durable(server.log.term_write()) ||
                                 server.rules.is_disabled(Switch::R1_durable);
    const VoteResult result = quorum_vote(server.membership(), [&](ServerId id) {
      return id == server.config.id && !counts_own_vote ? Vote::missing : tally_.vote_of(id);
    });
    server.observer.report(
        VotesCounted{tally_, server.membership(), result, server.role, counts_own_vote, follows_reply});
    return result;
  }

  [[nodiscard]] const VoteTally& tally() const { return tally_; }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(tally_)); }

 private:
  VoteTally tally_;
};

}  // namespace paxoscope::raft::detail
