// Steps for drafting OmniPaxos runs, shared by the question kinds on that protocol.
#pragma once

#include <optional>

#include "scenarios/teaching/exam/draft.h"

namespace paxoscope::exam {

/// Returns a cluster in which `leader` leads and every server has promised its ballot. Retries and relays are
/// disabled, and no timeout expires unless it is fired.
Draft start_omnipaxos(const Question& question, const char* title, uint32_t servers, ServerId leader);

/// Ends the current heartbeat round on `servers`, and delivers the messages that follow.
void run_heartbeat_round(Draft& run, ServerSet servers);

/// Cuts every link except those between `centre` and the other members of `group`.
void connect_star(Draft& run, ServerId centre, ServerSet group);

/// Makes `leader` take over with promises from `group`, and stops as soon as it has adopted a log, so its
/// AcceptSync messages are still in flight. Returns the run as it was when the successful Prepare was sent,
/// or nothing if the server did not become leader.
std::optional<Draft> take_over(Draft& run, ServerId leader, ServerSet group);

/// Returns the ballot in which `server`, which must be running, last accepted entries.
Epoch accepted_ballot(const Draft& run, ServerId server);

}  // namespace paxoscope::exam
