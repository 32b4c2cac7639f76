// Finds out what a message of the program under test means in Raft, from the names of its fields.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "model/body_fields.h"
#include "model/field_names.h"
#include "model/node_entries.h"
#include "model/transcript.h"

namespace paxoscope::testing {

/// A field that is missing or ambiguous stays unset, and the checks that need it are skipped.
///
/// A PreVote and its reply have the type `other` and no term. A separate heartbeat RPC is an `append` without
/// a `log_index`. In a successful reply, `log_index` is the follower's own matchIndex, if it reports one.
///
/// Use one copy for each run, because it remembers what the run's earlier messages revealed.
class Recognizer {
 public:
  /// Adds the program's spelling of a field, given as "prevlogindex=NAME".
  Result<void> add_name(std::string_view assignment);

  /// Fills in `message.raft`. Call it for each message in order. `message` may belong to `transcript`. It
  /// also corrects the `reply_to` of a one-way message, which needs `message.sent`.
  void recognize(Message& message, const Transcript& transcript);

 private:
  void recognize_one_way(Message& message, const BodyFields& fields, const Transcript& transcript);
  void recognize_unpaired_reply(Message& reply, const BodyFields& fields, const Transcript& transcript);
  void read_request(Message& message, RaftType type, const BodyFields& fields, bool from_node);
  void recognize_reply(Message& reply, const Message& request, const BodyFields& fields);
  /// Returns whether an AppendEntries succeeded, if the run has revealed what its result code means.
  std::optional<bool> read_append_code(const Value& code, const RaftMessage& request,
                                       const RaftMessage& reply);

  FieldNames names_;
  TermFinder term_finder_;
  std::optional<std::string> success_code_;  ///< The code of an AppendEntries that had to succeed.
  bool code_varies_ = false;                 ///< The code has also reported a log mismatch.
  bool one_means_granted_ = false;           ///< For a program whose voteGranted is a number.
  bool snapshot_seen_ = false;
  bool pre_vote_seen_ = false;
  ServerSet senders_ = 0;
  int64_t highest_term_ = 0;
};

/// Whether `message` is a leader's request without entries. A reply is never a heartbeat.
bool is_heartbeat(const Message& message);

}  // namespace paxoscope::testing
