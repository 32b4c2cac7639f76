// How a server in any role answers RequestVote and PreVote. Its only state is votedFor.
#pragma once

#include "raft/server/server_state.h"

namespace paxoscope::raft::detail {

/// The reply waits for the disk. A server that crashed and forgot its vote could vote again in the same term
/// (R1).
template <class Server>
void grant_vote(Server& server, ServerId candidate) {
  server.log.vote_for(candidate);
  if (server.role == Role::pre_candidate) server.role = Role::follower;
  server.reset_election_timer();
  const Write write = server.persist_term();
  server.send_after(write, candidate, VoteAnswer{true});
  server.observer.report(VoteSent{candidate, server.term(), server.log.is_durable(write)});
}

/// Figure 2, RequestVote. Requires a request of the current term.
template <class Server>
void handle_request_vote(Server& server, ServerId candidate, const VoteRequest& request) {
  // A leader that transfers its leadership has given up its lease (R11).
  const VoteInputs inputs{.candidate = candidate,
                          .candidate_log = {request.last_term, request.last_index},
                          .own_log = server.log.last(),
                          .voted_for = server.log.voted_for(),
                          .leader = server.leader,
                          .is_voter = server.membership().votes(server.config.id),
                          .is_bound_by_lease = server.is_bound_by_lease() && !request.transfer};
  const VoteOutcome outcome = check_vote(inputs, server.rules);
  server.observer.report(VoteChecked{inputs, outcome, server.term()});
  switch (outcome) {
    case VoteOutcome::granted:
      return grant_vote(server, candidate);
    case VoteOutcome::already_voted:
    case VoteOutcome::leader_known:
    case VoteOutcome::outdated_log:
      return server.send_after(server.persist_term(), candidate, VoteAnswer{false});
    case VoteOutcome::bound_by_lease:
    case VoteOutcome::not_a_voter:
      return;  // Like a server that still hears its leader, it ignores the request (R9).
  }
}

template <class Server>
void handle_pre_vote(Server& server, ServerId candidate, Term term, const PreVoteRequest& request) {
  const PreVoteInputs inputs{.term = term,
                             .current_term = server.term(),
                             .hears_leader = server.hears_leader(),
                             .candidate_log = {request.last_term, request.last_index},
                             .own_log = server.log.last()};
  const PreVoteOutcome outcome = check_pre_vote(inputs);
  const bool is_granted = outcome == PreVoteOutcome::granted;
  server.template send<PreVoteAnswer>(candidate, is_granted ? term : server.term()).granted = is_granted;
  server.observer.report(PreVoteChecked{candidate, inputs, outcome, server.leader});
}

}  // namespace paxoscope::raft::detail
