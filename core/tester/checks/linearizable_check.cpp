#include "checks/linearizable_check.h"

#include "checks/failure_builder.h"
#include "checks/key_history.h"

namespace paxoscope::testing::checks {
namespace {

/// Returns the value that an answer shows the key to have had, if it shows one.
std::optional<int64_t> observed_value(const KeyOperation& operation) {
  if (!operation.ended_as(Answer::Kind::ok) || operation.request->kind == OperationKind::write)
    return std::nullopt;
  return operation.writes() ? operation.request->from : operation.answer->value;
}

/// Completes "answered … with".
std::string result_text(const KeyOperation& operation) {
  const Answer& answer = *operation.answer;
  if (answer.kind == Answer::Kind::missing_key) return "\"no such key\"";
  if (answer.kind == Answer::Kind::mismatch) return "\"the value differs\"";
  if (answer.kind != Answer::Kind::ok) return error_text(answer);
  if (operation.writes()) return "success";
  return answer.value ? concat(*answer.value) : answer.text;
}

/// Words the few answers that no order explains.
class ImpossibleHistory {
 public:
  ImpossibleHistory(const Moment& now, const KeyHistory& proof)
      : now_(now),
        proof_(proof),
        last_(*proof.find(now.event.command)),
        name_(now.name(now.server())),
        failure_(now.transcript, RaftCheck::linearizable, now.server()) {}

  Failure describe() {
    failure_.rule(
        "Each operation takes effect once, at some instant between its request and its answer, unless it is "
        "refused (Raft paper, §8).");
    failure_.lesson(lessons::kLinearizability);
    for (const KeyOperation& operation : proof_.operations())
      if (operation.answer != nullptr) add_answer_step(operation);
    failure_.invocation_step(last_.invoked);

    const std::optional<int64_t> seen = observed_value(last_);
    const KeyOperation* writer = seen ? proof_.find(*seen) : nullptr;
    if (writer != nullptr && !writer->writes()) writer = nullptr;
    const bool shows_value = seen || (!last_.writes() && last_.ended_as(Answer::Kind::ok));
    if (last_.ended_as(Answer::Kind::failed))
      explain_refused_write(last_);
    else if (writer != nullptr && writer->ended_as(Answer::Kind::failed))
      explain_refused_write(*writer);
    else if (shows_value && writer == nullptr)
      explain_foreign_value();
    else if (const KeyOperation* missed = missed_operation(seen))
      explain_missed_write(*missed);
    else
      explain_unknown();
    return failure_.finish();
  }

 private:
  [[nodiscard]] std::string answerer(const KeyOperation& operation) const {
    return now_.name(now_.transcript.events[operation.answered].server);
  }
  [[nodiscard]] std::string last_answer_text() const {
    return concat(name_, " answered ", operation_text(*last_.request), " on key ", last_.request->key,
                  " with ", result_text(last_));
  }

  void add_answer_step(const KeyOperation& operation) {
    const Operation& request = *operation.request;
    failure_.step(operation.answered,
                  concat(answerer(operation), " answers c", request.client, "'s ", kind_text(request.kind)),
                  concat("The answer is ", result_text(operation),
                         operation.writes() ? concat(", for ", written_text(request)) : "", "."));
  }

  /// Returns the latest operation that had shown the key to hold a value other than `seen` before the last
  /// one began, or null.
  [[nodiscard]] const KeyOperation* missed_operation(std::optional<int64_t> seen) const {
    if (!seen && !last_.ended_as(Answer::Kind::missing_key)) return nullptr;
    const KeyOperation* missed = nullptr;
    for (const KeyOperation& operation : proof_.operations())
      if (operation.ended_as(Answer::Kind::ok) && operation.answered < last_.invoked &&
          (operation.writes() ? operation.request->id : operation.answer->value) != seen &&
          (missed == nullptr || operation.answered > missed->answered))
        missed = &operation;
    return missed;
  }

  void explain_refused_write(const KeyOperation& refused) {
    failure_.verdict(answerer(refused), " refused ", operation_text(*refused.request), " with ",
                     error_text(*refused.answer), ", but it took effect on key ", refused.request->key, ".");
    failure_.advice(
        "Errors such as 11 and 14 promise that nothing has happened. Once a request is in a log or has been "
        "forwarded, it may still be committed, so answer with error 0 or 13, or not at all.");
    failure_.invocation_step(refused.invoked);
  }

  void explain_foreign_value() {
    failure_.verdict(last_answer_text(), ", but no client has written ",
                     last_.writes() ? concat(last_.request->from) : "that value", " to that key.");
    failure_.advice(
        "Answer a read or a cas of a missing key with error 20, and return values just as they were written. "
        "Check that each client gets the result of its own entry, even after a new leader has replaced "
        "entries.");
  }

  void explain_missed_write(const KeyOperation& missed) {
    failure_.verdict(last_answer_text(), ", although ", operation_text(*missed.request), " had already ",
                     missed.writes() ? "succeeded" : concat("returned ", result_text(missed)), ".");
    failure_.advice(
        "Either the answer came from a stale copy of the store, or a committed write was lost or never "
        "applied. "
        "Put reads in the log too, and answer each request when the leader applies its entry.");
    if (last_.writes() || has_relayed()) return;

    const Evidence& evidence = now_.evidence;
    const int64_t term = evidence.server(now_.server()).led_term;
    if (term == 0 || evidence.server(now_.server()).heard_leader_term > term) return;
    const EventIndex elected = evidence.leader_of(term)->event;
    if (const int64_t latest = evidence.latest_leader_term(); latest > term) {
      const Leadership& successor = *evidence.leader_of(latest);
      failure_.leadership_step(successor.event, successor.server, latest,
                               concat(name_, ", the leader of term ", term, ", has not heard from it."));
      failure_.advice(
          "A leader may have been deposed without knowing it. Put reads in the log too, or answer a read "
          "only "
          "when a majority has acknowledged a heartbeat that was sent after the read arrived.");
      failure_.lesson(lessons::kReads);
      failure_.same_bug_as("R12.round");
    } else if (missed.answered < elected && evidence.wire_is_complete() && !has_spread_own_entry(term)) {
      failure_.leadership_step(elected, now_.server(), term,
                               "It has yet to commit an entry of its own term.");
      failure_.advice(
          "A new leader does not know how much of its log is committed. Put reads in the log too, or commit "
          "a "
          "no-op after the election and apply it before answering any read.");
      failure_.lesson(lessons::kReads);
      failure_.same_bug_as("R12.term");
    }
  }

  void explain_unknown() {
    failure_.verdict(last_answer_text(), ", and no order of the operations on that key explains this.");
    failure_.advice(
        "Apply each committed entry exactly once and in order, and answer with the result of applying it. A "
        "request that is forwarded twice must not take effect twice.");
  }

  /// Returns whether the server that has answered may only have passed on another server's answer.
  [[nodiscard]] bool has_relayed() const {
    for (EventIndex i = last_.invoked; i < now_.index; ++i)
      if (const Event& event = now_.transcript.events[i];
          event.type == EventType::sent && event.server == now_.server() &&
          now_.transcript.message(event.message).raft.relays &&
          now_.transcript.message(event.message).reply_to == 0)
        return true;
    return false;
  }

  /// Returns whether an entry of `term` has reached any follower.
  [[nodiscard]] bool has_spread_own_entry(int64_t term) const {
    for (EventIndex i = now_.evidence.leader_of(term)->event; i < now_.index; ++i) {
      const Event& event = now_.transcript.events[i];
      if (event.type != EventType::delivered) continue;
      const std::vector<LogEntry>& entries = now_.transcript.message(event.message).raft.entries;
      if (!entries.empty() && entries.back().term == term) return true;
    }
    return false;
  }

  const Moment& now_;
  const KeyHistory& proof_;
  const KeyOperation& last_;  ///< The operation whose answer has left no order.
  std::string name_;
  FailureBuilder failure_;
};

}  // namespace

std::optional<Failure> check_linearizability(const Moment& now) {
  if (now.event.type != EventType::answered ||
      now.evidence.operation(now.event.command).answered != now.index)
    return std::nullopt;
  KeyHistory history(now, now.transcript.operation(now.event.command).key);
  if (history.check() != Linearizable::no) return std::nullopt;
  KeyHistory proof = history;
  proof.keep_only_proof();
  // The last answer can be unnecessary only if an earlier search ran out of its budget.
  if (proof.find(now.event.command)->answer != nullptr) return ImpossibleHistory(now, proof).describe();
  if (history.find(now.event.command)->answer == nullptr) return std::nullopt;
  return ImpossibleHistory(now, history).describe();
}

}  // namespace paxoscope::testing::checks
