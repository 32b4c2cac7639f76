// The clients' operations on one key, and whether any order explains their answers.
#pragma once

#include <vector>

#include "checks/evidence.h"
#include "history/linearizability.h"

namespace paxoscope::testing::checks {

struct KeyOperation {
  const Operation* request = nullptr;
  EventIndex invoked = 0;
  EventIndex answered = kNever;
  /// Null if the outcome is unknown. Otherwise it is a result that the request can have, or `failed`.
  const Answer* answer = nullptr;

  [[nodiscard]] bool ended_as(Answer::Kind kind) const { return answer != nullptr && answer->kind == kind; }
  [[nodiscard]] bool writes() const { return request->kind != OperationKind::read; }
};

/// It refers to the transcript, which must not grow while it is in use.
class KeyHistory {
 public:
  /// Collects the operations on `key` up to and including the current event.
  KeyHistory(const Moment& now, int64_t key);

  [[nodiscard]] Linearizable check() const;
  /// Forgets, from the oldest on, every answer without which there is still no order. check() must be `no`.
  void keep_only_proof();

  /// Returns the operations in the order of their IDs.
  [[nodiscard]] const std::vector<KeyOperation>& operations() const { return operations_; }
  /// Returns null if no operation on this key has this ID.
  [[nodiscard]] const KeyOperation* find(int64_t id) const;

 private:
  /// Returns, by position, whether an answer depends on the value that the operation writes.
  [[nodiscard]] std::vector<bool> observed_writes() const;

  std::vector<KeyOperation> operations_;
};

}  // namespace paxoscope::testing::checks
