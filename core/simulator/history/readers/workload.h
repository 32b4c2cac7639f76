// Which operations each model has, and which workload a history records.
#pragma once

#include <span>

#include "history/readers/event.h"

namespace paxoscope::histories {

/// An operation that at least one model supports.
struct OperationType {
  const char* f;
  HistoryKind kind;
  bool in_register, in_cas_register, in_kv;

  bool belongs_to(HistoryModel model) const {
    if (model == HistoryModel::kv) return in_kv;
    return model == HistoryModel::cas_register ? in_cas_register : in_register;
  }
};

/// The operation with this name, or nullptr.
const OperationType* find_operation_type(std::string_view f);
/// The type of the operation that `invocation` starts. The error names the unsupported model, if known.
Result<const OperationType*> operation_type(const Event& invocation);

/// How the events of a history are interpreted.
struct Workload {
  HistoryModel model = HistoryModel::cas_register;
  bool independent = false;     ///< Every value is a `[key value]` pair.
  bool absent_is_zero = false;  ///< A key without a value reads as 0, as an integer does in Go.
};

/// Infers from a history's first events whatever `options` leaves unset.
/// Fails if they contain an operation that no model supports.
Result<Workload> detect_workload(std::span<const Event> events, const ReadOptions& options);

}  // namespace paxoscope::histories
