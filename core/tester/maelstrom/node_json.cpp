#include "maelstrom/node_json.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include "base/text.h"
#include "process/print_collector.h"

namespace paxoscope::testing {
namespace {

constexpr double kMaxExactDouble = 0x1p53;
constexpr size_t kJsonExcerptBytes = 60;

}  // namespace

std::optional<int64_t> json_integer(const JsonValue& value) {
  if (value.type != JsonType::number) return std::nullopt;
  int64_t integer = 0;
  const char* end = value.text.data() + value.text.size();
  if (const auto result = std::from_chars(value.text.data(), end, integer); result.ptr == end)
    return result.ec == std::errc() ? std::optional(integer) : std::nullopt;
  const double number = std::strtod(std::string(value.text).c_str(), nullptr);
  if (std::abs(number) > kMaxExactDouble || number != std::floor(number)) return std::nullopt;
  return static_cast<int64_t>(number);
}

std::string json_text(const JsonValue& value) {
  return value.type == JsonType::string ? std::string(value.text) : "";
}

std::string json_excerpt(const JsonValue& value) {
  if (!value.present()) return "missing";
  if (value.type == JsonType::array) return "[…]";
  if (value.type == JsonType::object) return "{…}";
  const std::string text = line_excerpt(value.text, kJsonExcerptBytes);
  return value.type == JsonType::string ? '"' + text + '"' : text;
}

Value json_to_value(const JsonValue& json) {
  using Kind = Value::Kind;
  if (json.type == JsonType::boolean) return {.kind = Kind::boolean, .number = json.is_true() ? 1 : 0};
  if (json.type == JsonType::string) return {.kind = Kind::text, .text = json_text(json)};
  if (const std::optional<int64_t> integer = json_integer(json))
    return {.kind = Kind::number, .number = *integer};
  if (json.type == JsonType::number) return {.kind = Kind::text, .text = std::string(json.text)};
  if (!json.given()) return {};
  Value value{.kind = json.type == JsonType::array ? Kind::list : Kind::record};
  for (const JsonValue& item : json) value.items.emplace_back(json_to_value(item)).name = item.key;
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
