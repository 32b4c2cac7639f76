#include "history/readers/operation_records.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "base/sort_items.h"
#include "history/readers/workload.h"

namespace paxoscope::histories {
namespace {

/// Returns the name without case or punctuation, so that Go's "ClientId" equals "client_id".
std::string plain_field_name(std::string_view name) {
  std::string plain = ascii_lowercase(name);
  std::erase_if(plain, [](char c) { return !is_ascii_alphanumeric(c); });
  return plain;
}

bool is_given(const Value& value) {
  return !value.is_discarded() && !value.is_null();
}

bool is_empty_value(const Value& value) {
  return !is_given(value) || (value.is_string() && text_of(value).empty());
}

/// Go writes every field of a struct, so a field that an operation does not use has its zero value.
bool is_zero_value(const Value& value) {
  return is_empty_value(value) || value == 0;
}

/// Returns whether `returned` is no time, but one of the numbers that programs write for "never".
bool means_never(const Value& returned, const Value& call) {
  if (!returned.is_number() || !call.is_number()) return false;
  constexpr int64_t kMaxSafeJavaScriptInteger = (int64_t{1} << 53) - 1;
  const double time = returned.get<double>();
  if (time == 0 || time == -1) return time < call.get<double>();
  return returned == INT32_MAX || returned == kMaxSafeJavaScriptInteger || time >= 0x1p63;
}

bool has_field(const Event& event, std::string_view plain_name) {
  const auto fields = event.fields.items();
  return std::any_of(fields.begin(), fields.end(),
                     [&](const auto& field) { return plain_field_name(field.key()) == plain_name; });
}

bool names_read(const Value& f) {
  return f == "read" || f == "get";
}

}  // namespace

bool is_operation_record(const Event& event) {
  return event.find("type") == nullptr && has_field(event, "call");
}

bool is_porcupine_event(const Event& event) {
  return event.find("type") == nullptr && has_field(event, "kind") && has_field(event, "id");
}

Result<void> OperationRecords::take_fields(const Value& object, bool is_output, Record& record) {
  for (const auto& [typed_name, value] : object.items()) {
    const std::string name = plain_field_name(typed_name);
    if ((name == "input" || name == "output") && value.is_object()) {
      (name == "input" ? record.has_input_object : record.has_output_object) = true;
      if (Result<void> taken = take_fields(value, name == "output", record); !taken) return taken;
      continue;
    }
    Value* field = name == "client" || name == "clientid" || name == "process" ? &record.client
                   : name == "op" || name == "f"                               ? &record.f
                   : name == "key"                                             ? &record.key
                   : name == "output" || (name == "value" && is_output)        ? &record.result
                   : name == "input" || name == "value"                        ? &record.argument
                   : name == "call"                                            ? &record.call
                   : name == "return"                                          ? &record.returned
                                                                               : nullptr;
    if (field == nullptr && (name == "metadata" || name == "index" || name == "id")) continue;
    // Such a field may say that the operation failed, so ignoring it could give a wrong verdict.
    if (field == nullptr)
      return fail(concat("the field ", quote(typed_name),
                         " is not understood; a record has client, op, key, value, output, call and return"));
    if (!field->is_discarded())
      return fail(concat("the field ", quote(typed_name), " repeats another; remove one"));
    *field = value;
  }
  return {};
}

Result<void> OperationRecords::name_operation(Record& record) {
  if (has_text(record.f)) {
    record.f = plain_field_name(text_of(record.f));
    return {};
  }
  // These numbers are those of Porcupine's key-value model, in which a get has no argument.
  constexpr const char* kNames[] = {"get", "put", "append"};
  if (!record.f.is_number_integer() || record.f < 0 || record.f > 2 || !is_given(record.key) ||
      !is_zero_value(record.f == 0 ? record.argument : record.result))
    return fail("\"op\" must name the operation, such as \"get\" or \"put\"");
  // Other models give this number to a delete or an increment.
  if (record.f == 2 && (!record.argument.is_string() || is_empty_value(record.argument)))
    return fail(
        R"(the operation 2 is an append only if its value is a non-empty string; write its name, as in "op":"delete")");
  record.f = kNames[record.f.get<size_t>()];
  has_numbered_operations_ = true;
  return {};
}

Result<void> OperationRecords::check(const Record& record) {
  if (!record.call.is_number())
    return fail("\"call\" must be a number: the time at which the operation began");
  // An unknown operation is reported later, by its name.
  if (!is_given(record.returned) || find_operation_type(text_of(record.f)) == nullptr) return {};
  if (!record.returned.is_number() || record.returned < record.call)
    return fail(
        "\"return\" must be a number that is at least \"call\"; leave it out if the operation never "
        "returned");
  if (names_read(record.f) && record.result.is_null() && !is_zero_value(record.argument))
    return fail(
        "this read has both a \"value\" and an \"output\" of null; remove the one that is not its result");
  if (record.f == "cas" && !record.result.is_boolean())
    return fail("the \"output\" of a cas must be true or false");
  if (record.f != "cas" && !names_read(record.f) && !is_zero_value(record.result) && record.result != true &&
      record.result != record.argument && plain_field_name(text_of(record.result)) != "ok")
    return fail(
        "the \"output\" of a write is not understood; leave out a write that failed, or its \"return\" if it "
        "timed out");
  return {};
}

Result<void> OperationRecords::add(const Event& event) {
  const bool has_events = records_.empty() ? !is_operation_record(event) : porcupine_events_ != 0;
  const Result<void> added =
      has_events ? add_porcupine_event(event)
                 : take_fields(event.fields, false,
                               records_.emplace_back(Record{.line = event.line, .return_line = event.line}));
  return added ? added : fail_at(event.line, added.error().text);
}

/// The position of an event in the file serves as its time.
Result<void> OperationRecords::add_porcupine_event(const Event& event) {
  Value kind, id, client, value = Record::missing();
  for (const auto& [typed_name, field] : event.fields.items()) {
    const std::string name = plain_field_name(typed_name);
    if (name == "kind")
      kind = has_text(field) ? Value(plain_field_name(text_of(field))) : field;
    else if (name == "id")
      id = field;
    else if (name == "value")
      value = field;
    else if (name == "clientid" || name == "client")
      client = field;
    else if (name != "metadata")
      return fail(concat("the field ", quote(typed_name),
                         " is not understood; an event has ClientId, Kind, Value and Id"));
  }
  const bool is_call = kind == false || kind == 0 || kind == "call" || kind == "callevent";
  if (!is_call && kind != true && kind != 1 && kind != "return" && kind != "returnevent")
    return fail(R"("Kind" must be false or "call" for a call, and true or "return" for a return)");
  if (id.is_null()) return fail(R"("Id" is missing; it pairs a call with its return)");
  const std::string name = to_json_text(id);
  const auto open = open_calls_.find(name);
  if (is_call && open != open_calls_.end())
    return fail(concat("the call on line ", records_[open->second].line,
                       " has the same \"Id\" and has not returned; give each operation its own"));
  if (!is_call && open == open_calls_.end())
    return fail(concat("no pending call has the \"Id\" ", quote(name), "; a return must follow its call"));

  Record& record =
      is_call ? records_.emplace_back(Record{.client = client, .line = event.line}) : records_[open->second];
  (is_call ? record.call : record.returned) = ++porcupine_events_;
  record.return_line = event.line;
  if (is_call)
    open_calls_.emplace(name, records_.size() - 1);
  else
    open_calls_.erase(open);
  if (value.is_discarded()) return {};
  return take_fields(Value::object({{is_call ? "input" : "output", value}}), false, record);
}

Result<void> OperationRecords::interpret(Record& record, bool outputs_are_objects) {
  if (Result<void> named = name_operation(record); !named) return named;
  const bool reads = names_read(record.f);
  // A flat record has a read's result as its value.
  if (reads && record.result.is_discarded() && !record.has_input_object && !record.has_output_object)
    record.result = std::exchange(record.argument, Record::missing());
  if (means_never(record.returned, record.call) && (is_zero_value(record.result) || record.result == false))
    record.returned = nullptr;
  if (Result<void> checked = check(record); !checked) return checked;
  has_zero_fields_ |= reads ? record.argument == 0 : record.result == 0 && record.argument != 0;
  has_other_values_ |= has_text(record.argument);
  if (!reads || !is_given(record.returned)) return {};
  // Go's omitempty leaves out a zero value.
  if (record.has_output_object && record.result.is_discarded()) record.result = nullptr;
  if (!record.has_output_object &&
      (record.result.is_discarded() || (record.result.is_null() && outputs_are_objects)))
    return fail(
        R"(this read has returned, but has no result; give its "output", or leave out its return if it timed out)");
  has_other_values_ |= !record.result.is_number();
  return {};
}

Result<void> OperationRecords::finish() {
  const bool outputs_are_objects = std::any_of(records_.begin(), records_.end(), [](const Record& record) {
    return record.has_output_object && !record.result.is_discarded();
  });
  for (size_t i = 0; i < records_.size(); ++i) {
    Record& record = records_[i];
    if (const Result<void> read = interpret(record, outputs_are_objects); !read)
      return fail_at(record.line, read.error().text);
    if (!is_given(record.client)) record.client = concat("#", i + 1);
  }
  return {};
}

Event OperationRecords::event_of(const Record& record, const char* type) {
  Event event{Value::object({{"process", record.client}, {"type", type}, {"f", record.f}}), record.line};
  if (is_given(record.key)) event.fields["key"] = record.key;
  const bool is_completion = event.word("type") == "ok";
  if (is_completion) event.line = record.return_line;
  if (const Value& value = is_completion && names_read(record.f) ? record.result : record.argument;
      !value.is_discarded())
    event.fields["value"] = value;
  if (is_completion && record.f == "cas") event.fields["applied"] = record.result;
  return event;
}

Result<void> OperationRecords::replay(const EventSink& sink) const {
  // Position 2i is the call of record i, and 2i + 1 its return.
  std::vector<size_t> order;
  bool has_line_each = porcupine_events_ == 0;
  for (size_t i = 0; i < records_.size(); ++i) {
    order.push_back(2 * i);
    if (is_given(records_[i].returned)) order.push_back(2 * i + 1);
    has_line_each &= i == 0 || records_[i].line > records_[i - 1].line;
  }
  const auto time_of = [&](size_t position) -> const Value& {
    return position % 2 == 0 ? records_[position / 2].call : records_[position / 2].returned;
  };
  sort_items(order, [&](size_t a, size_t b) {
    return time_of(a) != time_of(b) ? time_of(a) < time_of(b) : std::pair(a % 2, a) < std::pair(b % 2, b);
  });

  std::map<std::string, std::set<uint32_t>> busy_lanes;  // By client.
  std::vector<uint32_t> lanes(records_.size());
  for (const size_t position : order) {
    const Record& record = records_[position / 2];
    std::set<uint32_t>& busy = busy_lanes[to_json_text(record.client)];
    uint32_t& lane = lanes[position / 2];
    const auto send = [&](const char* type) {
      Event event = event_of(record, type);
      event.lane = lane;
      event.is_whole_line = has_line_each;
      return sink(std::move(event));
    };
    const bool is_call = position % 2 == 0;
    if (is_call && !busy.empty()) lane = busy.contains(0) ? *busy.rbegin() + 1 : 0;
    if (Result<void> sent = send(is_call ? "invoke" : "ok"); !sent) return sent;
    if (!is_call)
      busy.erase(lane);
    else if (is_given(record.returned))
      busy.insert(lane);
    else if (Result<void> sent = send("info"); !sent)
      return sent;
  }
  return {};
}

}  // namespace paxoscope::histories
