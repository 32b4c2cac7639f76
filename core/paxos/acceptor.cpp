// Paxos as an acceptor: the memory of the servers.
#include <algorithm>

#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// S2. An equal ballot is answered again: the first answer may be lost.
void Paxos::handle_prepare(ServerId from, const Prepare& prepare) {
  const Ballot before = values().promised;
  seen_ = std::max(seen_, prepare.ballot.n);
  PAXO_LINE(lines(), "prepare.on", "{}", prepare.ballot);
  if (PAXO_RULE(lines(), "prepare.lower", on(Switch::S2_lower), prepare.ballot < before, "{} < {}", prepare.ballot, before))
    return send(from, Refused{prepare.ballot, before});
  PAXO_LINE(lines(), "prepare.promise", "{} → {}", before, prepare.ballot);
  if (prepare.ballot != before) {
    edit().promised = prepare.ballot;
    note(Rule::S2, "{s} promises ballot {0}: it will reject every lower ballot", {note_ballot("ballot", prepare.ballot)});
  }
  Promise promise{prepare.ballot, values().accepted, values().value};
  const bool reports_accepted =
      PAXO_STEP(lines(), "prepare.report", on(Switch::S3_two), promise.accepted && promise.accepted != before, "{}", promise.accepted);
  if (!reports_accepted && promise.accepted) promise.accepted = before;
  (void)PAXO_STEP(lines(), "prepare.persist", on(Switch::S2_durable), has_unwritten_changes(), "{}", values().promised);
  PAXO_LINE(lines(), "prepare.reply", "{}, {}, {}", promise.ballot, promise.accepted, accepted_value());
  send_durable(from, promise, Switch::S2_durable);
}

/// S4. It need not have seen the ballot's first phase.
void Paxos::handle_accept(ServerId from, const Accept& accept) {
  const Ballot promised = values().promised;
  seen_ = std::max(seen_, accept.ballot.n);
  PAXO_LINE(lines(), "accept.on", "{}, {}", accept.ballot, accept.value);
  if (PAXO_RULE(lines(), "accept.lower", on(Switch::S4_lower), accept.ballot < promised, "{} < {}", accept.ballot, promised) ||
      (accept.ballot == promised && !PAXO_STEP(lines(), "accept.equal", on(Switch::S4_equal), true, "{} = {}", accept.ballot, promised)))
    return send(from, Refused{accept.ballot, promised});
  if (values().accepted != accept.ballot || values().value.identity() != accept.value.identity()) {
    PAXO_LINE(lines(), "accept.store", "{} → {}\n{} → {}", values().accepted, accept.ballot, accepted_value(), accept.value);
    edit().accepted = accept.ballot;
    edit().value = accept.value;
    const Ballot raised = std::max(promised, accept.ballot);
    if (PAXO_STEP(lines(), "accept.raise", on(Switch::S4_raise), raised != promised, "{} → {}", promised, raised))
      edit().promised = raised;
    note(Rule::S4, "{s} accepts the value proposed in ballot {0}", {note_ballot("ballot", accept.ballot)});
  }
  const ServerSet told = (config_.members & config_.roles.learners) | server_bit(from);
  (void)PAXO_STEP(lines(), "accept.persist", on(Switch::S4_durable), has_unwritten_changes(), "");
  PAXO_LINE(lines(), "accept.reply", "{}, {}\n{}", accept.ballot, accept.value, line_servers(told));
  for (ServerId to : servers_in(told)) send_durable(to, Accepted{accept.ballot, accept.value}, Switch::S4_durable);
}

}  // namespace paxoscope::paxos
