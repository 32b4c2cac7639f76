#include "checks/store_checks.h"

#include <algorithm>

#include "checks/store_diagnosis.h"
#include "checks/store_failure.h"
#include "history/linearizability.h"

namespace paxoscope::testing::checks {
namespace {

/// A search that needs more counts as passed, as in the course.
constexpr LinearizabilityBudget kClerkBudget{.steps = 300'000};
/// Our values are a little longer than the course's.
constexpr int64_t kLongerValueBytes = 16;

HistoryValue versioned_value(int64_t version, const std::string& value) {
  return HistoryValue::of(concat(version, ":", value));
}

/// A conditional Put is a compare-and-set, because it expects a version whose value the test has seen.
HistoryOperation as_history(const ClerkOperation& operation, bool has_versions) {
  using Outcome = ClerkOperation::Outcome;
  HistoryOperation result;
  result.invoked = operation.invoked;
  if (operation.outcome() != Outcome::unknown) result.returned = operation.returned.value_or(0);
  if (!operation.writes()) {
    result.value_seen = true;
    result.value = has_versions ? versioned_value(operation.result.version, operation.result.value)
                                : HistoryValue::of(operation.result.value);
    if (operation.result.error == "ErrNoKey")
      result.value = has_versions ? versioned_value(0, "") : HistoryValue();
  } else if (has_versions) {
    result.kind = HistoryKind::cas;
    result.expected = versioned_value(operation.version, operation.replaces);
    result.value = versioned_value(operation.version + 1, operation.value);
    if (!result.pending()) result.applied = operation.outcome() == Outcome::ok ? Applied::yes : Applied::no;
  } else {
    result.kind = operation.action == ClerkAction::put ? HistoryKind::write : HistoryKind::append;
    result.value = HistoryValue::of(operation.value);
  }
  return result;
}

Failure oversized_snapshot(const Moment& now) {
  FailureBuilder failure(now.transcript, RaftCheck::snapshots_agree, now.server());
  failure.verdict(now.name(now.server()), "'s snapshot has ", now.event.term,
                  " bytes, although one Clerk has written only one short key.");
  failure.rule(concat("The lab allows such a snapshot ", kMaxSmallSnapshotBytes, " bytes."));
  failure.lesson(lessons::kSnapshots);
  failure.step(now.index, concat(now.name(now.server()), " saves a snapshot of ", now.event.term, " bytes"));
  return finish_as(failure, StoreBug::snapshot_size);
}

}  // namespace

std::optional<Failure> check_clerk_history(const Moment& now) {
  if (now.event.type != EventType::operation_returned) return std::nullopt;
  const ClerkOperation& last = now.transcript.clerk_operations[static_cast<size_t>(now.event.index)];
  const bool has_versions = now.transcript.front_end.clerks == ClerkInterface::versions;
  // An unconditional write fits any order.
  if (last.outcome() == ClerkOperation::Outcome::unknown || (last.writes() && !has_versions))
    return std::nullopt;
  std::vector<HistoryOperation> history;
  for (const ClerkOperation& operation : now.transcript.clerk_operations)
    if (operation.key == last.key &&
        (operation.writes() || operation.outcome() == ClerkOperation::Outcome::ok))
      history.push_back(as_history(operation, has_versions));
  const HistoryValue initial = has_versions ? versioned_value(0, "") : HistoryValue();
  if (check_linearizable(history, initial.digest, kClerkBudget).verdict != Linearizable::no)
    return std::nullopt;
  return diagnose_clerk_history(now, last);
}

std::optional<Failure> DeliveryCheck::check_agreement(const Moment& now) const {
  const Event& second = now.event;
  const auto known = first_deliveries_.find(second.index);
  if (second.type != EventType::applied || second.is_uncertain || known == first_deliveries_.end())
    return std::nullopt;
  const Event& first = now.transcript.events[known->second];
  if (first.text == second.text) return std::nullopt;
  // The leader's service may have changed a command that it shares with its log, but not into another write.
  const auto has_own_write = [&](const Event& event, const Event& other) {
    const ClerkOperation* write = write_in(now.transcript, event.text);
    return write != nullptr && other.text.find(write->value) == std::string::npos;
  };
  if ((!first.accepted || !second.accepted) &&
      !(has_own_write(first, second) && has_own_write(second, first)))
    return std::nullopt;
  FailureBuilder failure(now.transcript, RaftCheck::decided_agree, second.server);
  const ClerkSteps steps(now.transcript, failure);
  failure.verdict(now.name(second.server), "'s Raft delivered another command at index ", second.index,
                  " than ", now.name(first.server), "'s had.");
  failure.rule("No two servers apply different entries at the same index (Raft paper, Figure 3 and §5.4.3).");
  failure.lesson(lessons::kStateMachines);
  failure.step(known->second, concat(now.name(first.server), "'s service receives entry ", first.index),
               steps.contents(first));
  failure.step(now.index, concat(now.name(second.server), "'s service receives another entry ", second.index),
               steps.contents(second));
  return failure.finish();
}

std::optional<Failure> DeliveryCheck::check_order(const Moment& now) const {
  const auto reached = reached_.find(now.event.server);
  if (now.event.type != EventType::applied || now.event.is_uncertain || reached == reached_.end())
    return std::nullopt;
  // An index that no service has ever received may hold a no-op, which some Rafts hide.
  const auto skipped = first_deliveries_.upper_bound(reached->second);
  if (skipped == first_deliveries_.end() || skipped->first >= now.event.index) return std::nullopt;
  // Before 2021, each solution had its own way to deliver a snapshot, which we cannot see.
  const ServerFacts& facts = now.evidence.server(now.server());
  if (facts.snapshot_wire_index + 1 >= skipped->first || facts.snapshot_index >= skipped->first)
    return std::nullopt;
  const std::string name = now.name(now.server());
  FailureBuilder failure(now.transcript, RaftCheck::apply_order, now.server());
  failure.verdict(name, "'s Raft delivered entry ", now.event.index, ", but not entry ", skipped->first, ".");
  failure.rule(
      "A server applies the committed entries in log order, without gaps (Raft paper, Figure 2 and §5.3).");
  failure.lesson(lessons::kStateMachines);
  failure.step(skipped->second, concat(now.name(now.transcript.events[skipped->second].server),
                                       "'s service receives entry ", skipped->first));
  failure.step(now.index, concat(name, "'s service receives entry ", now.event.index),
               concat("Its last one was ", reached->second, "."));
  return failure.finish();
}

void DeliveryCheck::add(const Moment& now) {
  const Event& event = now.event;
  if (event.type == EventType::started) reached_.erase(event.server);
  if (event.type == EventType::applied && !event.is_uncertain)
    first_deliveries_.try_emplace(event.index, now.index);
  if (event.type == EventType::applied || event.type == EventType::snapshot_restored)
    reached_[event.server] = std::max(reached_[event.server], event.index);
}

std::optional<Failure> check_store_snapshot(const Moment& now) {
  if (now.event.type != EventType::sizes || now.event.term <= kMaxSmallSnapshotBytes + kLongerValueBytes)
    return std::nullopt;
  const std::vector<ClerkOperation>& operations = now.transcript.clerk_operations;
  const auto is_like_first = [&](const ClerkOperation& operation) {
    return operation.clerk == operations[0].clerk && operation.key == operations[0].key &&
           operation.action == ClerkAction::put;
  };
  if (operations.empty() || !std::ranges::all_of(operations, is_like_first)) return std::nullopt;
  return oversized_snapshot(now);
}

bool holds_later_value(const Moment& now) {
  // Raft ignores a snapshot that is older than its own.
  if (now.event.index < now.evidence.server(now.server()).snapshot_index) return false;
  const std::vector<Event>& events = now.transcript.events;
  for (EventIndex i = now.index; i-- > now.evidence.server(now.server()).started;) {
    const Event& later = events[i];
    if (later.type != EventType::applied || later.server != now.server()) continue;
    if (later.index <= now.event.index) break;
    const ClerkOperation* write = write_in(now.transcript, later.text);
    if (write == nullptr || now.event.text.find(write->value) == std::string::npos) continue;
    const auto has_it_earlier = [&](const Event& event) {
      return event.type == EventType::applied && event.index <= now.event.index &&
             event.text.find(write->value) != std::string::npos;
    };
    if (std::none_of(events.begin(), events.begin() + now.index, has_it_earlier)) return true;
  }
  return false;
}

}  // namespace paxoscope::testing::checks
