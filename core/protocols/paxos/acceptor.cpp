#include "paxos/acceptor.h"

#include <algorithm>

#include "paxos/progress_rules.h"
#include "paxos/safety_rules.h"

namespace paxoscope::paxos::detail {

Acceptor::Acceptor(ServerState& server) {
  // A scenario's initial state may list an accepted ballot above the promise.
  const Values& stable = server.stable();
  if (stable.initial_round != 0)
    server.edit_stable().promised = promise_after_accepting(stable.accepted, stable.promised, server.rules);
  server.observer.report(AcceptorRestarted{stable});
}

void Acceptor::handle_prepare(ServerState& server, ServerId proposer, const Prepare& prepare) {
  const AcceptorBallots own{server.stable().promised, server.stable().accepted};
  const PrepareOutcome outcome = check_prepare(prepare.ballot, own, server.rules);
  server.observer.report(PrepareChecked{prepare.ballot, own, outcome});
  if (outcome == PrepareOutcome::reject) return reject(server, proposer, prepare.ballot);
  rejections_of(proposer) = 0;
  if (outcome == PrepareOutcome::ignore_duplicate) return;

  if (prepare.ballot != own.promised) server.edit_stable().promised = prepare.ballot;
  const Promise promise{prepare.ballot, reported_ballot(own, server.rules), server.stable().value};
  server.observer.report(PromiseSent{promise, own, server.has_unwritten_changes()});
  server.send_once_durable(proposer, promise, Switch::S2_durable);
}

void Acceptor::handle_accept(ServerState& server, ServerId proposer, const Accept& accept) {
  const AcceptorBallots own{server.stable().promised, server.stable().accepted};
  const AcceptOutcome outcome = check_accept(accept.ballot, own, server.rules);
  server.observer.report(AcceptChecked{accept, own, server.stable().value, outcome});
  if (outcome == AcceptOutcome::reject) return reject(server, proposer, accept.ballot);
  rejections_of(proposer) = 0;
  if (outcome == AcceptOutcome::accept) store_proposal(server, accept);
  if (outcome == AcceptOutcome::accept_but_keep_higher) note_unstored(accept);

  // The proposer needs the outcome for its client, even if it is not a learner.
  const ServerSet recipients = (server.config.members & server.config.roles.learners) | server_bit(proposer);
  const Accepted accepted{accept.ballot, accept.value};
  server.observer.report(AcceptedSent{accepted, recipients, server.has_unwritten_changes()});
  for (const ServerId to : servers_in(recipients)) server.send_once_durable(to, accepted, Switch::S4_durable);
}

void Acceptor::store_proposal(ServerState& server, const Accept& accept) {
  const bool is_duplicate = server.stable().accepted == accept.ballot &&
                            server.stable().value.identity() == accept.value.identity();
  if (is_duplicate) return;

  server.observer.report(ProposalAccepted{accept, server.stable()});
  Values& stable = server.edit_stable();
  stable.accepted = accept.ballot;
  stable.value = accept.value;
  stable.promised = promise_after_accepting(accept.ballot, stable.promised, server.rules);
}

void Acceptor::note_unstored(const Accept& accept) {
  const UnstoredAcceptance acceptance{epoch_of(accept.ballot), accept.value.identity()};
  const auto at = std::lower_bound(unstored_.begin(), unstored_.end(), acceptance);
  if (at == unstored_.end() || *at != acceptance) unstored_.insert(at, acceptance);
}

/// Safety needs no reply. A Refused only saves the proposer from waiting for its timeout.
void Acceptor::reject(ServerState& server, ServerId proposer, Ballot ballot) {
  const uint8_t rejections = ++rejections_of(proposer);
  const bool replies = sends_refusal(rejections, server.rules);
  server.observer.report(RequestRejected{ballot, rejections, replies});
  if (!replies) return;

  rejections_of(proposer) = 0;
  server.send(proposer, Refused{ballot, server.stable().promised});
}

}  // namespace paxoscope::paxos::detail
