// Puts a Failure together, and words what several failures mention.
#pragma once

#include <string>

#include "base/text.h"
#include "checks/coverage.h"
#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// The built-in lessons to which failures refer.
namespace lessons {
inline constexpr const char* kElection = "raft-leader-gone";
inline constexpr const char* kSplitVote = "raft-two-candidates";
inline constexpr const char* kTiming = "raft-timing";
inline constexpr const char* kRequestVote = "raft-request-vote";
inline constexpr const char* kVotingTwice = "break-votes";
inline constexpr const char* kElectionRestriction = "raft-five-logs";
inline constexpr const char* kReplication = "raft-one-entry";
inline constexpr const char* kLogRepair = "raft-log-repair";
inline constexpr const char* kFigure8 = "raft-figure-8";
inline constexpr const char* kPersistingVotes = "raft-slow-disk";
inline constexpr const char* kPersistingLog = "raft-full-disk";
inline constexpr const char* kVolatileState = "raft-state";
inline constexpr const char* kSnapshots = "raft-log-full";
inline constexpr const char* kStateMachines = "replicated-state-machines";
inline constexpr const char* kReads = "raft-read";
inline constexpr const char* kLinearizability = "history-order";
}  // namespace lessons

/// Returns whether `text` has this whole word. "sendAppendEntries" does not have "AppendEntries".
bool has_word(const std::string& text, const std::string& word);

/// "640 ms" or "2.1 s"
std::string span_text(TimeUs duration_us);
/// "entry 9" or "entries 7–9"
std::string entries_text(int64_t first, int64_t last);
/// "S0, S1 and S3"
std::string names_text(const Transcript& transcript, ServerSet servers);
/// "command 1000004", or "a no-op" for 0.
std::string command_text(int64_t command);
/// "c2's read", "c2's write of 1000004" or "c2's cas from 1000004 to 1000007"
std::string operation_text(const Operation& operation);
/// "the value 1000004" for a write, or "the change from 1000004 to 1000007" for a cas.
std::string written_text(const Operation& operation);
/// "read", "write" or "cas"
const char* kind_text(OperationKind kind);
/// `error 11 ("not a leader")`
std::string error_text(const Answer& answer);
/// "AppendEntries" for "Raft.AppendEntries".
std::string rpc_text(const Message& message);
/// What a request carries: "entries 7–8", "a heartbeat", "a snapshot", or else the name of the RPC.
std::string payload_text(const Message& request);
/// The index of the last entry of an AppendEntries that has a prevLogIndex.
int64_t last_index_of(const Message& append);

class FailureBuilder {
 public:
  /// Begins a violation.
  FailureBuilder(const Transcript& transcript, RaftCheck check, ServerId culprit);
  /// Begins another kind of failure.
  FailureBuilder(const Transcript& transcript, FailureKind kind, ServerId culprit);

  template <class... Pieces>
  void verdict(const Pieces&... pieces) {
    failure_.verdict = concat(pieces...);
  }
  void culprit(ServerId server) { failure_.server = server; }
  void rule(std::string text) { failure_.rule = std::move(text); }
  void advice(std::string text) { failure_.advice = std::move(text); }
  void lesson(const char* id) { failure_.lesson = id; }
  void same_bug_as(const char* switch_id) { failure_.switch_id = switch_id; }
  void location(std::string line, std::string stack);

  /// Adds a step to the story, in any order. It ignores kNever, and a second step for the same event.
  void step(EventIndex event, std::string title, std::string detail = {});
  /// Adds the step in which a server first shows that it leads `term`.
  void leadership_step(EventIndex event, ServerId server, int64_t term, const std::string& detail = {});
  /// Adds the step in which a client sends a request. It ignores kNever.
  void invocation_step(EventIndex event);
  /// Adds the server's latest crash and restart. `detail` says what it had to remember.
  void restart_steps(const Evidence& evidence, ServerId server, std::string detail);

  /// Names the offending message.
  void blame(const Message& message) { failure_.message = message.id; }
  /// Comments on a field of the offending message, if the recognizer found that field.
  void remark(RaftField field, std::string text, bool offending = false);

  /// Sorts the story, and keeps its last steps if there are too many.
  Failure finish();

 private:
  const Transcript& transcript_;
  Failure failure_;
};

}  // namespace paxoscope::testing::checks
