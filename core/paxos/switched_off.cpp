// Mistakes on purpose: what Paxos does in place of a rule that is switched off.
#include "paxos/paxos.h"

namespace paxoscope::paxos {

/// Without S5.across a learner counts by value, not by ballot.
ServerSet Paxos::acceptors_in_any_ballot(const Command& value) const {
  ServerSet by = 0;
  for (const Tally& tally : tallies_)
    if (tally.value.identity() == value.identity()) by |= tally.by;
  return by;
}

}  // namespace paxoscope::paxos
