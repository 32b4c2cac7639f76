// Cuts JSON input into one object per event, so that the JSON library never holds more than one.
#include <charconv>

#include "history/readers/event.h"

namespace paxoscope::histories {

namespace {

/// Precedes the digits of a big integer while they pass through the JSON library: the noncharacter U+FDD0.
constexpr std::string_view kBigIntegerMark = "\xEF\xB7\x90";

void restore_big_integer(Value& value) {
  if (value.is_string() && text_of(value).starts_with(kBigIntegerMark))
    value = make_atom(text_of(value).substr(kBigIntegerMark.size()));
}

/// Turns an integer at the end of `text` into a marked string if it does not fit into 64 bits.
/// The JSON library would round it to a double, and different values would compare equal.
void quote_big_integer(std::string& text) {
  size_t start = text.find_last_not_of("0123456789") + 1;
  if (text.size() - start < 19) return;
  const bool negative = text[start - 1] == '-';
  if (negative) --start;
  if (std::string_view(".eE+").find(text[start - 1]) != std::string_view::npos) return;
  int64_t signed_value = 0;
  uint64_t unsigned_value = 0;
  const char* first = text.data() + start;
  const char* last = text.data() + text.size();
  const auto parsed =
      negative ? std::from_chars(first, last, signed_value) : std::from_chars(first, last, unsigned_value);
  if (parsed.ec == std::errc()) return;
  text.insert(start, concat("\"", kBigIntegerMark));
  text += '"';
}

/// Copies the object that starts at the next byte into `text`, without validating it.
Result<void> copy_object(TextInput& input, std::string& text) {
  text.clear();
  uint32_t depth = 0;
  bool in_string = false;
  bool escaped = false;
  do {
    const int c = input.get();
    if (c == TextInput::kEnd)
      return fail("the JSON object that starts here is not closed; is the file truncated?");
    if (text.size() >= kMaxEventBytes) return fail(event_too_large_message());
    if (in_string) {
      if (c == '\n') return fail("a string in the JSON object that starts here is not closed");
      in_string = escaped || c != '"';
      escaped = !escaped && c == '\\';
    } else if (c == '"') {
      in_string = true;
    } else if (c == '{' || c == '[') {
      if (++depth > kMaxNesting) return fail(nested_too_deeply_message());
    } else if (c == '}' || c == ']' || c == ',' || is_blank(c)) {
      quote_big_integer(text);
      if (c == '}' || c == ']') --depth;
    }
    text += static_cast<char>(c);
  } while (depth > 0);
  return {};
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

Result<void> read_json_events(TextInput& input, bool in_array, const EventSink& sink) {
  if (in_array && input.get() != '[') return fail_at(input.line(), "a JSON array must start with '['");
  std::string text;
  while (skip_json_separators(input) != (in_array ? ']' : TextInput::kEnd)) {
    const uint32_t line = input.line();
    if (input.peek() == TextInput::kEnd)
      return fail_at(line, "the JSON array is not closed; is the file truncated?");
    if (input.peek() != '{') return fail_at(line, quote_rest_of_line(input) + " is not a JSON object");
    if (const auto copied = copy_object(input, text); !copied) return fail_at(line, copied.error().text);
    Value fields = Value::parse(text, nullptr, /*allow_exceptions=*/false);
    if (!fields.is_object())
      return fail_at(line, quote(text) + " is not a JSON object; check its syntax and that it is UTF-8");
    if (text.find(kBigIntegerMark) != std::string::npos) change_scalars(fields, restore_big_integer);
    if (auto taken = sink({std::move(fields), line}); !taken) return taken;
  }
  input.get();
  if (skip_json_separators(input) == TextInput::kEnd) return {};
  return fail_at(input.line(),
                 "unexpected " + quote_rest_of_line(input) + " after the end of the JSON array");
}

}  // namespace paxoscope::histories
