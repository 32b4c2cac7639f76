// Reads JSON with nlohmann-json into a flat list of values. Traces, histories and the tester share it, so
// that the library's parser is compiled once, and the page downloads it once.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope {

enum class JsonType : uint8_t { absent, null, boolean, number, string, array, object };

/// A parsed value. Its members or elements directly follow it in the list.
struct JsonValue {
  JsonType type = JsonType::absent;
  mutable bool looked_up = false;  ///< operator[] has returned this member, so its key is understood.
  uint32_t size = 1;               ///< The number of values in this subtree, including this one.
  std::string_view key = {};       ///< In an object: the member's name.
  std::string_view text = {};      ///< A string's contents, in valid UTF-8, or another scalar as written.

  struct Iterator {
    const JsonValue* value;
    const JsonValue& operator*() const { return *value; }
    void operator++() { value += value->size; }
    bool operator!=(const Iterator& other) const { return value != other.value; }
  };
  [[nodiscard]] Iterator begin() const { return {this + 1}; }
  [[nodiscard]] Iterator end() const { return {this + size}; }

  /// Returns the member called `name`, or a value of type `absent`.
  const JsonValue& operator[](std::string_view name) const;
  [[nodiscard]] bool present() const { return type != JsonType::absent; }
  /// Returns whether the value is present and not null.
  [[nodiscard]] bool given() const { return type > JsonType::null; }
  [[nodiscard]] bool is_true() const { return type == JsonType::boolean && text == "true"; }
  /// Returns a number, or a string of digits, if it is a whole number that is not negative.
  [[nodiscard]] std::optional<uint64_t> whole_number() const;
  /// Returns a number times `factor`, rounded, if its magnitude is at most `limit`.
  [[nodiscard]] std::optional<int64_t> scaled(double factor, int64_t limit) const;
};

struct JsonLimits {
  size_t max_depth = 32;  ///< Arrays and objects inside each other.
  size_t max_values = 4'000'000;
};

/// The text ends before its JSON value does.
inline constexpr std::string_view kJsonEndsEarly = "json-ends-early";
/// The text is not JSON. The error's text is the library's description of the cause.
inline constexpr std::string_view kJsonSyntaxError = "json-syntax-error";

/// A result is valid until the parser's next call.
class JsonParser {
 public:
  JsonParser() = default;
  explicit JsonParser(JsonLimits limits) : limits_(limits) {}

  /// Parses the value at the start of `text`, and removes it. After an error, `text` starts at the byte that
  /// revealed it.
  Result<const JsonValue*> parse_prefix(std::string_view& text);
  /// Parses a line that holds one object. A syntax error names its column. Users' programs write such
  /// lines, so invalid UTF-8 and lone surrogates become U+FFFD instead of being refused.
  Result<const JsonValue*> parse_line(std::string_view bytes);

 private:
  class Builder;

  JsonLimits limits_;
  std::vector<JsonValue> values_;
  std::vector<uint32_t> open_;  ///< The positions of the arrays and objects that are not closed yet.
  std::vector<char> texts_;     ///< What the values' keys and texts point into.
};

}  // namespace paxoscope
