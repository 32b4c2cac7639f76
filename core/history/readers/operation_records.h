// Histories with one record for each operation, with its call and return times, as Porcupine's users keep
// them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "history/readers/event.h"

namespace paxoscope::histories {

/// Returns whether `event` describes a whole operation, rather than an invocation or a completion.
bool is_operation_record(const Event& event);

/// Collects records in any order, and turns them into events in the order of their times.
class OperationRecords {
 public:
  Result<void> add(const Event& event);
  /// As in Porcupine, two operations overlap if one is called at the very time at which the other returns.
  Result<void> replay(const EventSink& sink) const;
  /// Returns whether some operation was given by a number, whose meaning is only a convention.
  [[nodiscard]] bool has_numbered_operations() const { return has_numbered_operations_; }

 private:
  struct Record {
    Value client, f, key, argument, result, call, returned;  ///< A field that is missing is discarded.
    uint32_t line = 0;
  };

  static Result<void> take_fields(const Value& object, bool is_output, Record& record);
  Result<void> name_operation(Record& record);
  static Result<void> check(const Record& record);
  static Event event_of(const Record& record, const char* type);

  std::vector<Record> records_;
  bool has_numbered_operations_ = false;
};

}  // namespace paxoscope::histories
