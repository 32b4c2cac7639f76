// How the servers and messages of two-phase commit appear on screen.
#pragma once

#include "two_phase_commit/server.h"

namespace paxoscope::two_phase_commit {

/// The names of two-phase commit's messages, in the order of Body's alternatives.
inline constexpr const char* kMessageNames[] = {"Forward", "Prepare", "Yes", "No",     "Commit",
                                                "Abort",   "Done",    "Ask", "InDoubt"};
/// Includes the types that three-phase commit adds.
inline constexpr MessageClass kMessageClasses[] = {
    {.type = "Abort", .role = MessageClass::Role::request},
    {.type = "InDoubt", .role = MessageClass::Role::report},
    {.type = "PreCommitted", .role = MessageClass::Role::report},
    {.type = "Recovering", .role = MessageClass::Role::report}};
/// The name of a server's only timer, as used by the `fire` action.
inline constexpr const char* kTimerName = "transaction";

MessageLabel message_label(const Body& body);
void describe_message(const Body& body, MessageView& view);
/// Shows the persistent state. An outcome after `decided` is still on its way to the disk.
void describe_state(const PersistentState& state, TransactionId decided, bool has_commit_record,
                    const LogWindow& window, ServerView& view);
/// Describes a server that is down by the contents of its disk.
void describe_disk(const PersistentState& state, const LogWindow& window, ServerView& view);
void describe_server(const Server& server, TimeUs tick_us, const LogWindow& window, ServerView& view);

}  // namespace paxoscope::two_phase_commit
