// Porcupine's two forms of a history: a record for each operation, with its call and return times, or a call
// event and a return event that share an Id.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "history/readers/event.h"

namespace paxoscope::histories {

/// Returns whether `event` describes a whole operation, rather than an invocation or a completion.
bool is_operation_record(const Event& event);
/// Returns whether `event` has the Kind and Id of Porcupine's call and return events.
bool is_porcupine_event(const Event& event);

/// Collects records in any order, and turns them into events in the order of their times.
class OperationRecords {
 public:
  /// Adds a record, or one of Porcupine's events. The first call decides which form the history has.
  Result<void> add(const Event& event);
  /// Interprets and validates the records. Call it once, after the last add().
  Result<void> finish();
  /// As in Porcupine, two operations overlap if one is called at the very time at which the other returns.
  Result<void> replay(const EventSink& sink) const;
  /// Returns whether some operation was given by a number, whose meaning is only a convention.
  [[nodiscard]] bool has_numbered_operations() const { return has_numbered_operations_; }
  /// Returns whether the unused fields hold Go's zero value 0, which a key without a value then has too.
  [[nodiscard]] bool absent_is_zero() const { return has_zero_fields_ && !has_other_values_; }

 private:
  struct Record {
    static Value missing() { return Value::value_t::discarded; }

    Value client = missing(), f = missing(), key = missing(), argument = missing(), result = missing();
    Value call = missing(), returned = missing();
    uint32_t line = 0;
    uint32_t return_line = 0;
    bool has_input_object = false;
    bool has_output_object = false;
  };

  static Result<void> take_fields(const Value& object, bool is_output, Record& record);
  Result<void> add_porcupine_event(const Event& event);
  Result<void> interpret(Record& record, bool outputs_are_objects);
  Result<void> name_operation(Record& record);
  static Result<void> check(const Record& record);
  static Event event_of(const Record& record, const char* type);

  std::vector<Record> records_;
  std::map<std::string, size_t> open_calls_;  ///< By Id: the index of a record whose return event is to come.
  uint64_t porcupine_events_ = 0;
  bool has_numbered_operations_ = false;
  bool has_zero_fields_ = false;
  bool has_other_values_ = false;  ///< An argument is a string, or a read's result is not a number.
};

}  // namespace paxoscope::histories
