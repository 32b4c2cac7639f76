#include "feasibility/acceptor_feasibility.h"

#include "base/text.h"

namespace paxoscope {

ballots::Plan plan_initial_acceptors(const WorldConfig& config) {
  ballots::Slot slot = ballots::empty_slot(config, set_of(config.servers) & config.roles.acceptors);
  for (const InitialLog& log : config.initial_logs) {
    if (!contains(slot.members, log.server) || log.terms.empty()) continue;
    slot.acceptors[log.server].accepted = log.terms[0];
    slot.acceptors[log.server].value = log.value;
  }
  int64_t steps_left = ballots::kMaxSteps;
  const ballots::SlotHistory history = explain_slot(config, slot, steps_left);
  ballots::Plan plan{history.verdict};
  std::string& story = plan.verdict.text;
  ServerSet used = 0;  // The acceptors that have accepted anything so far.
  for (const ballots::Proposal& proposal : history.proposals) {
    // The story is easiest to follow if those that accept have promised, and the others report nothing.
    ServerSet quorum = server_bit(first_of(proposal.reporters));
    for (const ServerSet preferred : {proposal.accepters, ~used, used})
      ballots::fill_quorum(quorum, proposal.supporters & preferred, slot.quorums.read);
    // A proposer that is also an acceptor always promises and accepts its own ballot.
    plan.ballots.push_back({proposal.ballot, first_of(quorum & proposal.accepters), quorum, {proposal}});
    append_item(story, "; ", ballots::acceptor_names(config, proposal.accepters),
                count_of(proposal.accepters) == 1 ? " accepts (" : " accept (", proposal.ballot, ", ",
                proposal.value, ")");
    if (used != 0)
      story += concat(count_of(quorum) == 1 ? " after a promise from " : " after promises from ",
                      ballots::acceptor_names(config, quorum));
    used |= proposal.accepters;
  }
  if (story.empty() && plan.verdict.kind == LogVerdict::Kind::possible)
    story = "No acceptor has accepted a value, and a promise needs only a Prepare";
  return plan;
}

}  // namespace paxoscope
