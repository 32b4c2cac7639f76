// Requests that the recognizer could not read. A report must not claim that a server sent none.
#pragma once

#include <string>

#include "model/transcript.h"

namespace paxoscope::testing::checks {

/// Whether `message` may be one of Raft's requests, but its type or its term was not recognized.
bool is_unrecognized_request(const Message& message);

/// If no vote request of the run was recognized, but `server` (or anybody, for 0) has sent a request that may
/// be one, returns two sentences that say so and what to do. Otherwise returns an empty string.
std::string unrecognized_votes_advice(const Transcript& transcript, ServerId server);

}  // namespace paxoscope::testing::checks
