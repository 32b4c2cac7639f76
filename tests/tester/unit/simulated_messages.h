// Turns the messages of our simulator's Raft into the calls and replies of a transcript.
#pragma once

#include <vector>

#include "model/transcript.h"
#include "replica/command.h"
#include "replica/envelope.h"

namespace paxoscope::testing {

/// How a Maelstrom node might write the same messages.
struct NodeDialect {
  int64_t index_shift = 0;  ///< -1: its log begins at index 0. 1: it begins with a dummy at index 1.
  bool entries_are_lists = false;
  bool pairs_replies = true;  ///< False: replies have no `in_reply_to`.
};

/// A request that a server has received and not answered.
struct OpenRequest {
  MessageId id = 0;
  Envelope envelope;
};

/// Returns the client command of a log entry, or 0 for a no-op.
inline int64_t command_number(const Command& entry) {
  return entry.label().empty() ? 0 : kFirstCommand + entry.number - 1;
}

/// Our Raft's answers do not name their requests. An answer becomes the reply to the open request that it
/// fits, which is removed from `requests`; an answer that fits none becomes a call of its own.
Message translate_message(const Envelope& envelope, std::vector<OpenRequest>& requests,
                          bool disguise_pre_votes);

/// Rewrites a translated message as a node would send it. `operations` are those that its entries may name.
void rewrite_for_node(Message& message, const NodeDialect& dialect, const std::vector<Operation>& operations);

}  // namespace paxoscope::testing
