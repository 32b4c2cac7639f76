// What the user sees of PBFT's messages.
#pragma once

#include <span>

#include "pbft/messages.h"
#include "replica/replica.h"

namespace paxoscope::pbft {

/// The IDs of the messages, in the order of Body.
inline constexpr const char* kMessageNames[] = {"Status", "Request",    "PrePrepare", "Prepare", "Commit",
                                                "Reply",  "Checkpoint", "ViewChange", "NewView", "Transfer"};
/// The columns of the phase diagram.
inline constexpr const char* kPhaseNames[] = {"Request", "Pre-prepare", "Prepare", "Commit",
                                              "Reply",   "View change", "New view"};
inline constexpr uint8_t kNormalPhases = 5;

MessageLabel label_message(const Body& body);
void describe_message(const Body& body, MessageView& view);

}  // namespace paxoscope::pbft
