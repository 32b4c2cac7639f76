#include "history/readers/operation_records.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "base/sort_items.h"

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

bool names_read(const Value& f) {
  return f == "read" || f == "get";
}

}  // namespace

bool is_operation_record(const Event& event) {
  const auto fields = event.fields.items();
  return event.find("type") == nullptr && std::any_of(fields.begin(), fields.end(), [](const auto& field) {
           return plain_field_name(field.key()) == "call";
         });
}

Result<void> OperationRecords::take_fields(const Value& object, bool is_output, Record& record) {
  for (const auto& [typed_name, value] : object.items()) {
    const std::string name = plain_field_name(typed_name);
    if ((name == "input" || name == "output") && value.is_object()) {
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
      !is_empty_value(record.f == 0 ? record.argument : record.result))
    return fail("\"op\" must name the operation, such as \"get\" or \"put\"");
  record.f = kNames[record.f.get<size_t>()];
  has_numbered_operations_ = true;
  return {};
}

Result<void> OperationRecords::check(const Record& record) {
  if (!record.call.is_number())
    return fail("\"call\" must be a number: the time at which the operation began");
  if (!is_given(record.returned)) return {};
  if (!record.returned.is_number() || record.returned < record.call)
    return fail(
        "\"return\" must be a number that is at least \"call\"; leave it out if the operation never "
        "returned");
  if (names_read(record.f) && record.result.is_null() && !is_empty_value(record.argument))
    return fail(
        "this read has both a \"value\" and an \"output\" of null; remove the one that is not its result");
  if (record.f == "cas" && !record.result.is_boolean())
    return fail("the \"output\" of a cas must be true or false");
  if (record.f != "cas" && !names_read(record.f) && !is_empty_value(record.result) && record.result != true &&
      record.result != record.argument && plain_field_name(text_of(record.result)) != "ok")
    return fail(
        "the \"output\" of a write is not understood; leave out a write that failed, or its \"return\" if it "
        "timed out");
  return {};
}

Result<void> OperationRecords::add(const Event& event) {
  const Value missing(Value::value_t::discarded);
  Record record{missing, missing, missing, missing, missing, missing, missing, event.line};
  const Result<void> read =
      take_fields(event.fields, false, record).and_then([&] { return name_operation(record); }).and_then([&] {
        return check(record);
      });
  if (!read) return fail_at(event.line, read.error().text);
  if (!is_given(record.client)) record.client = concat("#", records_.size() + 1);
  // A flat record has a read's result as its value.
  if (names_read(record.f) && record.result.is_discarded()) record.result = record.argument;
  records_.push_back(std::move(record));
  return {};
}

Event OperationRecords::event_of(const Record& record, const char* type) {
  Event event{Value::object({{"process", record.client}, {"type", type}, {"f", record.f}}), record.line};
  if (is_given(record.key)) event.fields["key"] = record.key;
  const bool is_completion = event.word("type") == "ok";
  if (const Value& value = is_completion && names_read(record.f) ? record.result : record.argument;
      !value.is_discarded())
    event.fields["value"] = value;
  if (is_completion && record.f == "cas") event.fields["applied"] = record.result;
  return event;
}

Result<void> OperationRecords::replay(const EventSink& sink) const {
  // Position 2i is the call of record i, and 2i + 1 its return.
  std::vector<size_t> order;
  bool has_line_each = true;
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
