// What the recognizer must work out for one-way messages, which a call would have told it: whether a message
// is a request or a reply, and what it answers.
#pragma once

#include "model/body_fields.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// Returns whether a node passes on a client's request in `message`, or the answer to one.
bool is_relay(const Message& message, const BodyFields& fields, const Transcript& transcript);

/// Corrects `type`, which is what the fields and name of `message` would mean in a call. Any message may be a
/// reply here, so a request must look like one.
RaftType one_way_request_type(const Message& message, RaftType type, const BodyFields& fields,
                              const Transcript& transcript);

/// Returns the latest of Raft's requests that `reply` may answer, or null if it does not look like a reply.
const Message* guess_request(const Message& reply, const BodyFields& fields, const Transcript& transcript);

/// Returns the first vote request of this term that the receiver of `vote` has sent and that has reached its
/// sender, or null. A candidate's requests of one term all say the same, so a granted vote answers this one
/// as much as any.
const Message* first_vote_request(const Message& vote, int64_t term, const Transcript& transcript);

}  // namespace paxoscope::testing
