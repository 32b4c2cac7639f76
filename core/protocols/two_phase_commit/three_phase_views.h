// How the servers and messages of three-phase commit appear on screen.
#pragma once

#include "two_phase_commit/three_phase_server.h"

namespace paxoscope::two_phase_commit::three_phase {

/// The names of the messages, in the order of Body's alternatives.
inline constexpr const char* kMessageNames[] = {
    "Forward", "Prepare", "Yes",       "No",           "Commit",       "Abort",     "Ack",
    "Ask",     "InDoubt", "PreCommit", "StateRequest", "PreCommitted", "Recovering"};

MessageLabel message_label(const Body& body);
void describe_message(const Body& body, MessageView& view);
/// Describes a server that is down by the contents of its disk.
void describe_disk(const PersistentState& state, const LogWindow& window, ServerView& view);
void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view);

}  // namespace paxoscope::two_phase_commit::three_phase
