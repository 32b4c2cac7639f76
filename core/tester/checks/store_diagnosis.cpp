#include "checks/store_diagnosis.h"

#include <algorithm>
#include <map>

#include "base/quantity.h"
#include "checks/store_evidence.h"
#include "checks/store_failure.h"

namespace paxoscope::testing::checks {
namespace {

bool holds_text(const Value& value, const std::string& part) {
  return value.text.find(part) != std::string::npos ||
         std::ranges::any_of(value.items, [&](const Value& item) { return holds_text(item, part); });
}

/// The violation is already proven. This looks for the simplest symptom, and then for evidence of its cause.
class StoreDiagnosis {
 public:
  StoreDiagnosis(const Moment& now, const ClerkOperation& last)
      : now_(now),
        transcript_(now.transcript),
        last_(last),
        has_versions_(transcript_.front_end.clerks == ClerkInterface::versions),
        evidence_(now),
        answer_(evidence_.last_call(last)),
        server_(answer_ != nullptr ? answer_->server : 0),
        name_(server_ != 0 ? now.name(server_) : ""),
        failure_(transcript_, RaftCheck::linearizable, server_),
        steps_(transcript_, failure_) {
    for (const ClerkOperation& operation : transcript_.clerk_operations)
      if (operation.key == last.key) operations_.push_back(&operation);
  }

  Failure describe() {
    failure_.rule(
        "Each operation takes effect once, at some instant between its call and its return (Raft paper, "
        "§8).");
    failure_.lesson(lessons::kLinearizability);
    std::optional<StoreBug> bug = explain_refused_put();
    if (!bug && !has_symptom_) bug = explain_duplicate();
    if (!bug && !has_symptom_) bug = explain_missing_write();
    if (!has_symptom_) bug = explain_foreign_result();
    steps_.returned(last_);
    if (bug) {
      Failure named = finish_as(failure_, *bug);
      if (layer_is_open_) named.layer = Layer::unknown;
      return named;
    }
    failure_.advice(
        "Apply each committed entry exactly once and in order, answer with the result of applying the "
        "request's own entry, and return that result from the Clerk.");
    Failure failure = failure_.finish();
    failure.layer = Layer::unknown;
    return failure;
  }

 private:
  using Outcome = ClerkOperation::Outcome;
  using Entries = StoreEvidence::Entries;

  template <class... Pieces>
  void symptom(const Pieces&... pieces) {
    has_symptom_ = true;
    failure_.verdict(pieces...);
  }

  [[nodiscard]] std::string last_text() const {
    return concat(steps_.text(last_), " returned ", steps_.result(last_));
  }

  void entry_step(EventIndex delivery, const std::string& detail) {
    const Event& event = transcript_.events[delivery];
    failure_.step(delivery, concat(now_.name(event.server), "'s service receives entry ", event.index),
                  detail);
  }

  /// A Put has returned ErrVersion, but its value was read or no other Put can have changed the version.
  std::optional<StoreBug> explain_refused_put() {
    for (const ClerkOperation* put : operations_) {
      if (put->outcome() != Outcome::wrong_version) continue;
      const auto read = std::ranges::find_if(
          operations_, [&](const ClerkOperation* other) { return times_shown(*other, *put) > 0; });
      const bool has_rival = std::ranges::any_of(operations_, [&](const ClerkOperation* other) {
        return other != put && other->writes() && other->version == put->version &&
               other->outcome() != Outcome::wrong_version;
      });
      if (read == operations_.end() && (put != &last_ || has_rival)) continue;
      const Entries entries = evidence_.entries_of(*put);
      if (read != operations_.end()) {
        symptom(steps_.text(*put), " returned ", put->result.error, ", but ", steps_.text(**read),
                " read its value.");
        steps_.returned(**read);
      } else {
        symptom(last_text(), ", although the key had that version and no other Put has changed it.");
      }
      steps_.returned(*put);
      std::vector<const ClerkCall*> delivered = evidence_.calls_of(*put);
      std::erase_if(delivered, [](const ClerkCall* call) { return !call->delivered; });
      const ClerkCall* answer = evidence_.last_call(*put);
      if (answer == nullptr || put->result.error != "ErrVersion" || delivered.size() < 2 ||
          (evidence_.shows_values() && entries.size() < 2))
        return cause_in_replies();
      if (!entries.empty())
        entry_step(entries.begin()->second,
                   concat("It holds an earlier attempt at ", steps_.text(*put), "."));
      steps_.delivered(*answer, "The Clerk has sent it again.");
      // A service that keeps a duplicate table may have lost it instead.
      layer_is_open_ = entries.size() > 1 &&
                       add_restoration(answer->server, entries.begin()->first, entries.rbegin()->first - 1);
      return StoreBug::omits_maybe;
    }
    return std::nullopt;
  }

  std::optional<StoreBug> explain_duplicate() {
    if (has_versions_) return std::nullopt;
    for (const ClerkOperation* write : operations_) {
      if (times_shown(last_, *write) <= evidence_.writers_of(*write)) continue;
      symptom(last_text(), ", in which ", write->value, " occurs more often than it was appended.");
      const Entries entries = evidence_.entries_of(*write);
      // If every Append takes effect twice, a second entry is a coincidence.
      if (times_shown(last_, *write) <= entries.size()) {
        const StoreBug bug = cause_of_second_entry(*write);
        return evidence_.has_appended_once() ? std::optional(bug) : std::nullopt;
      }
      steps_.began(*write);
      if (entries.empty()) return std::nullopt;
      entry_step(entries.begin()->second, concat("It holds ", steps_.text(*write), "."));
      return add_early_snapshot(*write, entries.begin()->first) ? StoreBug::snapshot_ahead
                                                                : StoreBug::replayed_entry;
    }
    return std::nullopt;
  }

  /// Requires that the write has taken effect in two entries.
  StoreBug cause_of_second_entry(const ClerkOperation& write) {
    steps_.began(write);
    const Entries entries = evidence_.entries_of(write);
    const auto [first, first_delivery] = *entries.begin();
    const auto [second, second_delivery] = *entries.rbegin();
    entry_step(first_delivery, concat("It holds ", steps_.text(write), "."));
    const std::vector<const ClerkCall*> calls = evidence_.calls_of(write);
    const ClerkCall* resent = nullptr;
    for (const ClerkCall* call : calls)
      if (call->delivered && *call->delivered < second_delivery &&
          (resent == nullptr || call->delivered > resent->delivered))
        resent = call;
    // A Clerk that renumbers its retries leaves the service no way to recognize them.
    layer_is_open_ = resent == nullptr || resent->arguments != calls.front()->arguments;
    if (resent != nullptr)
      steps_.delivered(*resent, layer_is_open_ ? "It differs from the Clerk's first request for this write."
                                               : "It is a copy of the same request.");
    entry_step(second_delivery, "It holds that write again.");
    // The snapshot is to blame only if the table has worked, and no other request can have changed it.
    const auto intervenes = [&, from = first_delivery, to = second_delivery](const ClerkCall& call) {
      const ClerkOperation& other = transcript_.clerk_operations[call.operation];
      return other.clerk == write.clerk && &other != &write && call.delivered < to && call.answered > from;
    };
    return add_restoration(server_, first, second - 1) && evidence_.has_dropped_duplicate() &&
                   std::ranges::none_of(transcript_.clerk_calls, intervenes)
               ? StoreBug::table_not_in_snapshot
               : StoreBug::applied_twice;
  }

  /// Adds the step in which the server restored a snapshot with an index in this range, if it did.
  bool add_restoration(ServerId server, int64_t first, int64_t last) {
    const std::optional<StoreEvidence::Restoration> restored = evidence_.restoration(server, first, last);
    if (!restored) return false;
    const bool restarts = transcript_.events[restored->event].type == EventType::started;
    failure_.step(restored->event,
                  concat(now_.name(server), restarts ? " restarts from" : " gets", " a snapshot up to index ",
                         restored->index),
                  "It includes that write.");
    return true;
  }

  /// Adds the steps in which the answering server got the write from a snapshot before its entry, if it did.
  bool add_early_snapshot(const ClerkOperation& write, int64_t index) {
    for (EventIndex i = write.invoked; i < now_.index; ++i) {
      const Event& taken = transcript_.events[i];
      if (taken.type != EventType::snapshot_taken || taken.index >= index ||
          taken.text.find(write.value) == std::string::npos ||
          !add_restoration(server_, taken.index, taken.index))
        continue;
      failure_.step(i, concat(now_.name(taken.server), "'s service calls Snapshot(", taken.index, ")"),
                    concat("The snapshot contains the value of entry ", index, "."));
      return true;
    }
    return false;
  }

  /// Returns the operation that shows a write to have been complete before the last one began, or null.
  [[nodiscard]] const ClerkOperation* earlier_proof_of(const ClerkOperation& write) const {
    if (write.outcome() == Outcome::ok && write.returned < last_.invoked) return &write;
    for (const ClerkOperation* read : operations_)
      if (times_shown(*read, write) > 0 && read->returned < last_.invoked && evidence_.writers_of(write) == 1)
        return read;
    return nullptr;
  }

  /// Returns how often the last result would have to show the write's value, if that was complete by then.
  [[nodiscard]] size_t times_expected(const ClerkOperation& write) const {
    const ClerkOperation* base = evidence_.base_of(last_);
    return std::ranges::count_if(operations_, [&](const ClerkOperation* other) {
      return other->value == write.value && other->invoked <= write.invoked &&
             (base == nullptr || (base->returned && base->returned < other->invoked));
    });
  }

  [[nodiscard]] bool is_missing(const ClerkOperation& write) const {
    if (!has_versions_) return times_shown(last_, write) < times_expected(write);
    return write.version >= (last_.writes() ? last_.version : last_.result.version) &&
           (!last_.writes() || last_.outcome() == Outcome::ok);
  }

  std::optional<StoreBug> explain_missing_write() {
    for (size_t i = operations_.size(); i-- > 0;) {
      const ClerkOperation& write = *operations_[i];
      const ClerkOperation* proof = write.writes() && &write != &last_ ? earlier_proof_of(write) : nullptr;
      if (proof == nullptr || !is_missing(write)) continue;
      if (!has_versions_ && times_expected(write) > 1)
        symptom(last_text(), ", in which ", write.value, " occurs ",
                quantity(times_shown(last_, write), "time"), ", although C", write.clerk, " had appended it ",
                times_expected(write), " times.");
      else
        symptom(last_text(), ", although ", steps_.text(*proof),
                proof->writes() ? " had already returned." : concat(" had already seen ", write.value));
      steps_.returned(*proof);
      steps_.began(last_);
      return cause_of_missing(write);
    }
    return std::nullopt;
  }

  std::optional<StoreBug> cause_of_missing(const ClerkOperation& write) {
    if (const std::optional<StoreBug> bug = cause_in_replies()) return bug;
    if (answer_ == nullptr) return std::nullopt;
    for (const ClerkOperation* sent : operations_) {
      if (last_.writes() || !sent->writes() || times_shown(last_, *sent) > 0 ||
          !holds_text(answer_->reply, sent->value))
        continue;
      failure_.step(answer_->answered.value_or(kNever), concat(name_, " answers that Get"),
                    concat("The reply contains ", sent->value));
      return StoreBug::misreports;
    }
    const Entries entries = evidence_.entries_of(write);
    if (entries.empty()) return std::nullopt;
    const auto [index, delivery] = *entries.begin();
    entry_step(delivery, concat("It holds ", steps_.text(write), "."));
    if (evidence_.index_at_answer(*answer_) < index) {
      steps_.delivered(*answer_, "It answers before its service has received that entry.");
      return last_.writes() || evidence_.logs_gets() || evidence_.entry_during(*answer_)
                 ? std::nullopt
                 : std::optional(StoreBug::local_read);
    }
    if (add_late_get()) return StoreBug::cached_result;
    if (!last_.writes() && evidence_.logs_gets() && !evidence_.has_entry_before_answer(last_))
      return std::nullopt;
    // Any missing write counts, because the loss of a conditional Put makes all later ones fail.
    for (const ClerkOperation* lost : operations_)
      if (const Entries own = lost->writes() && is_missing(*lost) ? evidence_.entries_of(*lost) : Entries();
          !own.empty() && add_stale_snapshot(own.begin()->first))
        return StoreBug::stale_snapshot;
    if (evidence_.was_deposed_during(*answer_)) return std::nullopt;  // The reply may be another entry's.
    return is_erased_by_copy(index) ? cause_of_second_entry(*evidence_.base_of(last_)) : StoreBug::lost_write;
  }

  /// Returns whether the last result begins with a Put that has entries both before and after `index`, and
  /// shows nothing from between them.
  [[nodiscard]] bool is_erased_by_copy(int64_t index) const {
    const ClerkOperation* base = evidence_.base_of(last_);
    const Entries copies = base != nullptr && !has_versions_ ? evidence_.entries_of(*base) : Entries();
    const auto second = copies.upper_bound(index);
    if (second == copies.begin() || second == copies.end()) return false;
    return std::ranges::none_of(operations_, [&](const ClerkOperation* write) {
      const Entries entries = times_shown(last_, *write) > 0 ? evidence_.entries_of(*write) : Entries();
      return !entries.empty() && entries.rbegin()->first < second->first;
    });
  }

  /// Looks for an operation on the key that has succeeded without having been applied.
  std::optional<StoreBug> cause_in_replies() {
    for (size_t i = operations_.size(); i-- > 0;) {
      const ClerkOperation& operation = *operations_[i];
      if (operation.outcome() == Outcome::unknown || (!operation.writes() && &operation != &last_)) continue;
      if (!evidence_.was_never_served(operation)) {
        if (add_reply_without_entry(operation)) return StoreBug::wrong_reply;
        continue;
      }
      steps_.began(operation, evidence_.calls_of(operation).empty()
                                  ? "It sends no request. Is the Clerk implemented?"
                                  : "No server serves any of its requests before it returns.");
      return StoreBug::gives_up;
    }
    return std::nullopt;
  }

  /// Adds the steps in which a handler answered after another operation's entry and before its own, if it
  /// did.
  bool add_reply_without_entry(const ClerkOperation& operation) {
    const ClerkCall* answer = evidence_.last_call(operation);
    if (answer == nullptr || !evidence_.shows_values() || (!operation.writes() && !evidence_.logs_gets()))
      return false;
    const std::optional<EventIndex> other = evidence_.entry_during(*answer);
    if (!other || evidence_.has_entry_before_answer(operation)) return false;
    failure_.culprit(answer->server);
    steps_.delivered(*answer);
    entry_step(*other, steps_.contents(transcript_.events[*other]));
    failure_.step(answer->answered.value_or(kNever),
                  concat(now_.name(answer->server), " answers that request"),
                  "Its service has received no entry for it.");
    return true;
  }

  /// Adds the steps in which the Clerk's earlier Get with the same result arrived late, if it did.
  bool add_late_get() {
    for (const ClerkCall& late : transcript_.clerk_calls) {
      const ClerkOperation& earlier = transcript_.clerk_operations[late.operation];
      if (earlier.clerk != last_.clerk || earlier.invoked >= last_.invoked || earlier.writes() ||
          last_.writes() || earlier.result.value != last_.result.value || late.server != server_ ||
          !(late.delivered > last_.invoked) || late.delivered > answer_->answered)
        continue;
      steps_.returned(earlier);
      steps_.delivered(late, "It belongs to that earlier Get.");
      return true;
    }
    return false;
  }

  /// Adds the step in which a server got a snapshot without an entry that it had, if that can have affected
  /// the answer. Another server passes the loss on in its own snapshots.
  bool add_stale_snapshot(int64_t missing_index) {
    const bool may_be_passed_on = evidence_.restoration(server_, missing_index, INT64_MAX).has_value();
    std::map<ServerId, int64_t> progress;
    for (EventIndex i = 0; i < now_.index; ++i) {
      const Event& event = transcript_.events[i];
      if (event.server != server_ && !may_be_passed_on) continue;
      int64_t& reached = progress[event.server];
      if (event.type == EventType::started) reached = 0;
      if (event.type != EventType::applied && event.type != EventType::snapshot_restored) continue;
      reached = std::max(reached, event.index);
      if (event.type == EventType::applied || event.index >= missing_index || missing_index > reached)
        continue;
      failure_.step(i,
                    concat(now_.name(event.server), "'s service gets a snapshot up to index ", event.index),
                    concat("It had already reached index ", reached, "."));
      return true;
    }
    return false;
  }

  /// Returns an Append that the Get shows although a Put has erased its first entry, or null.
  [[nodiscard]] const ClerkOperation* append_around_put(const ClerkOperation& read) const {
    const ClerkOperation* base = evidence_.base_of(read);
    const Entries puts = base != nullptr ? evidence_.entries_of(*base) : Entries();
    for (const ClerkOperation* write : operations_) {
      if (puts.empty() || times_shown(read, *write) == 0 || evidence_.writers_of(*write) > 1) continue;
      const Entries entries = evidence_.entries_of(*write);
      if (entries.size() > 1 && entries.begin()->first < puts.begin()->first &&
          puts.begin()->first < entries.rbegin()->first)
        return write;
    }
    return nullptr;
  }

  std::optional<StoreBug> explain_foreign_result() {
    symptom(last_text(), ", and no order of the operations on that key explains this.");
    if (const std::optional<StoreBug> bug = cause_in_replies()) return bug;
    // The last Get may only complete the proof that an earlier one was wrong.
    for (size_t i = operations_.size(); i-- > 0;) {
      const ClerkOperation& read = *operations_[i];
      const ClerkOperation* write = append_around_put(read);
      if (write == nullptr) continue;
      const ClerkOperation& put = *evidence_.base_of(read);
      symptom(steps_.text(read), " returned ", steps_.result(read), ", although ", steps_.text(put),
              " had erased ", write->value);
      entry_step(evidence_.entries_of(put).begin()->second, concat("It holds ", steps_.text(put), "."));
      steps_.returned(read);
      return cause_of_second_entry(*write);
    }
    steps_.began(last_);
    if (answer_ == nullptr) return std::nullopt;
    steps_.delivered(*answer_);
    return add_late_get() ? std::optional(StoreBug::cached_result) : std::nullopt;
  }

  const Moment& now_;
  const Transcript& transcript_;
  const ClerkOperation& last_;
  const bool has_versions_;
  const StoreEvidence evidence_;
  const ClerkCall* const answer_;  ///< The call that gave `last_` its result, or null.
  const ServerId server_;          ///< That call's server, or 0.
  const std::string name_;
  FailureBuilder failure_;
  ClerkSteps steps_;
  std::vector<const ClerkOperation*> operations_;  ///< Those on the last one's key.
  bool has_symptom_ = false;
  bool layer_is_open_ = false;  ///< Another part than the usual one may have caused the bug.
};

}  // namespace

Failure diagnose_clerk_history(const Moment& now, const ClerkOperation& last) {
  return StoreDiagnosis(now, last).describe();
}

}  // namespace paxoscope::testing::checks
