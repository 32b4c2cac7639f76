// Reads JSON input one object at a time, so that a file of any size is streamed.
#include <cstdlib>

#include "base/json_parser.h"
#include "base/words.h"
#include "history/readers/event.h"

namespace paxoscope::histories {

namespace {

/// The size of an event bounds the number of its values.
constexpr JsonLimits kEventLimits{.max_depth = kMaxNesting, .max_values = SIZE_MAX};

/// An integer beyond 64 bits stays text, because rounding it would make different values equal.
Value value_of_json_number(std::string_view text) {
  if (const auto natural = parse_integer<uint64_t>(text)) return *natural;
  if (const auto integer = parse_integer<int64_t>(text)) return *integer;
  if (text.find_first_not_of("-0123456789") == std::string_view::npos) return make_atom(text);
  return std::strtod(std::string(text).c_str(), nullptr);
}

Value value_of_json(const JsonValue& json) {
  if (json.type == JsonType::boolean) return json.is_true();
  if (json.type == JsonType::number) return value_of_json_number(json.text);
  if (json.type == JsonType::string) return std::string(json.text);
  if (!json.given()) return nullptr;
  Value collection = json.type == JsonType::array ? Value::array() : Value::object();
  for (const JsonValue& item : json) {
    if (json.type == JsonType::array)
      collection.push_back(value_of_json(item));
    else
      collection[std::string(item.key)] = value_of_json(item);
  }
  return collection;
}

/// Reads the object that starts at the next byte. It looks further ahead until the whole object is in view.
Result<Value> read_json_object(TextInput& input, JsonParser& parser) {
  constexpr size_t kFirstWindowBytes = 4096;
  const uint32_t first_line = input.line();
  for (size_t window = kFirstWindowBytes;; window = std::min<size_t>(window * 4, kMaxEventBytes)) {
    std::string_view rest = input.lookahead(window);
    const size_t available = rest.size();
    const Result<const JsonValue*> object = parser.parse_prefix(rest);
    if (!object && object.error().id == kJsonEndsEarly) {
      if (available < window)
        return fail("the JSON object that starts here is not closed; is the file truncated?");
      if (window == kMaxEventBytes) return fail(event_too_large_message());
      continue;
    }
    for (size_t consumed = rest.size(); consumed < available; ++consumed) input.get();
    if (object) return Result<Value>(tl::in_place, value_of_json(**object));
    return fail(concat("the JSON object that starts here is invalid",
                       input.line() == first_line ? "" : concat(" on line ", input.line()), ": ",
                       object.error().text));
  }
}

int skip_json_separators(TextInput& input) {
  while (is_blank(input.peek()) || input.peek() == ',') input.get();
  return input.peek();
}

std::string quote_rest_of_line(TextInput& input) {
  const std::string_view ahead = input.lookahead(64);
  return quote(ahead.substr(0, ahead.find('\n')));
}

}  // namespace

Value parse_json_value(std::string_view text) {
  JsonParser parser(kEventLimits);
  const Result<const JsonValue*> json = parser.parse_prefix(text);
  if (!json || text.find_first_not_of(" \t\r\n") != std::string_view::npos) return Value::value_t::discarded;
  return value_of_json(**json);
}

Result<void> read_json_events(TextInput& input, bool in_array, const EventSink& sink) {
  if (in_array && input.get() != '[') return fail_at(input.line(), "a JSON array must start with '['");
  JsonParser parser(kEventLimits);
  while (skip_json_separators(input) != (in_array ? ']' : TextInput::kEnd)) {
    const uint32_t line = input.line();
    if (input.peek() == TextInput::kEnd)
      return fail_at(line, "the JSON array is not closed; is the file truncated?");
    if (input.peek() != '{') return fail_at(line, quote_rest_of_line(input) + " is not a JSON object");
    Result<Value> fields = read_json_object(input, parser);
    if (!fields) return fail_at(line, fields.error().text);
    if (auto taken = sink({std::move(*fields), line}); !taken) return taken;
  }
  input.get();
  if (skip_json_separators(input) == TextInput::kEnd) return {};
  return fail_at(input.line(),
                 "unexpected " + quote_rest_of_line(input) + " after the end of the JSON array");
}

}  // namespace paxoscope::histories
