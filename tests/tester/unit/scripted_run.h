// A transcript that a test writes event by event, while the recognizer and the checks read along.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "checks/checks.h"
#include "model/recognizer.h"

namespace paxoscope::testing {

/// Returns the nth client command, from 1.
constexpr int64_t nth_command(int64_t n) {
  return kFirstCommand + n - 1;
}

/// Requests and deliveries take a millisecond each. What a server does in response happens in the same
/// instant.
class ScriptedRun {
 public:
  explicit ScriptedRun(uint32_t servers = 3, bool snapshots = false,
                       const std::vector<std::string>& skipped = {});
  /// Returns a run of Maelstrom nodes whose answers count.
  static ScriptedRun of_nodes(uint32_t servers = 3);

  MessageId send(ServerId from, ServerId to, std::string name, Value body, LogIndex snapshot_index = 0);
  void deliver(MessageId message);
  /// Delivers the request, unless that has happened, and sends the reply.
  MessageId reply(MessageId request, Value body);

  MessageId ask_vote(ServerId from, ServerId to, int64_t term, int64_t last_index = 0, int64_t last_term = 0);
  MessageId append(ServerId from, ServerId to, int64_t term, int64_t prev_index, int64_t prev_term,
                   const std::vector<LogEntry>& entries, int64_t commit = 0);
  MessageId send_snapshot(ServerId from, ServerId to, int64_t term, int64_t index, int64_t last_term);
  /// Replies with the paper's fields. The term is the request's unless it is given.
  MessageId answer(MessageId request, bool accepted, std::optional<int64_t> term = {});
  /// Lets `candidate` ask for and receive the votes of `voters`.
  void elect(ServerId candidate, int64_t term, std::initializer_list<ServerId> voters, int64_t last_index = 0,
             int64_t last_term = 0);

  /// Lets a new client send a request for key 0, and returns its ID.
  int64_t invoke(ServerId server, OperationKind kind, int64_t from = 0);
  void tell_client(ServerId server, int64_t operation, Answer answer = {Answer::Kind::ok});

  void state(ServerId server, int64_t term, bool leads, std::optional<std::vector<LogEntry>> log = {});
  void propose(ServerId server, int64_t command, int64_t index, int64_t term, bool accepted = true);
  void apply(ServerId server, int64_t index, int64_t command);
  void take_snapshot(ServerId server, int64_t index);
  void restore(ServerId server, int64_t index, SnapshotContents contents);
  void restart(ServerId server);
  void abort(ServerId server, Abort abort);
  void wait(TimeUs duration_us) { now_us_ += duration_us; }

  /// Returns the ID of the first check that failed, or "none".
  [[nodiscard]] std::string alarm() const { return failure_ ? failure_->check : "none"; }
  [[nodiscard]] const Failure& failure() const { return failure_.value(); }
  [[nodiscard]] const Transcript& transcript() const { return transcript_; }
  [[nodiscard]] const RaftMessage& raft(MessageId message) const { return transcript_.message(message).raft; }
  [[nodiscard]] Coverage coverage() const { return checks_.coverage(); }
  Recognizer& recognizer() { return recognizer_; }

 private:
  MessageId add_message(Message message);
  void add(Event event);

  Transcript transcript_;
  Recognizer recognizer_;
  Checks checks_;
  std::optional<Failure> failure_;
  std::vector<bool> delivered_;
  TimeUs now_us_ = 0;
};

/// Checks what every failure owes to the report and the lab: whole sentences, an ordered story, a real
/// lesson.
void check_well_formed(const Failure& failure, const Transcript& transcript);

}  // namespace paxoscope::testing
