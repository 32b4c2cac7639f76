// Finding one thing in an Observation. Null: it is not there.
#pragma once

#include "view/observation.h"

namespace paxoscope {

inline const ServerView* server_of(const Observation& seen, ServerId id) {
  for (const ServerView& server : seen.servers)
    if (server.id == id) return &server;
  return nullptr;
}
inline const MessageView* message_of(const Observation& seen, uint64_t id) {
  for (const MessageView& message : seen.messages)
    if (message.id == id) return &message;
  return nullptr;
}

/// Returns the check that the present event has violated at some index of the log, or null.
inline const CheckView* violation_in_log(const Observation& seen) {
  for (const CheckView& check : seen.checks)
    if (check.index != 0 && check.event == seen.event.number) return &check;
  return nullptr;
}

}  // namespace paxoscope
