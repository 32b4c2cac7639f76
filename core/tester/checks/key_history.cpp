#include "checks/key_history.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.h"

namespace paxoscope::testing::checks {
namespace {

/// Every value is written once, so a search that needs more than this is too rare to wait for.
constexpr LinearizabilityBudget kKeyBudget{.steps = 1'000'000};

bool is_possible_result(OperationKind request, Answer::Kind answer) {
  switch (answer) {
    case Answer::Kind::ok:
    case Answer::Kind::failed:
      return true;
    case Answer::Kind::missing_key:
      return request != OperationKind::write;
    case Answer::Kind::mismatch:
      return request == OperationKind::cas;
    case Answer::Kind::unknown:
      break;
  }
  return false;
}

HistoryValue stored_value(int64_t number) {
  return HistoryValue::of(std::to_string(number));
}

HistoryOperation as_history_operation(const KeyOperation& operation) {
  const Operation& request = *operation.request;
  // A refused operation, or a read without an answer, would constrain the order although it proves nothing.
  PAXO_ASSERT(operation.answer != nullptr ? !operation.ended_as(Answer::Kind::failed) : operation.writes());
  HistoryOperation result;
  result.invoked = operation.invoked;
  if (operation.answer != nullptr) result.returned = operation.answered;
  if (operation.ended_as(Answer::Kind::missing_key)) {
    result.value_seen = true;
    result.value = HistoryValue::null();
  } else if (request.kind == OperationKind::read) {
    result.value_seen = true;
    // No client writes the empty text, or anything else but an integer.
    if (operation.answer->value) result.value = stored_value(*operation.answer->value);
  } else {
    result.kind = request.kind == OperationKind::write ? HistoryKind::write : HistoryKind::cas;
    result.value = stored_value(request.id);
    result.expected = stored_value(request.from);
    if (operation.answer != nullptr)
      result.applied = operation.ended_as(Answer::Kind::ok) ? Applied::yes : Applied::no;
  }
  return result;
}

}  // namespace

KeyHistory::KeyHistory(const Moment& now, int64_t key) {
  for (const Operation& request : now.transcript.operations) {
    const OperationFacts facts = now.evidence.operation(request.id);
    if (request.key != key || facts.invoked == kNever) continue;
    PAXO_ASSERT(operations_.empty() || operations_.back().request->id < request.id);
    KeyOperation& operation = operations_.emplace_back(KeyOperation{&request, facts.invoked, facts.answered});
    if (facts.answered == kNever) continue;
    PAXO_ASSERT(facts.invoked < facts.answered && facts.answered <= now.index);
    const Answer& answer = *now.transcript.events[facts.answered].answer;
    if (is_possible_result(request.kind, answer.kind)) operation.answer = &answer;
  }
}

const KeyOperation* KeyHistory::find(int64_t id) const {
  const auto found =
      std::lower_bound(operations_.begin(), operations_.end(), id,
                       [](const KeyOperation& one, int64_t wanted) { return one.request->id < wanted; });
  return found != operations_.end() && found->request->id == id ? &*found : nullptr;
}

std::vector<bool> KeyHistory::observed_writes() const {
  std::vector<bool> observed(operations_.size());
  const auto observe = [&](int64_t value) {
    if (const KeyOperation* writer = find(value)) observed[writer - operations_.data()] = true;
  };
  for (const KeyOperation& operation : operations_)
    if (!operation.writes() && operation.ended_as(Answer::Kind::ok))
      observe(operation.answer->value.value_or(0));
  // A cas expects the value of an earlier operation, so one pass backwards follows whole chains.
  for (size_t i = operations_.size(); i-- > 0;) {
    const KeyOperation& cas = operations_[i];
    if (cas.request->kind == OperationKind::cas && (cas.ended_as(Answer::Kind::ok) || observed[i]))
      observe(cas.request->from);
  }
  return observed;
}

// Each write of unknown outcome doubles the search. One that nobody has observed can explain only that a
// later cas found another value, so it is left out together with those mismatches.
Linearizable KeyHistory::check() const {
  const std::vector<bool> observed = observed_writes();
  const auto is_left_out = [&](size_t i) { return operations_[i].answer == nullptr && !observed[i]; };
  EventIndex first_left_out_write = kNever;
  for (size_t i = 0; i < operations_.size(); ++i)
    if (operations_[i].writes() && is_left_out(i))
      first_left_out_write = std::min(first_left_out_write, operations_[i].invoked);

  std::vector<HistoryOperation> history;
  for (size_t i = 0; i < operations_.size(); ++i) {
    const KeyOperation& operation = operations_[i];
    const bool explained =
        operation.ended_as(Answer::Kind::mismatch) && first_left_out_write < operation.answered;
    const bool open_read = !operation.writes() && operation.answer == nullptr;
    if (!is_left_out(i) && !explained && !open_read && !operation.ended_as(Answer::Kind::failed))
      history.push_back(as_history_operation(operation));
  }
  return check_linearizable(history, initial_state(HistoryModel::cas_register), kKeyBudget).verdict;
}

void KeyHistory::keep_only_proof() {
  for (KeyOperation& operation : operations_) {
    const Answer* answer = std::exchange(operation.answer, nullptr);
    if (answer != nullptr && check() != Linearizable::no) operation.answer = answer;
  }
  PAXO_ASSERT(check() == Linearizable::no);
}

}  // namespace paxoscope::testing::checks
