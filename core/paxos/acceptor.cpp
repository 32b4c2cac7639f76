// Paxos as an acceptor: the memory of the servers.
#include <algorithm>

#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// S2. An equal ballot is answered again: the first answer may be lost.
void Paxos::handle_prepare(ServerId from, const Prepare& prepare) {
  const Ballot before = values().promised;
  seen_ = std::max(seen_, prepare.ballot.n);
  if (prepare.ballot < before && on(Switch::S2_lower)) return send(from, Refused{prepare.ballot, before});
  if (prepare.ballot != before) {
    edit().promised = prepare.ballot;
    note(Rule::S2, "{s} promises ballot {0}: it will reject every lower ballot", {note_ballot("ballot", prepare.ballot)});
  }
  Promise promise{prepare.ballot, values().accepted, values().value};
  if (!on(Switch::S3_two) && promise.accepted) promise.accepted = before;
  send_durable(from, promise, Switch::S2_durable);
}

/// S4. It need not have seen the ballot's first phase.
void Paxos::handle_accept(ServerId from, const Accept& accept) {
  const Ballot promised = values().promised;
  seen_ = std::max(seen_, accept.ballot.n);
  const bool below = accept.ballot < promised && on(Switch::S4_lower);
  if (below || (accept.ballot == promised && !on(Switch::S4_equal))) return send(from, Refused{accept.ballot, promised});
  if (values().accepted != accept.ballot || values().value.identity() != accept.value.identity()) {
    edit().accepted = accept.ballot;
    edit().value = accept.value;
    if (on(Switch::S4_raise)) edit().promised = std::max(promised, accept.ballot);
    note(Rule::S4, "{s} accepts the value proposed in ballot {0}", {note_ballot("ballot", accept.ballot)});
  }
  const ServerSet told = (config_.members & config_.roles.learners) | server_bit(from);
  for (ServerId to : servers_in(told)) send_durable(to, Accepted{accept.ballot, accept.value}, Switch::S4_durable);
}

}  // namespace paxoscope::paxos
