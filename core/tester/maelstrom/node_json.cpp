#include "tester/maelstrom/node_json.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include "base/text.h"
#include "tester/process/print_collector.h"
#include "trace/limits.h"

namespace paxoscope::testing {
namespace {

constexpr double kMaxExactDouble = 0x1p53;
constexpr size_t kJsonExcerptBytes = 60;

int json_nesting(std::string_view line) {
  int depth = 0, deepest = 0;
  bool in_string = false;
  for (size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\\')
      ++i;
    else if (line[i] == '"')
      in_string = !in_string;
    else if (!in_string && (line[i] == '{' || line[i] == '['))
      deepest = std::max(deepest, ++depth);
    else if (!in_string && (line[i] == '}' || line[i] == ']'))
      --depth;
  }
  return deepest;
}

}  // namespace

Result<const traces::JsonValue*> parse_node_json(traces::JsonLineParser& parser, std::string_view line) {
  Result<const traces::JsonValue*> parsed = parser.parse(line);
  if (parsed) return parsed;
  if (json_nesting(line) > traces::kMaxJsonDepth)
    return fail(concat("it is nested more than ", traces::kMaxJsonDepth, " levels deep"));
  return fail(as_valid_utf8(parsed.error().text));
}

std::optional<int64_t> json_integer(const traces::JsonValue& value) {
  if (value.type != traces::JsonType::number) return std::nullopt;
  int64_t integer = 0;
  const char* end = value.text.data() + value.text.size();
  if (const auto result = std::from_chars(value.text.data(), end, integer); result.ptr == end)
    return result.ec == std::errc() ? std::optional(integer) : std::nullopt;
  const double number = std::strtod(std::string(value.text).c_str(), nullptr);
  if (std::abs(number) > kMaxExactDouble || number != std::floor(number)) return std::nullopt;
  return static_cast<int64_t>(number);
}

std::string json_text(const traces::JsonValue& value) {
  return value.type == traces::JsonType::string ? as_valid_utf8(traces::unescape_json(value.text)) : "";
}

std::string json_excerpt(const traces::JsonValue& value) {
  if (!value.present()) return "missing";
  if (value.type == traces::JsonType::array) return "[…]";
  if (value.type == traces::JsonType::object) return "{…}";
  const std::string text = line_excerpt(value.text, kJsonExcerptBytes);
  return value.type == traces::JsonType::string ? '"' + text + '"' : text;
}

Value json_to_value(const traces::JsonValue& json) {
  using Kind = Value::Kind;
  using traces::JsonType;
  if (json.type == JsonType::boolean) return {.kind = Kind::boolean, .number = json.is_true() ? 1 : 0};
  if (json.type == JsonType::string) return {.kind = Kind::text, .text = json_text(json)};
  if (const std::optional<int64_t> integer = json_integer(json))
    return {.kind = Kind::number, .number = *integer};
  if (json.type == JsonType::number) return {.kind = Kind::text, .text = std::string(json.text)};
  if (!json.given()) return {};
  Value value{.kind = json.type == JsonType::array ? Kind::list : Kind::record};
  for (const traces::JsonValue& item : json)
    value.items.emplace_back(json_to_value(item)).name = as_valid_utf8(traces::unescape_json(item.key));
  return value;
}

std::string line_excerpt(std::string_view text, size_t max_bytes) {
  size_t end = std::min({text.find_first_of("\r\n"), text.size(), max_bytes});
  while (end > 0 && end < text.size() && (static_cast<uint8_t>(text[end]) & 0xC0) == 0x80) --end;
  std::string excerpt = as_valid_utf8(text.substr(0, end));
  std::replace(excerpt.begin(), excerpt.end(), '\t', ' ');
  std::replace_if(
      excerpt.begin(), excerpt.end(), [](uint8_t byte) { return byte < 0x20 || byte == 0x7F; }, '?');
  return end < text.size() ? excerpt + "…" : excerpt;
}

std::string node_name(ServerId server) {
  return concat("n", server - 1);
}

std::optional<uint32_t> number_in_name(std::string_view name, char letter) {
  uint32_t number = 0;
  if (!name.starts_with(letter)) return std::nullopt;
  std::from_chars(name.data() + 1, name.data() + name.size(), number);
  return name.substr(1) == concat(number) ? std::optional(number) : std::nullopt;
}

ServerId server_named(std::string_view name, uint32_t servers) {
  const uint32_t number = number_in_name(name, 'n').value_or(servers);
  return number < servers ? number + 1 : 0;
}

}  // namespace paxoscope::testing
