// What the marks on a log entry claim: the facts that put them there, and the words that explain them.
#pragma once

#include <string>

#include "replica/protocol_info.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns whether an invariant is violated at the observed moment.
bool has_violated_invariant(const Observation& seen);

/// Returns the traits of the observed protocol, or the default ones if it is not a known protocol.
const ProtocolTraits& traits_of(const Observation& seen);

/// Returns whether an entry has a future's badge. The simulator tracks the proposals of every protocol, but
/// only a protocol with a shadow log gives its users futures.
inline bool shows_future_of(const Observation& seen, const LogCell& cell) {
  return cell.awaited && traits_of(seen).has_shadow_log;
}

/// Returns the running leader if no server has seen a higher term or ballot, and otherwise null.
const ServerView* undisputed_leader(const Observation& seen);

/// Returns whether `leader`'s log lacks the entry or, without a leader, whether
/// `LogCell::will_be_overwritten` is set. This predicts nothing: the entry's server may yet win an election,
/// as in Figure 8 of the Raft paper.
bool is_in_conflict(const Observation& seen, const ServerView* leader, const ServerView& server,
                    const LogCell& cell);
/// Returns what is_in_conflict() says about an entry: "leader A lacks it".
std::string conflict_meaning(const Observation& seen, const ServerView* leader);

/// Returns what an entry's bar means: "known to be committed". Once a rule is disabled or an invariant is
/// violated, a server can be mistaken, and the entry is only "believed to be committed".
std::string bar_meaning(const Frame& frame);

}  // namespace paxoscope::ui
