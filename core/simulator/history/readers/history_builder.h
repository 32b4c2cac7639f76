// Pairs invocations with their completions.
#pragma once

#include <unordered_map>

#include "history/readers/event.h"
#include "history/readers/nemesis_tracker.h"
#include "history/readers/time_order.h"
#include "history/readers/workload.h"

namespace paxoscope::histories {

/// Turns events into the checker's operations, one event at a time.
class HistoryBuilder {
 public:
  HistoryBuilder(Format format, Workload workload, ReadOptions options);

  /// Adds the next event. After an error the builder must not be used again.
  Result<void> add(const Event& event);
  /// Returns the history. Operations that are still open stay indeterminate.
  Result<RecordedHistory> finish() &&;

 private:
  static constexpr size_t kIdle = SIZE_MAX;

  Result<void> dispatch(const Event& event, const OperationType* type);
  Result<void> invoke(const Event& event, uint32_t process, const OperationType& type);
  Result<void> read_argument(const Value* argument, HistoryOperation& operation, RecordedOperation& record);
  Result<void> complete(const Event& event, size_t index, std::string_view outcome);
  Result<void> read_result(const Event& event, size_t index);
  Result<HistoryValue> to_value(const Value& value) const;
  void note_observed(const Value& value);
  uint32_t process_index(const Value& process, uint32_t lane);
  uint64_t key_index(const Value* key);
  void drop_failed();
  void forget_lost_reads();

  Workload workload_;
  ReadOptions options_;
  RecordedHistory history_;
  uint64_t events_ = 0;
  std::unordered_map<std::string, uint32_t> process_indexes_;
  std::unordered_map<std::string, uint64_t> key_indexes_;
  std::vector<size_t> open_;           ///< Per process: the index of its open operation, or kIdle.
  std::vector<bool> failed_;           ///< Per operation.
  std::vector<size_t> unknown_reads_;  ///< The reads that returned the string "unknown".
  bool writes_only_numbers_ = true;
  bool only_reads_and_writes_ = true;
  bool has_appends_ = false;
  ObservedPrefixes observed_;
  NemesisTracker nemesis_;
  TimeOrder times_;
};

}  // namespace paxoscope::histories
