// Sentences for what a Byzantine server is made to do, and for the steps of clients that send messages.
#pragma once

#include <string>
#include <vector>

#include "engine/run/event_text.h"

namespace paxoscope {

/// Returns whether the action marks a server, starts a twin, or decides what becomes of a liar's messages.
bool is_byzantine_action(ActionKind kind);
/// Describes an event that performs such an action.
StepSentences byzantine_action_sentences(const EventParts& parts, const Observation& after);
/// Describes an event at a client that signs its requests: a request, a timeout or a reply.
StepSentences signing_client_sentences(const EventParts& parts, const Observation& after);
/// Adds what a Byzantine server did with the messages that its code produced in this event.
void add_lie_sentences(const EventParts& parts, const Observation& after, std::vector<std::string>& reasons);

}  // namespace paxoscope
