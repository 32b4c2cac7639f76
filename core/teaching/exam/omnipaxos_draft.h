// Steps for drafting OmniPaxos runs, shared by the question kinds on that protocol.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "exam/draft.h"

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

/// Has `leader` append one to three entries, each of which reaches fewer servers than the one before.
void append_to_some(Rng& rng, Draft& run, ServerId leader, ServerSet group, uint32_t& value);

/// Returns a random majority that includes `member`.
ServerSet majority_with(Rng& rng, uint32_t servers, ServerId member);

/// Returns the commands in a server's log. Every command in these runs is different.
std::vector<std::string> commands_in_log(const Draft& run, ServerId server);

/// Has `proposer` propose x=1, which the leader appends and replicates only to `holders`.
void propose_to_minority(Draft& run, ServerId proposer, ServerId leader, ServerSet holders);

/// Returns the servers whose logs contain `command`.
ServerSet holders_of(const Draft& run, const std::string& command);

/// Returns whether some server knows that `command` is decided.
bool is_known_decided(const Draft& run, const std::string& command);

/// A leader change with promises from `majority`, played until the new leader has synchronized it.
struct Adoption {
  ServerSet majority = 0;
  Draft run;
};

/// A leader change whose adopted log contains a command, and one whose log does not, where they exist.
struct AdoptionTrials {
  std::optional<Adoption> kept, dropped;
};

/// Has each majority elect a successor to `leader`, in a copy of the run. Returns nothing if one fails to.
std::optional<AdoptionTrials> try_every_majority(const Draft& run, ServerId leader,
                                                 const std::string& command);

}  // namespace paxoscope::exam
